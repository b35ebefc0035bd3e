import {
  type HorizontalPodAutoscaler,
  type LabelFilter,
  labelsMatch,
  type MetricSpec,
  milliValue,
  objectKey,
  type Pod,
  parseLabelSelector,
  type Resource,
  resources,
  type Scale,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { ownValue, rfc3339 } from '@wherry/formats';
import { MetricsApi } from '../../clients/metrics-api.ts';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { discover, resourceOfKind } from '../../runtime/discovery.ts';
import type { History } from './history.ts';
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

export function startHorizontalPodAutoscalers(context: ControllerContext): void {
  new HorizontalPodAutoscalerController(context).start();
}

/** A target whose scale was read. */
interface Target {
  readonly resource: Resource<Scale>;
  readonly scale: Scale;
}

/** Sizes workloads by what their pods use. Each autoscaler is looked at once in --horizontal-pod-autoscaler-sync-period. */
class HorizontalPodAutoscalerController {
  readonly #context: ControllerContext;
  readonly #autoscalers: Informer<HorizontalPodAutoscaler>;
  readonly #keyed: Keyed;
  readonly #recorder: EventRecorder;
  readonly #metrics: MetricsApi;
  readonly #histories = new Map<string, History>();
  /** Whose pods each autoscaler measures. */
  readonly #selectors = new Map<string, LabelFilter>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#autoscalers = context.caches.of(resources.horizontalpodautoscalers);
    this.#keyed = new Keyed(context, 'horizontal-pod-autoscaler-controller');
    this.#recorder = context.recorder('horizontal-pod-autoscaler');
    this.#metrics = new MetricsApi(context.client);
  }

  start(): void {
    const { caches, options } = this.#context;
    this.#keyed.follow(this.#autoscalers, ({ key, kind, object, previous }) => {
      // Its status is what this controller writes itself.
      const isNews = kind === 'deleted' || JSON.stringify(object.spec) !== JSON.stringify(previous?.spec);
      return isNews ? [key] : [];
    });
    const needed = [anyCache(this.#autoscalers), anyCache(caches.pods)];
    this.#keyed.run(options.concurrent.horizontalPodAutoscaler, needed, (key, signal) => this.#look(key, signal));
  }

  async #look(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const autoscaler = this.#autoscalers.get(key);
    if (autoscaler === undefined) {
      this.#histories.delete(key);
      this.#selectors.delete(key);
      return undefined;
    }
    try {
      await this.#reconcile(key, autoscaler, signal);
    } catch (error) {
      if (signal.aborted) throw error;
      // What cannot be done now is tried at the next look, as any other change.
      this.#keyed.logger.warn({ key, err: error }, 'an autoscaler cannot do its work');
    }
    return { requeueAfterMs: this.#context.options.autoscaling.syncPeriodMs };
  }

  async #reconcile(key: string, autoscaler: HorizontalPodAutoscaler, signal: AbortSignal): Promise<void> {
    const { clock, options } = this.#context;
    const now = rfc3339(clock.now());
    let target: Target;
    try {
      target = await this.#targetOf(autoscaler, signal);
    } catch (error) {
      await this.#tellNoScale(autoscaler, error, now, signal);
      throw error;
    }
    const { scale } = target;
    const selector = scale.status?.selector ?? '';
    const isMeasured = needsReadings(autoscaler, scale);
    const pods = isMeasured ? this.#podsOf(key, autoscaler, selector) : [];
    if (typeof pods === 'string') {
      await this.#tellBadSelector(autoscaler, pods, now, signal);
      return;
    }
    const specs = isMeasured ? (autoscaler.spec?.metrics ?? []) : [];
    const readings = await Promise.all(specs.map((spec) => this.#read(autoscaler, spec, selector, signal)));
    const settings = options.autoscaling;
    const history = this.#histories.get(key);
    const input: PlanInput = { autoscaler, scale, readings, pods, history, settings, nowMs: clock.now(), now };
    const plan = planAutoscaler(input);
    this.#histories.set(key, plan.history);
    const { rescale } = plan;
    const done = rescale === undefined ? plan : await this.#rescale(key, target, input, plan, rescale, signal);
    this.#tell(autoscaler, done);
    await this.#writeStatus(autoscaler, done.status, signal);
  }

  async #targetOf({ metadata, spec }: HorizontalPodAutoscaler, signal: AbortSignal): Promise<Target> {
    const { apiVersion = '', kind = '', name = '' } = spec?.scaleTargetRef ?? {};
    const resource = await this.#resourceOf(apiVersion, kind, signal);
    if (resource === undefined)
      throw new Error(
        `no matches for kind ${JSON.stringify(kind)} in group ${JSON.stringify(apiVersion.split('/')[0])}`,
      );
    const scalable = resource as unknown as Resource<Scale>;
    const namespace = metadata?.namespace ?? '';
    const scale = await this.#context.client.get(scalable, name, { namespace, subresource: 'scale', signal });
    return { resource: scalable, scale };
  }

  /** Built-in kinds need no question to the server. */
  async #resourceOf(apiVersion: string, kind: string, signal: AbortSignal) {
    const known = resourceOfKind([], apiVersion, kind);
    return known ?? resourceOfKind((await discover(this.#context.client, signal)).resources, apiVersion, kind);
  }

  /** @returns what is wrong with the selector when the pods cannot be told */
  #podsOf(key: string, { metadata }: HorizontalPodAutoscaler, selector: string): readonly Pod[] | string {
    if (selector === '') return "the HPA target's scale is missing a selector";
    let filter: LabelFilter;
    try {
      filter = parseLabelSelector(selector);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      return `couldn't convert selector into a corresponding internal selector object: ${reason}`;
    }
    this.#selectors.set(key, filter);
    const namespace = metadata?.namespace ?? '';
    const inNamespace = this.#context.caches.pods.byIndex(BY_NAMESPACE, namespace);
    const pods = inNamespace.filter((pod) => labelsMatch(filter, pod.metadata?.labels));
    const others = [...this.#selectors].filter(
      ([other, its]) => other.startsWith(`${namespace}/`) && pods.some((pod) => labelsMatch(its, pod.metadata?.labels)),
    );
    if (others.length <= 1) return pods;
    const named = others.map(([other]) => `{${other.split('/').reverse().join(' ')}}`).join(' ');
    return `pods by selector ${selector} are controlled by multiple HPAs: [${named}]`;
  }

  async #read(
    { metadata }: HorizontalPodAutoscaler,
    spec: MetricSpec,
    selector: string,
    signal: AbortSignal,
  ): Promise<Reading> {
    const namespace = metadata?.namespace ?? '';
    const { resource, containerResource, pods, object, external } = spec;
    try {
      if (resource !== undefined) return await this.#resource(namespace, selector, resource.name, '', signal);
      if (containerResource !== undefined) {
        const { name, container } = containerResource;
        return await this.#resource(namespace, selector, name, container, signal);
      }
      if (pods !== undefined) {
        const selectors = { objects: selector, metric: pods.metric.selector };
        const found = await within(`unable to get metric ${pods.metric.name}`, () =>
          this.#metrics.ofObjects(namespace, 'pods/*', pods.metric.name, selectors, signal),
        );
        return { kind: 'pods', metrics: new Map(found.map((one) => [one.object, one])) };
      }
      if (object !== undefined) {
        const { metric, describedObject } = object;
        const where = await this.#objectPath(
          describedObject.apiVersion ?? '',
          describedObject.kind,
          describedObject.name,
          signal,
        );
        const [found] = await within(
          `unable to get metric ${metric.name}`,
          () => this.#metrics.ofObjects(namespace, where, metric.name, { metric: metric.selector }, signal),
          ` on ${describedObject.kind} ${namespace}/${describedObject.name}`,
        );
        return { kind: 'value', value: found?.value ?? 0 };
      }
      if (external === undefined)
        return { kind: 'failed', message: `unknown metric source type ${JSON.stringify(spec.type)}` };
      const { name, selector: chosen } = external.metric;
      const values = await within(`unable to get external metric ${namespace}/${name}/${selectorText(chosen)}`, () =>
        this.#metrics.external(namespace, name, chosen, signal),
      );
      return { kind: 'value', value: values.reduce((sum, value) => sum + value, 0) };
    } catch (error) {
      if (signal.aborted || !(error instanceof MetricFailure)) throw error;
      return { kind: 'failed', message: error.message };
    }
  }

  /** @param container only this one's; empty for whole pods, of which each container must be known */
  async #resource(
    namespace: string,
    selector: string,
    resource: string,
    container: string,
    signal: AbortSignal,
  ): Promise<Reading> {
    const found = await within(`unable to get metrics for resource ${resource}`, () =>
      this.#metrics.ofPods(namespace, selector, signal),
    );
    const metrics = new Map<string, PodMetric>();
    for (const { pod, atMs, windowMs, containers } of found) {
      const counted = container === '' ? containers : containers.filter(({ name }) => name === container);
      const usages = counted.map(({ usage }) => ownValue(usage, resource)).filter((usage) => usage !== undefined);
      if (usages.length === 0 || usages.length < counted.length) continue;
      metrics.set(pod, { value: usages.reduce((sum, usage) => sum + milliValue(usage), 0), atMs, windowMs });
    }
    return { kind: 'pods', metrics };
  }

  async #objectPath(apiVersion: string, kind: string, name: string, signal: AbortSignal): Promise<string> {
    if (kind === 'Namespace' && !apiVersion.includes('/')) return '';
    const resource = await this.#resourceOf(apiVersion, kind, signal);
    if (resource === undefined) throw new MetricFailure(`unable to map kind ${kind} to resource`);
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
    const wanted: Scale = { ...scale, spec: { ...scale.spec, replicas } };
    try {
      const written = await this.#context.client.update(resource, wanted, { subresource: 'scale', signal });
      const { resourceVersion } = written.metadata ?? {};
      const actions = [{ verb: 'scale', key: `${resource.resource}/${objectKey(scale)}`, resourceVersion }];
      this.#keyed.acted(key, [autoscaler], `${scale.spec?.replicas ?? 0} to ${replicas}: ${reason}`, actions);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      const message = `New size: ${replicas}; reason: ${reason}; error: ${why}`;
      this.#tell(autoscaler, { events: [...plan.events, { type: 'Warning', reason: 'FailedRescale', message }] });
      const unable = {
        reason: 'FailedUpdateScale',
        message: `the HPA controller was unable to update the target scale: ${why}`,
      };
      const conditions = withCondition(plan.status.conditions ?? [], 'AbleToScale', 'False', unable, now);
      const desiredReplicas = autoscaler.status?.desiredReplicas ?? 0;
      await this.#writeStatus(autoscaler, { ...plan.status, conditions, desiredReplicas }, signal);
      throw error;
    }
    const after = afterRescale(input, plan, replicas);
    this.#histories.set(key, after.history);
    const message = `New size: ${replicas}; reason: ${reason}`;
    return { ...after, events: [...after.events, { type: 'Normal', reason: 'SuccessfulRescale', message }] };
  }

  #tell(autoscaler: HorizontalPodAutoscaler, { events }: Pick<AutoscalerPlan, 'events'>): void {
    const regarding = referenceTo('autoscaling/v2', 'HorizontalPodAutoscaler', autoscaler);
    for (const { type, reason, message } of events) this.#recorder.event(regarding, type, reason, message);
  }

  async #tellNoScale(
    autoscaler: HorizontalPodAutoscaler,
    error: unknown,
    now: string,
    signal: AbortSignal,
  ): Promise<void> {
    if (signal.aborted) return;
    const why = error instanceof Error ? error.message : String(error);
    this.#tell(autoscaler, { events: [{ type: 'Warning', reason: 'FailedGetScale', message: why }] });
    const unable = {
      reason: 'FailedGetScale',
      message: `the HPA controller was unable to get the target's current scale: ${why}`,
    };
    const { status } = autoscaler;
    const conditions = withCondition(status?.conditions ?? [], 'AbleToScale', 'False', unable, now);
    await this.#writeStatus(autoscaler, { desiredReplicas: 0, ...status, conditions }, signal);
  }

  async #tellBadSelector(
    autoscaler: HorizontalPodAutoscaler,
    message: string,
    now: string,
    signal: AbortSignal,
  ): Promise<void> {
    const isMissing = message.endsWith('missing a selector');
    const reason = message.startsWith('pods by selector') ? 'AmbiguousSelector' : 'InvalidSelector';
    const event = isMissing ? { reason: 'SelectorRequired', message: 'selector is required' } : { reason, message };
    this.#tell(autoscaler, { events: [{ type: 'Warning', ...event }] });
    const { status } = autoscaler;
    const conditions = withCondition(status?.conditions ?? [], 'ScalingActive', 'False', { reason, message }, now);
    await this.#writeStatus(autoscaler, { desiredReplicas: 0, ...status, conditions }, signal);
  }

  async #writeStatus(
    autoscaler: HorizontalPodAutoscaler,
    status: NonNullable<HorizontalPodAutoscaler['status']>,
    signal: AbortSignal,
  ): Promise<void> {
    if (JSON.stringify(status) === JSON.stringify(autoscaler.status)) return;
    const { client } = this.#context;
    const written = await client.update(
      resources.horizontalpodautoscalers,
      { ...autoscaler, status },
      { subresource: 'status', signal },
    );
    this.#keyed.own.wrote(objectKey(autoscaler), this.#autoscalers, written.metadata?.resourceVersion);
  }
}

/** Puts what was attempted before the failure, as upstream's texts do. */
async function within<T>(prefix: string, work: () => Promise<T>, suffix = ''): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new MetricFailure(`${prefix}: ${reason}${suffix}`, { cause: error });
  }
}
