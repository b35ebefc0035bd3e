// Upstream: pkg/controller/resourcequota/resource_quota_controller.go, syncResourceQuota.

import {
  type ApiObject,
  isConflict,
  isNotFound,
  objectKey,
  quotaEvaluatorOf,
  type Resource,
  type ResourceQuota,
  resources,
  type Stored,
} from '@wherry/api';
import type { Change, Informer, Outcome } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { jsonEqual } from '@wherry/formats';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { changesScope, countedResources, needsRecount, planQuota } from './plan.ts';
import { CONFLICT_RETRY, RESYNC } from './waits.ts';

/**
 * Recomputes the usage of ResourceQuotas. Admission adds to status.used before an object is created. This controller
 * recounts when objects are deleted, when the limits change, and periodically, to release usage of creations that
 * failed.
 */
export function startResourceQuotas(context: ControllerContext): void {
  const { caches, served, clock, controller } = context;
  const quotas = caches.of(resources.resourcequotas);
  // Do not recount when admission updates the status: the admitted objects do not exist yet.
  controller.watch(quotas, ({ key, object, previous }) =>
    previous !== undefined && sameAmounts(previous.spec?.hard, object.spec?.hard) && isCounted(object) ? [] : [key],
  );
  served.onChange((resource, change) => {
    const neighbours = quotas.byIndex(BY_NAMESPACE, change.object.metadata.namespace ?? '');
    for (const quota of quotasToReplenish(neighbours, resource, change, clock)) {
      controller.enqueue(objectKey(quota), change.object);
    }
  });
  controller.logDeletions(quotas, 'key', 'Resource quota has been deleted');
  controller.run([quotas], (_, sync) => reconcile(sync, context));
}

async function reconcile(sync: Sync, context: ControllerContext): Promise<Outcome | undefined> {
  const { key, signal } = sync;
  const { caches, clock, options, served, controller } = context;
  const quotas = caches.of(resources.resourcequotas);
  const names = Object.keys(quotas.get(key)?.spec?.hard ?? {});
  await served.caches();
  const customCaches: ReadonlyMap<Resource, Informer<ApiObject>> = served.custom();
  const cacheOf = (resource: Resource) => customCaches.get(resource) ?? caches.of(resource);
  const namespaced = [...customCaches.keys()].filter((resource) => resource.namespaced);
  const counted = countedResources(names, namespaced);
  const unsynced = new Set<Resource>();
  for (const resource of counted) {
    // An aggregated resource, or one with an unreadable object, may never sync; count the others anyway.
    if (!(await waitForSync(cacheOf(resource), clock, signal))) {
      unsynced.add(resource);
    }
  }
  const quota = quotas.get(key);
  if (quota === undefined) {
    return undefined;
  }
  const namespace = quota.metadata.namespace ?? '';
  const objectsOf = (resource: Resource): readonly ApiObject[] | undefined =>
    unsynced.has(resource) ? undefined : objectsIn(namespace, resource, cacheOf(resource));
  const status = planQuota(quota, objectsOf, clock.now(), namespaced);
  // A counted resource that is defined later is noticed only at the next resync, as upstream.
  const next = (): Outcome => {
    const ms = options.resourceQuotaSyncPeriodMs;
    const resync = { requeueAfterMs: controller.untilTickMs(ms), waitsFor: { ...RESYNC, ms } };
    return unsynced.size > 0 ? { requeueAfterMs: UNSYNCED_RETRY_MS } : resync;
  };
  if (status === undefined) {
    return next();
  }
  try {
    await sync.updateStatus(resources.resourcequotas, { ...quota, status });
    sync.logPlan([quota], 'usage was recalculated');
  } catch (error) {
    if (isNotFound(error)) {
      return undefined;
    }
    // Admission charged the quota meanwhile; recount after its objects have been created.
    if (isConflict(error)) {
      return { requeueAfterMs: CONFLICT_RETRY.ms };
    }
    throw error;
  }
  return next();
}

async function waitForSync(informer: Informer<ApiObject>, clock: Clock, signal: AbortSignal): Promise<boolean> {
  if (informer.hasSynced) {
    return true;
  }
  const timeout = new AbortController();
  const timer = clock.setTimer(SYNC_WAIT_MS_MAX, () => timeout.abort());
  try {
    await informer.synced(AbortSignal.any([signal, timeout.signal]));
    return true;
  } catch (error) {
    if (signal.aborted) {
      throw error;
    }
    return false;
  } finally {
    timer.cancel();
  }
}

function quotasToReplenish(
  neighbours: readonly ResourceQuota[],
  resource: Resource,
  { kind, object, previous }: Change<ApiObject>,
  clock: Clock,
): readonly ResourceQuota[] {
  const evaluator = quotaEvaluatorOf(resource);
  const quotas = neighbours.filter(({ spec }) =>
    Object.keys(spec?.hard ?? {}).some((name) => evaluator.concerns(name)),
  );
  if (quotas.length === 0 || previous === undefined) {
    return [];
  }
  if (needsRecount(resource, previous, kind === 'deleted' ? undefined : object, clock.now())) {
    return quotas;
  }
  return quotas.filter((quota) => changesScope(quota, resource, previous, object));
}

function objectsIn(namespace: string, resource: Resource, informer: Informer<ApiObject>): readonly ApiObject[] {
  return indexed.has(`${resource.group}/${resource.resource}`)
    ? informer.byIndex(BY_NAMESPACE, namespace)
    : informer.list().filter(({ metadata }) => metadata?.namespace === namespace);
}

const SYNC_WAIT_MS_MAX = 1_000;
/** Retry delay for a quota that names a resource whose cache has not synced. */
const UNSYNCED_RETRY_MS = 3_000;
/** Caches that have an index by namespace. */
const indexed: ReadonlySet<string> = new Set(['/pods', '/services', '/resourcequotas', '/persistentvolumeclaims']);

function isCounted({ spec, status }: Stored<ResourceQuota>): boolean {
  return sameAmounts(spec?.hard, status?.hard) && Object.keys(spec?.hard ?? {}).every((name) => status?.used?.[name]);
}

function sameAmounts(left: object = {}, right: object = {}): boolean {
  return jsonEqual(left, right);
}
