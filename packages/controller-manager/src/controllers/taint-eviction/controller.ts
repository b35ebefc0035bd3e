// Upstream: pkg/controller/tainteviction/taint_eviction.go.
import type { Stored } from '@wherry/api';
import { isNotFound, objectKey, type Pod, resources } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { PodControl, type SyncContext } from '../../clients/pod-control.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { BY_NODE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { noExecuteTaints, planEviction } from './plan.ts';

/** As upstream. */
const WORKERS = 8;

export function startTaintEviction(context: ControllerContext): void {
  const { caches, client, clock } = context;
  const nodes = caches.of(resources.nodes);
  const { pods } = caches;
  const controller = new Controller(context, 'taint-eviction-controller');
  const recorder = context.recorder('taint-eviction-controller');
  const actions = new PodControl(context, controller, recorder);
  /** Pods scheduled for eviction, with the time at which their taint was first seen. */
  const marked = new Map<string, number>();
  controller.watch(nodes, ({ object, previous }) => {
    if (canonicalJson(noExecuteTaints(object)) === canonicalJson(noExecuteTaints(previous))) return [];
    return pods.byIndex(BY_NODE, object.metadata.name).map(objectKey);
  });
  controller.watch(pods, ({ key, object, kind }) => {
    if (kind === 'deleted') marked.delete(key);
    return kind !== 'deleted' && noExecuteTaints(nodes.get(object.spec?.nodeName ?? '')).length > 0 ? [key] : [];
  });
  controller.run(WORKERS, [nodes, pods], async (key, signal) => {
    const pod = pods.get(key);
    const node = nodes.get(pod?.spec?.nodeName ?? '');
    if (pod === undefined || node === undefined) return undefined;
    const nowMs = clock.now();
    const firstSeenMs = marked.get(key) ?? nowMs;
    const plan = planEviction(pod, node, nowMs, firstSeenMs);
    const regarding = referenceTo('v1', 'Pod', pod);
    switch (plan.kind) {
      case 'stay':
        if (marked.delete(key) && pod.metadata.deletionTimestamp === undefined) {
          recorder.event(regarding, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`);
        }
        return undefined;
      case 'later':
        marked.set(key, firstSeenMs);
        return { requeueAfterMs: plan.afterMs };
      case 'evict': {
        marked.delete(key);
        recorder.event(regarding, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${key}`);
        const sync: SyncContext = { key, regarding, signal, done: [] };
        await actions.patch(sync, pod, 'mark-disrupted', disruptionPatch(pod, rfc3339(clock.now())), 'status');
        await evict(pod, signal);
        controller.logPlan(key, [pod, node], plan.why, [...sync.done, { verb: 'delete', key: `pods/${key}` }]);
        return undefined;
      }
    }
  });

  async function evict(pod: Stored<Pod>, signal: AbortSignal): Promise<void> {
    const { name, namespace = '', uid } = pod.metadata;
    try {
      await client.delete(resources.pods, name, { namespace, preconditions: { uid }, signal });
      controller.ownWrites.deleted(objectKey(pod), pods, objectKey(pod), uid);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}

function disruptionPatch(pod: Stored<Pod>, now: string): object {
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    observedGeneration: pod.metadata.generation,
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastTransitionTime: now,
  };
  return { metadata: { uid: pod.metadata.uid }, status: { conditions: [condition] } };
}
