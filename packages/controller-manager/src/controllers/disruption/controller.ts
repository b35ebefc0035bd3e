// Upstream: pkg/controller/disruption/disruption.go, trySync.
import type { Stored } from '@wherry/api';
import {
  type ApiObject,
  objectKey,
  type Pod,
  type PodDisruptionBudget,
  type PodDisruptionBudgetStatus,
  resources,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { OwnerScales, UnknownScale } from '../../clients/owner-scales.ts';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { sameStatus } from '../../status/zeros.ts';
import { failSafe, needsScales, planDisruption, protectedPods } from './plan.ts';

/** Polling interval after a scale lookup fails: custom owner kinds are not watched. */
const UNKNOWN_SCALE_RETRY_MS = 30_000;

export function startDisruption(context: ControllerContext): void {
  new DisruptionReconciler(context).start();
}

/** Maintains the status of PodDisruptionBudgets, which the API server uses to allow or deny evictions. */
class DisruptionReconciler {
  readonly #context: ControllerContext;
  readonly #budgets: Informer<Stored<PodDisruptionBudget>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;
  readonly #scales: OwnerScales;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#budgets = context.caches.of(resources.poddisruptionbudgets);
    this.#controller = new Controller(context, 'disruption-controller');
    this.#recorder = context.recorder('controllermanager');
    this.#scales = new OwnerScales(context);
  }

  start(): void {
    const { caches } = this.#context;
    this.#controller.watchPrimary(this.#budgets);
    this.#controller.watch(caches.pods, ({ object, previous }) => [
      ...this.#budgetKeys(object),
      ...(previous === undefined ? [] : this.#budgetKeys(previous)),
    ]);
    const workloads: readonly Informer<ApiObject>[] = [
      caches.of(resources.replicasets),
      caches.of(resources.deployments),
      caches.of(resources.statefulsets),
      caches.of(resources.replicationcontrollers),
    ];
    for (const cache of workloads) {
      // Scaling a workload can change expectedPods of any budget in its namespace.
      this.#controller.watch(cache, ({ object, previous }) =>
        object.metadata?.generation === previous?.metadata?.generation
          ? []
          : this.#budgets.byIndex(BY_NAMESPACE, object.metadata?.namespace ?? '').map(objectKey),
      );
    }
    const needed = [this.#budgets, caches.pods, ...workloads];
    this.#controller.run(1, needed, (key, signal) => this.#reconcile(key, signal));
  }

  #budgetKeys(pod: Stored<Pod>): readonly string[] {
    return this.#budgets
      .byIndex(BY_NAMESPACE, pod.metadata.namespace ?? '')
      .filter((budget) => protectedPods(budget, [pod]).length > 0)
      .map(objectKey);
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const budget = this.#budgets.get(key);
    if (budget === undefined) return undefined;
    const { caches, clock } = this.#context;
    const now = rfc3339(clock.now());
    const pods = protectedPods(budget, caches.pods.byIndex(BY_NAMESPACE, budget.metadata.namespace ?? ''));
    const regarding = referenceTo('policy/v1', 'PodDisruptionBudget', budget);
    if (pods.length === 0) this.#recorder.event(regarding, 'Normal', 'NoPods', 'No matching pods found');
    try {
      const scaleOf = needsScales(budget) ? await this.#scales.of(pods, signal) : () => undefined;
      const input = { budget, pods, scaleOf, nowMs: clock.now(), now };
      const plan = planDisruption(input);
      if (plan.unmanaged.length > 0) {
        const message =
          'Pods selected by this PodDisruptionBudget were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.';
        this.#recorder.event(regarding, 'Warning', 'UnmanagedPods', message);
      }
      if (plan.status !== undefined) await this.#write(key, budget, plan.status, pods, signal);
      return plan.requeueAfterMs === undefined ? undefined : { requeueAfterMs: plan.requeueAfterMs };
    } catch (error) {
      if (!(error instanceof UnknownScale)) throw error;
      const message = `Failed to calculate the number of expected pods: ${error.message}`;
      this.#recorder.event(regarding, 'Warning', 'CalculateExpectedPodCountFailed', message);
      const status = failSafe(budget, error.message, now);
      if (!sameStatus(status, budget.status)) await this.#write(key, budget, status, pods, signal);
      return { requeueAfterMs: UNKNOWN_SCALE_RETRY_MS };
    }
  }

  async #write(
    key: string,
    budget: Stored<PodDisruptionBudget>,
    status: PodDisruptionBudgetStatus,
    pods: readonly Stored<Pod>[],
    signal: AbortSignal,
  ): Promise<void> {
    const options = { subresource: 'status', signal };
    const written = await this.#context.client.update(resources.poddisruptionbudgets, { ...budget, status }, options);
    const { resourceVersion } = written.metadata;
    this.#controller.ownWrites.wrote(key, this.#budgets, resourceVersion);
    const actions = [{ verb: 'update-status', key: `poddisruptionbudgets/${key}`, resourceVersion }];
    this.#controller.logPlan(
      key,
      [budget, ...pods],
      `${status.currentHealthy} of ${status.desiredHealthy} are healthy`,
      actions,
    );
  }
}
