// Upstream: pkg/controller/resourcequota/resource_quota_controller.go, syncResourceQuota.
import type { Stored } from '@wherry/api';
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
import { Controller } from '../../runtime/controller.ts';
import { changesScope, countedResources, planQuota, releasesUsage } from './plan.ts';

export function startResourceQuotas(context: ControllerContext): void {
  new ResourceQuotaReconciler(context).start();
}

/**
 * Recomputes the usage of ResourceQuotas. Admission adds to status.used before an object is created. This controller
 * recounts when objects are deleted, when the limits change, and periodically, to release usage of creations that
 * failed.
 */
class ResourceQuotaReconciler {
  readonly #context: ControllerContext;
  readonly #quotas: Informer<Stored<ResourceQuota>>;
  readonly #controller: Controller;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#quotas = context.caches.of(resources.resourcequotas);
    this.#controller = new Controller(context, 'resourcequota-controller');
  }

  start(): void {
    // Do not recount when admission updates the status: the admitted objects do not exist yet.
    this.#controller.watch(this.#quotas, ({ key, object, previous }) =>
      previous !== undefined && sameAmounts(previous.spec?.hard, object.spec?.hard) && isCounted(object) ? [] : [key],
    );
    this.#context.served.onChange((resource, change) => {
      for (const key of this.#quotasToReplenish(resource, change)) this.#controller.enqueue(key, change.object);
    });
    this.#controller.run(this.#context.options.concurrent.resourceQuota, [this.#quotas], (key, signal) =>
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
    const unsynced = new Set<Resource>();
    for (const resource of counted) {
      // A custom or aggregated resource may never sync; count the others anyway.
      if (!customCaches.has(resource)) await cacheOf(resource).synced(signal);
      else if (!(await this.#waitForSync(cacheOf(resource), signal))) unsynced.add(resource);
    }
    const quota = this.#quotas.get(key);
    if (quota === undefined) return undefined;
    const { client, clock, options } = this.#context;
    const namespace = quota.metadata.namespace ?? '';
    const objectsOf = (resource: Resource): readonly ApiObject[] => objectsIn(namespace, resource, cacheOf(resource));
    const custom = namespaced.filter((resource) => !unsynced.has(resource));
    const status = planQuota(quota, objectsOf, clock.now(), custom);
    // The counted resource may be defined later.
    const isUnknown = unsynced.size > 0 || names.some((name) => name.startsWith('count/') && !isServed(name, counted));
    const requeueAfterMs = isUnknown ? UNKNOWN_RETRY_MS : options.resourceQuotaSyncPeriodMs;
    if (status === undefined) return { requeueAfterMs };
    try {
      const write = { subresource: 'status', signal };
      const written = await client.update(resources.resourcequotas, { ...quota, status }, write);
      const { resourceVersion } = written.metadata;
      this.#controller.ownWrites.wrote(key, this.#quotas, resourceVersion);
      const actions = [{ verb: 'update-status', key: `resourcequotas/${key}`, resourceVersion }];
      this.#controller.logPlan(key, [quota], 'usage was recalculated', actions);
    } catch (error) {
      if (isNotFound(error)) return undefined;
      // Admission charged the quota meanwhile; recount after its objects have been created.
      if (isConflict(error)) return { requeueAfterMs: CONFLICT_RETRY_MS };
      throw error;
    }
    return { requeueAfterMs };
  }

  async #waitForSync(informer: Informer<ApiObject>, signal: AbortSignal): Promise<boolean> {
    if (informer.hasSynced) return true;
    const timeout = new AbortController();
    const timer = this.#context.clock.setTimer(SYNC_WAIT_MS_MAX, () => timeout.abort());
    try {
      await informer.synced(AbortSignal.any([signal, timeout.signal]));
      return true;
    } catch (error) {
      if (signal.aborted) throw error;
      return false;
    } finally {
      timer.cancel();
    }
  }

  #quotasToReplenish(resource: Resource, { kind, object, previous }: Change<ApiObject>): readonly string[] {
    const evaluator = quotaEvaluatorOf(resource);
    const quotas = this.#quotas
      .byIndex(BY_NAMESPACE, object.metadata?.namespace ?? '')
      .filter(({ spec }) => Object.keys(spec?.hard ?? {}).some((name) => evaluator.concerns(name)));
    if (quotas.length === 0 || previous === undefined) return [];
    if (releasesUsage(resource, previous, kind === 'deleted' ? undefined : object, this.#context.clock.now())) {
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
const SYNC_WAIT_MS_MAX = 1_000;
/** Retry delay for a quota that names a resource that is not served or has not synced. */
const UNKNOWN_RETRY_MS = 3_000;
/** Caches that have an index by namespace. */
const indexed: ReadonlySet<string> = new Set(['/pods', '/services', '/resourcequotas', '/persistentvolumeclaims']);

function isServed(name: string, counted: readonly Resource[]): boolean {
  return counted.some((resource) => quotaEvaluatorOf(resource).concerns(name));
}

type Amounts = Readonly<Record<string, string>> | undefined;

function isCounted({ spec, status }: Stored<ResourceQuota>): boolean {
  return sameAmounts(spec?.hard, status?.hard) && Object.keys(spec?.hard ?? {}).every((name) => status?.used?.[name]);
}

function sameAmounts(left: Amounts = {}, right: Amounts = {}): boolean {
  const names = Object.keys(left);
  return names.length === Object.keys(right).length && names.every((name) => left[name] === right[name]);
}
