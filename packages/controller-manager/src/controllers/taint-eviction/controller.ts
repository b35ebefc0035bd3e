// Upstream: pkg/controller/tainteviction/taint_eviction.go.
import { isNotFound, objectKey, type Pod, resources, type Stored } from '@wherry/api';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { PodControl } from '../../clients/pod-control.ts';
import { BY_NODE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { noExecuteTaints, planEviction } from './plan.ts';

/** As upstream. */
const WORKERS = 8;

export function startTaintEviction(context: ControllerContext): void {
  const { caches, clock } = context;
  const nodes = caches.of(resources.nodes);
  const { pods } = caches;
  const controller = new Controller(context, 'taint-eviction-controller');
  const recorder = context.recorder('taint-eviction-controller');
  const podControl = new PodControl();
  /** Pods scheduled for eviction, with the time at which their taint was first seen. */
  const marked = new Map<string, number>();
  controller.watch(nodes, ({ object, previous }) => {
    if (jsonEqual(noExecuteTaints(object), noExecuteTaints(previous))) return [];
    return pods.byIndex(BY_NODE, object.metadata.name).map(objectKey);
  });
  controller.watch(pods, ({ key, object, kind }) => {
    if (kind === 'deleted') marked.delete(key);
    return kind !== 'deleted' && noExecuteTaints(nodes.get(object.spec?.nodeName ?? '')).length > 0 ? [key] : [];
  });
  controller.run(WORKERS, [nodes, pods], async (key, sync) => {
    const pod = pods.get(key);
    const node = nodes.get(pod?.spec?.nodeName ?? '');
    if (pod === undefined || node === undefined) return undefined;
    const nowMs = clock.now();
    const firstSeenMs = marked.get(key) ?? nowMs;
    const plan = planEviction(pod, node, nowMs, firstSeenMs);
    const regarding = referenceTo(resources.pods, pod);
    switch (plan.kind) {
      case 'stay':
        if (marked.delete(key) && pod.metadata.deletionTimestamp === undefined) {
          recorder.event(regarding, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`);
        }
        return undefined;
      case 'later':
        marked.set(key, firstSeenMs);
        return { requeueAfterMs: plan.afterMs };
      case 'evict':
        marked.delete(key);
        recorder.event(regarding, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${key}`);
        await podControl.patch(sync, pod, 'mark-disrupted', disruptionPatch(pod, rfc3339(clock.now())), 'status');
        await sync.delete(resources.pods, pod).catch((error: unknown) => {
          if (!isNotFound(error)) throw error;
          sync.deleted(resources.pods, pod);
        });
        sync.logPlan([pod, node], plan.why);
        return undefined;
    }
  });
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
