// Upstream: pkg/controller/tainteviction/taint_eviction.go.

import { ignoreErrors, isNotFound, type Node, objectKey, type Pod, resources, type Stored } from '@wherry/api';
import { Countdowns, type Wait } from '@wherry/daemon';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { PodControl } from '../../clients/pod-control.ts';
import { BY_NODE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { noExecuteTaints, planEviction } from './plan.ts';
import { TOLERATION } from './waits.ts';

export function startTaintEviction(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const nodes = caches.of(resources.nodes);
  const { pods } = caches;
  const recorder = context.recorder(controller.name);
  const deletions = context.metrics.counter('taint_eviction_controller_pod_deletions_total', 'Pods evicted by taints');
  const podControl = new PodControl();
  /** When each pod's toleration ends, on the monotonic clock. Kept until the pod is deleted, so a retry does not wait. */
  const scheduled = new Map<string, number>();
  const countdowns = new Countdowns(controller.logger, clock);
  controller.watch(nodes, ({ object, previous }) => {
    if (jsonEqual(noExecuteTaints(object), noExecuteTaints(previous))) {
      return [];
    }
    return pods.byIndex(BY_NODE, object.metadata.name).map(objectKey);
  });
  controller.watch(pods, ({ key, object, previous, kind }) => {
    if (kind === 'deleted') {
      scheduled.delete(key);
      countdowns.stop(key);
    }
    if (kind === 'updated' && jsonEqual(evictionInputs(object), evictionInputs(previous))) {
      return [];
    }
    return kind !== 'deleted' && noExecuteTaints(nodes.get(object.spec?.nodeName ?? '')).length > 0 ? [key] : [];
  });
  controller.run([nodes, pods], async (key, sync) => {
    const pod = pods.get(key);
    const node = nodes.get(pod?.spec?.nodeName ?? '');
    if (pod === undefined || node === undefined) {
      return undefined;
    }
    const nowMs = clock.monotonicMs();
    const plan = planEviction(pod, node, nowMs, scheduled.get(key));
    const regarding = referenceTo(resources.pods, pod);
    switch (plan.kind) {
      case 'stay':
        countdowns.stop(key);
        if (scheduled.delete(key) && pod.metadata.deletionTimestamp === undefined) {
          recorder.event(regarding, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`);
        }
        return undefined;
      case 'later':
        scheduled.set(key, plan.atMs);
        countdowns.start(tolerationWait(controller.name, pod, node, plan.atMs - nowMs));
        return { requeueAfterMs: plan.atMs - nowMs };
      case 'evict':
        controller.logger.info({ pod: key }, 'Deleting pod');
        recorder.event(regarding, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${key}`);
        // Upstream reads the pod first, so an eviction costs three requests of its limit.
        await sync.get(resources.pods, key).catch(ignoreErrors(isNotFound));
        await podControl.patch(sync, pod, 'mark-disrupted', disruptionPatch(pod, rfc3339(clock.now())), 'status');
        await sync.delete(resources.pods, pod).catch((error: unknown) => {
          if (!isNotFound(error)) {
            throw error;
          }
          sync.deleted(resources.pods, pod);
        });
        deletions.inc();
        sync.logPlan([pod, node], plan.why);
        return undefined;
    }
  });
}

/** No other change of a pod leads to another attempt. */
function evictionInputs(pod: Stored<Pod> | undefined): readonly unknown[] {
  return [pod?.metadata.uid, pod?.metadata.deletionTimestamp, pod?.spec?.nodeName, pod?.spec?.tolerations];
}

function tolerationWait(controller: string, pod: Stored<Pod>, node: Stored<Node>, ms: number): Wait {
  return {
    ...TOLERATION,
    ms,
    leftMs: ms,
    controller,
    key: objectKey(pod),
    causes: [pod.metadata.resourceVersion, node.metadata.resourceVersion],
    countdown: { beside: 'pod', outcome: 'evicted' },
  };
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
