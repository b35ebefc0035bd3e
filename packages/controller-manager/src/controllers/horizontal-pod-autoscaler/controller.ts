// Upstream: pkg/controller/podautoscaler/horizontal.go, reconcileAutoscaler.

import {
  type HorizontalPodAutoscaler,
  type LabelFilter,
  labelsMatch,
  type MetricSpec,
  milliValue,
  objectKey,
  parseLabelSelector,
  type Resource,
  resources,
  type Scale,
  type Stored,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { logWait } from '@wherry/daemon';
import { messageOf, ownValue, rfc3339 } from '@wherry/formats';
import { MetricsApi } from '../../clients/metrics-api.ts';
import { type Target, updateScale } from '../../clients/scale-control.ts';
import { type AutoscalerMonitor, actionOf, autoscalerMonitor, countAutoscalers } from '../../metrics/autoscalers.ts';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import { type ControllerContext, recordEvents, referenceTo } from '../../runtime/context.ts';
import type { Controller } from '../../runtime/controller.ts';
import { discover, resourceOfKind } from '../../runtime/discovery.ts';
import type { PlannedEvent } from '../../status/events.ts';
import type { History } from './history.ts';
import { endedHold } from './holds.ts';
import { selectorText } from './metric-proposals.ts';
import {
  type AutoscalerPlan,
  afterRescale,
  needsReadings,
  type PlanInput,
  planAutoscaler,
  withCondition,
} from './plan.ts';
import { MetricFailure, type PodMetric, type Reading } from './readings.ts';
import { NEXT_SYNC } from './waits.ts';

class UnknownKind extends Error {}

export function startHorizontalPodAutoscalers(context: ControllerContext): void {
  new HorizontalPodAutoscalerReconciler(context).start();
}

/** Scales workloads by their metrics. Each autoscaler is reconciled every --horizontal-pod-autoscaler-sync-period. */
class HorizontalPodAutoscalerReconciler {
  readonly #context: ControllerContext;
  readonly #autoscalers: Informer<Stored<HorizontalPodAutoscaler>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;
  readonly #metrics: MetricsApi;
  readonly #monitor: AutoscalerMonitor;
  readonly #histories = new Map<string, History>();
  /** The pod selector of each autoscaler, to detect overlapping autoscalers. */
  readonly #selectors = new Map<string, LabelFilter>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#autoscalers = context.caches.of(resources.horizontalpodautoscalers);
    this.#controller = context.controller;
    this.#recorder = context.recorder('horizontal-pod-autoscaler');
    this.#metrics = new MetricsApi(context.client);
    this.#monitor = autoscalerMonitor(context);
    countAutoscalers(context);
  }

  start(): void {
    const { caches } = this.#context;
    // A new or edited autoscaler is synced at once. Status updates are ignored: this controller writes them.
    this.#controller.watch(this.#autoscalers, ({ key, kind, object, previous }) =>
      kind !== 'updated' || object.metadata.generation !== previous?.metadata.generation ? [key] : [],
    );
    const needed = [this.#autoscalers, caches.pods];
    this.#controller.logDeletions(this.#autoscalers, 'HPA', 'Horizontal Pod Autoscaler has been deleted');
    this.#controller.run(needed, (key, { signal }) => this.#reconcile(key, signal));
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const autoscaler = this.#autoscalers.get(key);
    if (autoscaler === undefined) {
      this.#histories.delete(key);
      this.#selectors.delete(key);
      return undefined;
    }
    const end = this.#monitor.startReconciliation();
    try {
      end(await this.#autoscale(key, autoscaler, signal));
    } catch (error) {
      if (signal.aborted) {
        throw error;
      }
      end({ action: 'none', error: 'internal' });
      // No back-off: the next sync period retries.
      this.#controller.logFailure(key, error);
    }
    return { requeueAfterMs: this.#context.options.autoscaling.syncPeriodMs, waitsFor: NEXT_SYNC };
  }

  /** @returns what it did, for the metrics */
  async #autoscale(
    key: string,
    autoscaler: Stored<HorizontalPodAutoscaler>,
    signal: AbortSignal,
  ): Promise<{ action: string; error: string }> {
    const { clock, options } = this.#context;
    const now = rfc3339(clock.now());
    let target: Target;
    try {
      target = await this.#getTarget(autoscaler, signal);
    } catch (error) {
      await this.#reportScaleError(autoscaler, error, now, signal);
      const step =
        error instanceof UnknownKind
          ? 'unable to determine resource for scale target reference'
          : `failed to query scale subresource for ${targetName(autoscaler)}`;
      throw new Error(step, { cause: error });
    }
    const { scale } = target;
    const selector = scale.status?.selector ?? '';
    const isMeasured = needsReadings(autoscaler, scale);
    const pods = isMeasured ? this.#selectPods(key, autoscaler, selector) : [];
    const specs = isMeasured && !('reason' in pods) ? (autoscaler.spec?.metrics ?? []) : [];
    const endComputation = this.#monitor.startComputation();
    const readings = await Promise.all(specs.map((spec) => this.#read(autoscaler, spec, selector, signal)));
    const settings = options.autoscaling;
    const history = this.#histories.get(key);
    const input: PlanInput = { autoscaler, scale, readings, pods, history, settings, nowMs: clock.now(), now };
    const plan = planAutoscaler(input);
    this.#histories.set(key, plan.history);
    const current = scale.spec?.replicas ?? 0;
    for (const [index, { type }] of specs.entries()) {
      const proposed = plan.proposed?.[index];
      const error = proposed === undefined ? 'internal' : 'none';
      endComputation({ action: actionOf(current, proposed), error, metric_type: type });
    }
    const { rescale, problem, partialProblem } = plan;
    if (problem !== undefined) {
      this.#recordEvents(autoscaler, plan.events);
      await this.#writeFailedStatus(autoscaler, plan.status, signal);
      const failed = 'failed to compute desired number of replicas based on listed metrics';
      throw new Error(`${failed} for ${targetName(autoscaler)}: ${problem}`);
    }
    const done = rescale === undefined ? plan : await this.#rescale(key, target, input, plan, rescale, signal);
    this.#recordEvents(autoscaler, done.events);
    await this.#writeStatus(autoscaler, done.status, signal);
    if (partialProblem !== undefined) {
      this.#controller.logFailure(key, new Error(partialProblem));
    }
    return { action: actionOf(current, rescale?.replicas), error: partialProblem === undefined ? 'none' : 'internal' };
  }

  async #getTarget({ metadata, spec }: Stored<HorizontalPodAutoscaler>, signal: AbortSignal): Promise<Target> {
    const { apiVersion = '', kind = '', name = '' } = spec?.scaleTargetRef ?? {};
    const resource = await this.#resolveResource(apiVersion, kind, signal);
    if (resource === undefined) {
      throw new UnknownKind(noMatches(apiVersion, kind));
    }
    const scalable = resource as unknown as Resource<Scale>;
    const namespace = metadata.namespace ?? '';
    const scale = await this.#context.client.get(scalable, name, { namespace, subresource: 'scale', signal });
    return { resource: scalable, scale };
  }

  /** Uses discovery only for kinds that are not built in. */
  async #resolveResource(apiVersion: string, kind: string, signal: AbortSignal) {
    const known = resourceOfKind([], apiVersion, kind);
    return known ?? resourceOfKind((await discover(this.#context.client, signal)).resources, apiVersion, kind);
  }

  /** @returns the selected pods, or the error if the selector is missing, invalid or ambiguous */
  #selectPods(key: string, { metadata }: Stored<HorizontalPodAutoscaler>, selector: string): PlanInput['pods'] {
    if (selector === '') {
      return { reason: 'SelectorRequired', message: 'selector is required' };
    }
    let filter: LabelFilter;
    try {
      filter = parseLabelSelector(selector);
    } catch (error) {
      const message = `couldn't convert selector into a corresponding internal selector object: ${messageOf(error)}`;
      return { reason: 'InvalidSelector', message };
    }
    this.#selectors.set(key, filter);
    const namespace = metadata.namespace ?? '';
    const inNamespace = this.#context.caches.pods.byIndex(BY_NAMESPACE, namespace);
    const pods = inNamespace.filter((pod) => labelsMatch(filter, pod.metadata.labels));
    const others = [...this.#selectors].filter(
      ([other, otherFilter]) =>
        other.startsWith(`${namespace}/`) && pods.some((pod) => labelsMatch(otherFilter, pod.metadata.labels)),
    );
    if (others.length <= 1) {
      return pods;
    }
    const named = others
      .map(([other]) => other)
      .sort()
      .slice(0, 2)
      .join(' ');
    const message = `pods by selector ${selector} are controlled by more than one HPA (e.g. [${named}])`;
    return { reason: 'AmbiguousSelector', message };
  }

  async #read(
    { metadata }: Stored<HorizontalPodAutoscaler>,
    spec: MetricSpec,
    selector: string,
    signal: AbortSignal,
  ): Promise<Reading> {
    const namespace = metadata.namespace ?? '';
    const { resource, containerResource, pods, object, external } = spec;
    try {
      if (resource !== undefined) {
        return await this.#resource(namespace, selector, resource.name, '', signal);
      }
      if (containerResource !== undefined) {
        const { name, container } = containerResource;
        return await this.#resource(namespace, selector, name, container, signal);
      }
      if (pods !== undefined) {
        const selectors = { objects: selector, metric: pods.metric.selector };
        const found = await wrapError(`unable to get metric ${pods.metric.name}`, () =>
          this.#metrics.objectMetrics(namespace, 'pods/*', pods.metric.name, selectors, signal),
        );
        return { kind: 'pods', metrics: new Map(found.map((entry) => [entry.object, entry])) };
      }
      if (object !== undefined) {
        const { metric, describedObject } = object;
        const { apiVersion = '', kind, name } = describedObject;
        const read = async () => {
          const path = await this.#objectPath(apiVersion, kind, name, signal);
          return this.#metrics.objectMetrics(namespace, path, metric.name, { metric: metric.selector }, signal);
        };
        const failure = `unable to get metric ${metric.name} on ${kind} ${namespace}/${name}`;
        const [found] = await wrapError(failure, read);
        return { kind: 'value', value: found?.value ?? 0 };
      }
      if (external === undefined) {
        return { kind: 'failed', message: `unknown metric source type ${JSON.stringify(spec.type)}` };
      }
      const { name, selector: chosen } = external.metric;
      const values = await wrapError(`unable to get external metric ${namespace}/${name}/${selectorText(chosen)}`, () =>
        this.#metrics.external(namespace, name, chosen, signal),
      );
      return { kind: 'value', value: values.reduce((sum, value) => sum + value, 0) };
    } catch (error) {
      if (signal.aborted || !(error instanceof MetricFailure)) {
        throw error;
      }
      return { kind: 'failed', message: error.message };
    }
  }

  /** @param container the container to measure; '' for the whole pod, which needs a metric for every container */
  async #resource(
    namespace: string,
    selector: string,
    resource: string,
    container: string,
    signal: AbortSignal,
  ): Promise<Reading> {
    const found = await wrapError(`unable to get metrics for resource ${resource}`, () =>
      this.#metrics.podMetrics(namespace, selector, signal),
    );
    const metrics = new Map<string, PodMetric>();
    for (const { pod, atMs, windowMs, containers } of found) {
      const counted = container === '' ? containers : containers.filter(({ name }) => name === container);
      const usages = counted.map(({ usage }) => ownValue(usage, resource)).filter((usage) => usage !== undefined);
      if (usages.length === 0 || usages.length < counted.length) {
        continue;
      }
      metrics.set(pod, { value: usages.reduce((sum, usage) => sum + milliValue(usage), 0), atMs, windowMs });
    }
    return { kind: 'pods', metrics };
  }

  async #objectPath(apiVersion: string, kind: string, name: string, signal: AbortSignal): Promise<string> {
    if (kind === 'Namespace' && !apiVersion.includes('/')) {
      return '';
    }
    const resource = await this.#resolveResource(apiVersion, kind, signal);
    if (resource === undefined) {
      const problem = `unable to map kind ${kind} to resource: ${noMatches(apiVersion, kind)}`;
      throw new Error(`unable to fetch metrics from custom metrics API: ${problem}`);
    }
    return `${resource.resource}${resource.group === '' ? '' : `.${resource.group}`}/${name}`;
  }

  async #rescale(
    key: string,
    { resource, scale }: Target,
    input: PlanInput,
    plan: AutoscalerPlan,
    { replicas, reason }: NonNullable<AutoscalerPlan['rescale']>,
    signal: AbortSignal,
  ): Promise<AutoscalerPlan> {
    const { autoscaler, now } = input;
    try {
      const written = await updateScale(this.#context, { resource, scale }, replicas, signal);
      const { resourceVersion } = written.metadata;
      const actions = [{ verb: 'scale', key: `${resource.resource}/${objectKey(scale)}`, resourceVersion }];
      const hold = endedHold(input, replicas);
      if (hold !== undefined) {
        logWait(this.#controller.logger, { ...hold, controller: this.#controller.name, key });
      }
      this.#controller.logPlan(key, [autoscaler], `${scale.spec?.replicas ?? 0} to ${replicas}: ${reason}`, actions);
    } catch (error) {
      const why = messageOf(error);
      const message = `New size: ${replicas}; reason: ${reason}; error: ${why}`;
      this.#recordEvents(autoscaler, [...plan.events, { type: 'Warning', reason: 'FailedRescale', message }]);
      const unable = {
        reason: 'FailedUpdateScale',
        message: `the HPA controller was unable to update the target scale: ${why}`,
      };
      const conditions = withCondition(plan.status.conditions ?? [], 'AbleToScale', 'False', unable, now);
      const desiredReplicas = autoscaler.status?.desiredReplicas ?? 0;
      await this.#writeFailedStatus(autoscaler, { ...plan.status, conditions, desiredReplicas }, signal);
      throw new Error(`failed to rescale ${targetName(autoscaler)}`, { cause: error });
    }
    const fields = { HPA: key, currentReplicas: scale.spec?.replicas ?? 0, desiredReplicas: replicas, reason };
    this.#controller.logger.info(fields, 'Successfully rescaled');
    const after = afterRescale(input, plan, replicas);
    this.#histories.set(key, after.history);
    const message = `New size: ${replicas}; reason: ${reason}`;
    return { ...after, events: [...after.events, { type: 'Normal', reason: 'SuccessfulRescale', message }] };
  }

  #recordEvents(autoscaler: Stored<HorizontalPodAutoscaler>, events: readonly PlannedEvent[]): void {
    recordEvents(this.#recorder, referenceTo(resources.horizontalpodautoscalers, autoscaler), events);
  }

  async #reportScaleError(
    autoscaler: Stored<HorizontalPodAutoscaler>,
    error: unknown,
    now: string,
    signal: AbortSignal,
  ): Promise<void> {
    if (signal.aborted) {
      return;
    }
    const why = messageOf(error);
    this.#recordEvents(autoscaler, [{ type: 'Warning', reason: 'FailedGetScale', message: why }]);
    const unable = {
      reason: 'FailedGetScale',
      message: `the HPA controller was unable to get the target's current scale: ${why}`,
    };
    const { status } = autoscaler;
    const conditions = withCondition(status?.conditions ?? [], 'AbleToScale', 'False', unable, now);
    await this.#writeFailedStatus(autoscaler, { desiredReplicas: 0, ...status, conditions }, signal);
  }

  /** An error of this write is only logged, so that it does not hide why the sync has failed. */
  async #writeFailedStatus(
    autoscaler: Stored<HorizontalPodAutoscaler>,
    status: AutoscalerPlan['status'],
    signal: AbortSignal,
  ): Promise<void> {
    await this.#writeStatus(autoscaler, status, signal).catch((error: unknown) => {
      if (!signal.aborted) {
        this.#controller.logFailure(objectKey(autoscaler), error);
      }
    });
  }

  async #writeStatus(
    autoscaler: Stored<HorizontalPodAutoscaler>,
    status: AutoscalerPlan['status'],
    signal: AbortSignal,
  ): Promise<void> {
    if (JSON.stringify(status) === JSON.stringify(autoscaler.status)) {
      return;
    }
    const { client } = this.#context;
    const options = { subresource: 'status', signal };
    try {
      const written = await client.update(resources.horizontalpodautoscalers, { ...autoscaler, status }, options);
      this.#controller.ownWrites.wrote(objectKey(autoscaler), this.#autoscalers, written.metadata.resourceVersion);
    } catch (cause) {
      signal.throwIfAborted();
      this.#recordEvents(autoscaler, [{ type: 'Warning', reason: 'FailedUpdateStatus', message: messageOf(cause) }]);
      throw new Error(`failed to update status for ${autoscaler.metadata.name}`, { cause });
    }
  }
}

const targetName = ({ metadata, spec }: Stored<HorizontalPodAutoscaler>): string =>
  `${spec?.scaleTargetRef.kind}/${metadata.namespace}/${spec?.scaleTargetRef.name}`;

/** Wraps an error in a MetricFailure with upstream's message prefix. */
async function wrapError<T>(prefix: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const reason = messageOf(error);
    throw new MetricFailure(`${prefix}: ${reason}`, { cause: error });
  }
}

function noMatches(apiVersion: string, kind: string): string {
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
  return `no matches for kind ${JSON.stringify(kind)} in group ${JSON.stringify(group)}`;
}
