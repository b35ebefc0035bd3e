// Shows static pods in the API. Whoever deletes a mirror sees it come back; only its file ends a static pod.
import { type Node, type Pod, resources } from '@wherry/api';
import { type ApiClient, runWorkers, WorkQueue } from '@wherry/client';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import type { PodSource } from '../apiclient/pod-source.ts';
import { isMirrorPod } from '../podspec/pod-kind.ts';
import { isMirrorOf, mirrorOf } from './plan/static-pod.ts';
import type { StaticPods } from './static-pods.ts';

export interface MirrorPodsOptions {
  readonly client: ApiClient;
  /** As the API shows them. */
  readonly pods: PodSource;
  readonly statics: StaticPods;
  /** undefined until it is registered. */
  readonly node: () => Node | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

const backoff = { baseMs: 200, maxMs: 10_000 };
const nodeRetryMs = 1_000;
/**
 * `kubectl delete` looks every 100 ms whether the name is free, and not at the UID: a mirror that is back sooner than that
 * lets it wait for ever.
 */
const unseenMs = 500;

export function keepMirrorPods(options: MirrorPodsOptions): void {
  const { pods, statics, clock, logger, scope } = options;
  const queue = new WorkQueue(clock, backoff);
  statics.onChange(({ object }) => queue.add(`${object.metadata?.namespace}/${object.metadata?.name}`));
  scope.run('mirror pods', async (signal) => {
    // Before the first list every mirror would seem to be missing.
    await pods.synced(signal);
    pods.onChange(({ key, object }) => {
      if (isMirrorPod(object)) queue.add(key);
    });
    const reconcile = (key: string, until: AbortSignal) => reconcileMirror(key, options, queue, until);
    runWorkers({ name: 'mirror-pods', queue, workers: 4, scope, logger, reconcile });
  });
}

async function reconcileMirror(
  key: string,
  options: MirrorPodsOptions,
  queue: WorkQueue,
  signal: AbortSignal,
): Promise<void> {
  const { client, clock, pods, statics, node } = options;
  const own = statics.get(key);
  const mirror = pods.get(key);
  // The name is taken by a pod that is none of ours.
  if (mirror !== undefined && !isMirrorPod(mirror)) return;
  if (mirror !== undefined) {
    if (own !== undefined && isMirrorOf(mirror, own)) return;
    await remove(client, mirror);
    // Its successor is made by this key's next turn, which waits for the end of this one.
    if (own !== undefined) await pause(clock, unseenMs, signal);
    return;
  }
  if (own === undefined) return;
  const present = node();
  if (present?.metadata?.uid === undefined) queue.addAfter(key, nodeRetryMs);
  else await client.create(resources.pods, mirrorOf(own, present));
}

/** Its end is told as a change, and then a new one is made if there has to be one. */
async function remove(client: ApiClient, mirror: Pod): Promise<void> {
  const { name = '', namespace = '', uid = '' } = mirror.metadata ?? {};
  await client.delete(resources.pods, name, { namespace, gracePeriodSeconds: 0, preconditions: { uid } });
}
