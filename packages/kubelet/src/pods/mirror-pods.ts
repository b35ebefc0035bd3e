// Keeps a mirror pod in the API for each static pod. A deleted mirror is recreated; only removing the manifest stops a
// static pod.
// Upstream: pkg/kubelet/pod/mirror_client.go.
import { type BoundPod, isAlreadyExists, isConflict, isNotFound, type Node, objectKey, resources } from '@wherry/api';
import { type ApiClient, runWorkers, WorkQueue } from '@wherry/client';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import type { PodSource } from '../apiclient/pod-source.ts';
import { isMirrorPod } from '../podspec/pod-kind.ts';
import { isMirrorOf, mirrorOf } from './plan/static-pod.ts';
import type { StaticPods } from './static-pods.ts';

export interface MirrorPodsOptions {
  readonly client: ApiClient;
  /** The API's pods, mirrors included. */
  readonly pods: PodSource;
  readonly statics: StaticPods;
  /** Whether the static pod with this key has lost its manifest, and is still being stopped. */
  readonly isTerminating: (key: string) => boolean;
  /** undefined until it is registered. */
  readonly node: () => Node | undefined;
  /** Why there is no node; undefined while the kubelet has only just started. */
  readonly nodeProblem: () => string | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

const backoff = { baseMs: 200, maxMs: 10_000 };
const NODE_RETRY_MS = 1_000;
const TERMINATION_CHECK_MS = 500;
/**
 * `kubectl delete` polls every 100 ms for the name to be free and ignores the UID. It would wait forever for a mirror
 * that is recreated sooner.
 */
const RECREATE_DELAY_MS = 500;

export function keepMirrorPods(options: MirrorPodsOptions): void {
  const { pods, statics, clock, logger, scope } = options;
  const queue = new WorkQueue(clock, backoff);
  statics.onChange(({ object }) => queue.add(objectKey(object)));
  scope.run('mirror pods', async (signal) => {
    // Before the first list every mirror would seem to be missing.
    await pods.synced(signal);
    // Before the manifests are read every mirror would seem to be left over.
    await statics.synced;
    pods.onChange(({ key, object }) => {
      if (isMirrorPod(object)) {
        queue.add(key);
      }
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
  const { client, clock, logger, pods, statics, node } = options;
  const staticPod = statics.get(key);
  const mirror = pods.get(key);
  // An ordinary pod has the name.
  if (mirror !== undefined && !isMirrorPod(mirror)) {
    return;
  }
  const logAs = (message: string) => (error: unknown) => {
    if (!isNotFound(error) && !isConflict(error) && !isAlreadyExists(error)) {
      logger.warn({ err: error, pod: key }, message);
    }
    throw error;
  };
  if (mirror !== undefined) {
    if (staticPod !== undefined && isMirrorOf(mirror, staticPod)) {
      return;
    }
    // Upstream: HandlePodCleanups. So the mirrors of etcd and of the API server outlast a stop of the control plane.
    if (staticPod === undefined && options.isTerminating(key)) {
      queue.addAfter(key, TERMINATION_CHECK_MS);
      return;
    }
    logger.info({ pod: key, podUID: mirror.metadata.uid }, 'Trying to delete pod');
    await remove(client, mirror).catch(logAs('Failed deleting a mirror pod'));
    if (staticPod !== undefined) {
      logger.info({ pod: key }, "Deleted mirror pod as it didn't match the static Pod");
      // The next reconcile of this key creates the new mirror, and waits for this one to finish.
      await pause(clock, RECREATE_DELAY_MS, signal);
    }
    return;
  }
  if (staticPod === undefined) {
    return;
  }
  const present = node();
  if (present?.metadata?.uid === undefined) {
    const err = options.nodeProblem();
    if (err !== undefined) {
      logger.warn({ err }, 'No need to create a mirror pod, since failed to get node info from the cluster');
    }
    queue.addAfter(key, NODE_RETRY_MS);
    return;
  }
  logger.info({ pod: key }, 'Creating a mirror pod for static pod');
  await client.create(resources.pods, mirrorOf(staticPod, present)).catch(logAs('Failed creating a mirror pod'));
}

/** The deletion triggers another reconcile, which creates a new mirror if needed. */
async function remove(client: ApiClient, mirror: BoundPod): Promise<void> {
  const { name, namespace, uid } = mirror.metadata;
  await client.delete(resources.pods, name, { namespace, gracePeriodSeconds: 0, preconditions: { uid } });
}
