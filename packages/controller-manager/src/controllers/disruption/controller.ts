// Upstream: pkg/controller/disruption/disruption.go, trySync and syncStalePodDisruption.

import {
  ignoreErrors,
  isNotFound,
  objectKey,
  type Pod,
  type PodDisruptionBudget,
  type PodDisruptionBudgetStatus,
  resources,
  type Stored,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { OwnerScales, UnknownScale } from '../../clients/owner-scales.ts';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import type { Sync } from '../../runtime/sync.ts';
import { sameStatus } from '../../status/zeros.ts';
import { selectorText } from '../horizontal-pod-autoscaler/metric-proposals.ts';
import { failSafe, needsScales, planDisruption, protectedPods, staleTargetInMs, withoutTarget } from './plan.ts';
import { DELETION_TIMEOUT, STALE_TARGET } from './waits.ts';

/** Maintains the status of PodDisruptionBudgets, which the API server uses to allow or deny evictions. */
export function startDisruption(context: ControllerContext): void {
  const { caches, controller } = context;
  const budgets = caches.of(resources.poddisruptionbudgets);
  const recorder = context.recorder('controllermanager');
  const scales = new OwnerScales(context);
  const budgetsBeside = ({ metadata }: Stored) => budgets.byIndex(BY_NAMESPACE, metadata.namespace ?? '');
  const budgetKeys = (pod: Stored<Pod>) =>
    budgetsBeside(pod)
      .filter((budget) => protectedPods(budget, [pod]).length > 0)
      .map(objectKey);
  controller.watchPrimary(budgets);
  controller.watch(caches.pods, ({ object, previous }) =>
    budgets.size === 0 ? [] : [object, previous ?? []].flat().flatMap(budgetKeys),
  );
  const workloads: readonly Informer<Stored>[] = [
    caches.of(resources.replicasets),
    caches.of(resources.deployments),
    caches.of(resources.statefulsets),
    caches.of(resources.replicationcontrollers),
  ];
  // As upstream, no workload is watched: a scale is read again only when the budget or one of its pods changes.
  controller.run([budgets, caches.pods, ...workloads], async (key, sync) => {
    const budget = budgets.get(key);
    return budget === undefined ? undefined : reconcile(sync, budget, scales, recorder);
  });
  startStaleTargets(context);
}

/** Withdraws the DisruptionTarget condition of a pod whose preemption or eviction did not happen. */
function startStaleTargets(context: ControllerContext): void {
  const { caches, clock } = context;
  const controller = new Controller(context, {
    name: 'stale-pod-disruption',
    words: {
      queue: 'stale_pod_disruption',
      prefix: (key) => `error syncing Pod ${key} to clear DisruptionTarget condition, requeueing: `,
    },
  });
  controller.watch(caches.pods, ({ key, object }) => (staleTargetInMs(object, clock.now()) === undefined ? [] : [key]));
  controller.run([caches.pods], async (key, sync) => {
    const pod = caches.pods.get(key);
    if (pod === undefined) {
      return undefined;
    }
    const leftMs = staleTargetInMs(pod, clock.now());
    if (leftMs !== 0) {
      return { requeueAfterMs: leftMs, waitsFor: STALE_TARGET };
    }
    const conditions = withoutTarget(pod, rfc3339(clock.now()));
    const patch = { metadata: { resourceVersion: pod.metadata.resourceVersion }, status: { conditions } };
    await sync.patch(resources.pods, pod, 'update', patch, { subresource: 'status' }).catch(ignoreErrors(isNotFound));
    sync.logPlan([pod], 'the pod was not deleted after it became the target of a disruption');
    return undefined;
  });
}

async function reconcile(
  sync: Sync,
  budget: Stored<PodDisruptionBudget>,
  scales: OwnerScales,
  recorder: EventRecorder,
): Promise<Outcome> {
  const { caches, clock } = sync.context;
  const now = rfc3339(clock.now());
  const pods = protectedPods(budget, caches.pods.byIndex(BY_NAMESPACE, budget.metadata.namespace ?? ''));
  const write = async (status: PodDisruptionBudgetStatus): Promise<void> => {
    await sync.updateStatus(resources.poddisruptionbudgets, { ...budget, status });
    sync.logPlan([budget, ...pods], `${status.currentHealthy} of ${status.desiredHealthy} are healthy`);
  };
  const regarding = referenceTo(resources.poddisruptionbudgets, budget);
  if (pods.length === 0) {
    recorder.event(regarding, 'Normal', 'NoPods', 'No matching pods found');
  }
  try {
    const scaleOf = needsScales(budget) ? await scales.of(pods, sync.signal) : () => undefined;
    const plan = planDisruption({ budget, pods, scaleOf, nowMs: clock.now(), now });
    if (plan.unmanaged.length > 0) {
      const message = `Pods selected by this PodDisruptionBudget (selector: ${selectorText(budget.spec?.selector)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`;
      recorder.event(regarding, 'Warning', 'UnmanagedPods', message);
    }
    for (const pod of plan.notDeleted) {
      // Upstream's message has the namespace in place of the name, too.
      const { namespace } = budget.metadata;
      const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
      recorder.event(referenceTo(resources.pods, pod), 'Warning', 'NotDeleted', message);
    }
    if (plan.status !== undefined) {
      await write(plan.status);
    }
    return { requeueAfterMs: plan.requeueAfterMs, waitsFor: DELETION_TIMEOUT };
  } catch (error) {
    if (!(error instanceof UnknownScale)) {
      throw error;
    }
    const message = `Failed to calculate the number of expected pods: ${error.message}`;
    recorder.event(regarding, 'Warning', 'CalculateExpectedPodCountFailed', message);
    sync.context.logger.warn({ key: sync.key, err: error.message }, 'Failed to sync PDB');
    const status = failSafe(budget, error.message, now);
    if (!sameStatus(status, budget.status)) {
      await write(status);
    }
    return {};
  }
}
