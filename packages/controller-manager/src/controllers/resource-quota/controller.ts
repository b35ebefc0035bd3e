import {
  type ApiObject,
  isConflict,
  isNotFound,
  objectKey,
  quotaEvaluatorOf,
  type Resource,
  type ResourceQuota,
  resources,
} from '@wherry/api';
import type { Change, Informer, Outcome } from '@wherry/client';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { changesScope, countedResources, givesBack, planQuota } from './plan.ts';

export function startResourceQuotas(context: ControllerContext): void {
  new ResourceQuotaController(context).start();
}

/**
 * Counts what quotas are used for. The API server reserves before it creates; this takes the place of its sums when
 * objects go, when a quota's limits change, and every few minutes, for reservations of what then was not created.
 */
class ResourceQuotaController {
  readonly #context: ControllerContext;
  readonly #quotas: Informer<ResourceQuota>;
  readonly #keyed: Keyed;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#quotas = context.caches.of(resources.resourcequotas);
    this.#keyed = new Keyed(context, 'resourcequota-controller');
  }

  start(): void {
    // What the API server adds to a status must not be counted at once: the objects are not there yet.
    this.#keyed.follow(this.#quotas, ({ key, object, previous }) =>
      previous !== undefined && sameAmounts(previous.spec?.hard, object.spec?.hard) && isCounted(object) ? [] : [key],
    );
    this.#context.served.onChange((resource, change) => {
      for (const key of this.#replenished(resource, change)) this.#keyed.wake(key, change.object);
    });
    this.#keyed.run(this.#context.options.concurrent.resourceQuota, [anyCache(this.#quotas)], (key, signal) =>
      this.#reconcile(key, signal),
    );
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const names = Object.keys(this.#quotas.get(key)?.spec?.hard ?? {});
    const { caches, served } = this.#context;
    await served.caches();
    const customCaches: ReadonlyMap<Resource, Informer<ApiObject>> = served.custom();
    const cacheOf = (resource: Resource) => customCaches.get(resource) ?? caches.of(resource);
    const namespaced = [...customCaches.keys()].filter((resource) => resource.namespaced);
    const counted = countedResources(names, namespaced);
    const silent = new Set<Resource>();
    for (const resource of counted) {
      // What is served beside the API's own resources may never answer: the others are counted all the same.
      if (!customCaches.has(resource)) await cacheOf(resource).synced(signal);
      else if (!(await this.#answers(cacheOf(resource), signal))) silent.add(resource);
    }
    const quota = this.#quotas.get(key);
    if (quota === undefined) return undefined;
    const { client, clock, options } = this.#context;
    const namespace = quota.metadata?.namespace ?? '';
    const objectsOf = (resource: Resource): readonly ApiObject[] => objectsIn(namespace, resource, cacheOf(resource));
    const custom = namespaced.filter((resource) => !silent.has(resource));
    const status = planQuota(quota, objectsOf, clock.now(), custom);
    // What it counts may only be defined later.
    const isUnknown = silent.size > 0 || names.some((name) => name.startsWith('count/') && !isServed(name, counted));
    const requeueAfterMs = isUnknown ? UNKNOWN_RETRY_MS : options.resourceQuotaSyncPeriodMs;
    if (status === undefined) return { requeueAfterMs };
    try {
      const write = { subresource: 'status', signal };
      const written = await client.update(resources.resourcequotas, { ...quota, status }, write);
      const { resourceVersion } = written.metadata ?? {};
      this.#keyed.own.wrote(key, this.#quotas, resourceVersion);
      const actions = [{ verb: 'update-status', key: `resourcequotas/${key}`, resourceVersion }];
      this.#keyed.acted(key, [quota], 'its usage was counted', actions);
    } catch (error) {
      if (isNotFound(error)) return undefined;
      // The API server reserved something meanwhile: its objects come, then it is counted again.
      if (isConflict(error)) return { requeueAfterMs: CONFLICT_RETRY_MS };
      throw error;
    }
    return { requeueAfterMs };
  }

  async #answers(informer: Informer<ApiObject>, signal: AbortSignal): Promise<boolean> {
    if (informer.hasSynced) return true;
    const patience = new AbortController();
    const timer = this.#context.clock.setTimer(ANSWER_MS_MAX, () => patience.abort());
    try {
      await informer.synced(AbortSignal.any([signal, patience.signal]));
      return true;
    } catch (error) {
      if (signal.aborted) throw error;
      return false;
    } finally {
      timer.cancel();
    }
  }

  #replenished(resource: Resource, { kind, object, previous }: Change<ApiObject>): readonly string[] {
    const evaluator = quotaEvaluatorOf(resource);
    const quotas = this.#quotas
      .byIndex(BY_NAMESPACE, object.metadata?.namespace ?? '')
      .filter(({ spec }) => Object.keys(spec?.hard ?? {}).some((name) => evaluator.concerns(name)));
    if (quotas.length === 0 || previous === undefined) return [];
    if (givesBack(resource, previous, kind === 'deleted' ? undefined : object, this.#context.clock.now())) {
      return quotas.map(objectKey);
    }
    return quotas.filter((quota) => changesScope(quota, resource, previous, object)).map(objectKey);
  }
}

function objectsIn(namespace: string, resource: Resource, informer: Informer<ApiObject>): readonly ApiObject[] {
  return indexed.has(`${resource.group}/${resource.resource}`)
    ? informer.byIndex(BY_NAMESPACE, namespace)
    : informer.list().filter(({ metadata }) => metadata?.namespace === namespace);
}

const CONFLICT_RETRY_MS = 500;
const ANSWER_MS_MAX = 1_000;
/** Between counts of a quota that names a resource which is not served or does not answer. */
const UNKNOWN_RETRY_MS = 3_000;
/** Caches that have an index by namespace. */
const indexed: ReadonlySet<string> = new Set(['/pods', '/services', '/resourcequotas', '/persistentvolumeclaims']);

function isServed(name: string, counted: readonly Resource[]): boolean {
  return counted.some((resource) => quotaEvaluatorOf(resource).concerns(name));
}

type Amounts = Readonly<Record<string, string>> | undefined;

function isCounted({ spec, status }: ResourceQuota): boolean {
  return sameAmounts(spec?.hard, status?.hard) && Object.keys(spec?.hard ?? {}).every((name) => status?.used?.[name]);
}

function sameAmounts(left: Amounts = {}, right: Amounts = {}): boolean {
  const names = Object.keys(left);
  return names.length === Object.keys(right).length && names.every((name) => left[name] === right[name]);
}
