// Upstream: pkg/registry/core/pod/storage/eviction.go.

import {
  badRequest,
  conflict,
  type Eviction,
  isBeingDeleted,
  isConflict,
  isPodReady,
  isPodTerminal,
  labelSelectorMatches,
  notFound,
  type Pod,
  type PodDisruptionBudget,
  resources,
  StatusError,
  setCondition,
} from '@wherry/api';
import { declareWait, jitter, logWaitFromNow } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { success, valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { builtInKind, readObject } from '../../resources/decode.ts';
import type { Updated } from '../../resources/object-store.ts';
import type { StoredKind } from '../../resources/served-kind.ts';
import { requestAttributes, type StoredContext } from '../context.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { removeObject } from '../verbs/delete.ts';
import { type Deletion, deletionOf } from '../verbs/delete-options.ts';
import { decremented, mayEvictUnready, violation } from './disruption-budget.ts';

/** Limit on retries for a pod or a budget that keeps changing. */
const ATTEMPTS_MAX = 20;

const CONFLICT_RETRY = declareWait({
  id: 'eviction-conflict',
  kind: 'delay',
  reason: 'an eviction waited after another write to its budget',
  ms: 500,
  promptMs: 10,
  upstream: {
    source: 'pkg/registry/core/pod/storage/eviction.go, EvictionsRetry',
    length: '0.5 to 0.55 s, for 20 attempts',
  },
  standing: { kind: 'short' },
});
const CONFLICT_RETRY_JITTER = 0.1;

/** Whether the eviction is allowed outright, or only while the pod stays pending or unready. */
type Permission = 'allowed' | 'while pending' | 'while unready';

const DISRUPTED = {
  type: 'DisruptionTarget',
  status: 'True',
  reason: 'EvictionByEvictionAPI',
  message: 'Eviction API: evicting',
} as const;

/** POST of `pods/<name>/eviction`: a delete that respects PodDisruptionBudgets. */
export async function evict(context: StoredContext, budgets: StoredKind): Promise<ApiResponse> {
  const options = parseWriteOptions(context.query, 'CreateOptions');
  const expected = { ...builtInKind('policy', 'v1', 'Eviction'), formerVersion: 'policy/v1beta1' };
  const body = await readObject(context.request, expected, options.fieldValidation);
  const { registry, storedKind, info } = context;
  if (body.object.metadata?.name !== info.name) {
    throw badRequest('name in URL does not match name in Eviction object');
  }
  const entry = await registry.objects.current(storedKind, info.namespace, info.name);
  const posted = inNamespace(body.object, info.namespace);
  const attributes = { ...requestAttributes(context, options.dryRun), storedKind, old: entry?.object() };
  const eviction = (await registry.admission.admitPosted(attributes, posted)) as Eviction;
  const deletion = deletionOf(eviction.deleteOptions ?? {}, options.dryRun);
  const result = await deleteWithinBudget(context, budgets, entry, deletion);
  const revision = (result.kind === 'removed' ? result.revision : undefined) ?? result.entry.revision;
  return {
    ...valueResponse(201, { ...success(), code: 201 }, context.representation),
    written: { name: info.name, revision },
  };
}

/**
 * A pod that bypasses its budget because it is pending or unready is deleted only at the revision that was checked,
 * since it may have become ready meanwhile.
 */
async function deleteWithinBudget(
  context: StoredContext,
  budgets: StoredKind,
  first: Entry | undefined,
  deletion: Deletion,
): Promise<Updated> {
  const { registry, storedKind, info } = context;
  let entry = first;
  for (let attempt = 1; ; attempt += 1) {
    const permission =
      entry === undefined ? 'allowed' : await checkBudget(context, budgets, entry.object() as Pod, deletion.dryRun);
    const checkedRevision = permission === 'allowed' ? undefined : entry?.revision;
    try {
      const marked = await markDisrupted(context, deletion, checkedRevision);
      const isConditional = checkedRevision !== undefined || deletion.resourceVersion !== undefined;
      const conditional =
        isConditional && marked !== undefined ? { ...deletion, resourceVersion: String(marked) } : deletion;
      return await removeObject(context, info.namespace, info.name, conditional);
    } catch (error) {
      const hasChanged = checkedRevision !== undefined && deletion.resourceVersion === undefined && isConflict(error);
      if (!hasChanged || attempt === ATTEMPTS_MAX) {
        throw error;
      }
      if (permission === 'while unready') {
        throw violation('The pod has changed since the disruption budget was asked.', 10);
      }
    }
    entry = await registry.objects.current(storedKind, info.namespace, info.name);
  }
}

/**
 * Adds the DisruptionTarget condition, so that Jobs need not count the eviction as a failure. A pod that does not match
 * the preconditions is left alone.
 * @returns the pod's revision afterwards; undefined if it was left alone for that reason
 * @throws StatusError Conflict if the pod is no longer at `checkedRevision`
 */
async function markDisrupted(
  context: StoredContext,
  { uid, resourceVersion, dryRun }: Deletion,
  checkedRevision: number | undefined,
): Promise<number | undefined> {
  const { registry, storedKind, info } = context;
  const now = rfc3339(registry.clock.now());
  let matchesPreconditions = false;
  const { entry } = await registry.objects.update(storedKind, info.namespace, info.name, { dryRun }, (current) => {
    if (checkedRevision !== undefined && checkedRevision !== current.revision) {
      throw conflict(storedKind, info.name, 'the pod has changed since its eviction was allowed');
    }
    const pod = current.object() as Pod;
    const matchesUid = uid === undefined || uid === pod.metadata?.uid;
    const matchesRevision = resourceVersion === undefined || resourceVersion === String(current.revision);
    matchesPreconditions = matchesUid && matchesRevision;
    if (!matchesPreconditions) {
      return { kind: 'keep' };
    }
    const conditions = setCondition(pod.status?.conditions, { ...DISRUPTED, lastTransitionTime: now });
    return { kind: 'write', object: { ...pod, status: { ...pod.status, conditions } } };
  });
  return matchesPreconditions ? entry.revision : undefined;
}

/** Finished, terminating and pending pods do not count against a budget. */
async function checkBudget(
  context: StoredContext,
  budgets: StoredKind,
  pod: Pod,
  dryRun: boolean,
): Promise<Permission> {
  if (isPodTerminal(pod) || isBeingDeleted(pod)) {
    return 'allowed';
  }
  if (pod.status?.phase === 'Pending') {
    return 'while pending';
  }
  const { registry, info } = context;
  budgets.cache.unreadable.check(info.namespace);
  const all = [...registry.reader.all(resources.poddisruptionbudgets, info.namespace)];
  const matching = all.filter(({ spec }) => labelSelectorMatches(spec?.selector, pod.metadata?.labels));
  const [budget] = matching;
  if (budget === undefined) {
    return 'allowed';
  }
  if (matching.length > 1) {
    const message = 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';
    throw new StatusError({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 });
  }
  if (!isPodReady(pod) && mayEvictUnready(budget)) {
    return 'while unready';
  }
  await takeDisruption(context, budgets, budget.metadata.name, dryRun);
  return 'allowed';
}

/** If several evictions have read the same version of a budget, one takes a disruption, and the others retry later. */
async function takeDisruption(
  context: StoredContext,
  budgets: StoredKind,
  name: string,
  dryRun: boolean,
): Promise<void> {
  const { registry, info, signal } = context;
  const { objects, clock, random, logger } = registry;
  for (let attempt = 1; ; attempt += 1) {
    const read = await objects.current(budgets, info.namespace, name, signal);
    if (read === undefined) {
      throw notFound(budgets, name);
    }
    const object = decremented(read.object() as PodDisruptionBudget, info.name, rfc3339(clock.now()));
    try {
      await objects.update(budgets, info.namespace, name, { dryRun, newest: read }, (current) => {
        if (current.revision !== read.revision) {
          throw conflict(budgets, name);
        }
        return { kind: 'write', object };
      });
      return;
    } catch (error) {
      if (!isConflict(error) || attempt === ATTEMPTS_MAX) {
        throw error;
      }
    }
    const ms = jitter(random, registry.lengthOf(CONFLICT_RETRY), CONFLICT_RETRY_JITTER);
    logWaitFromNow(logger, { ...CONFLICT_RETRY, ms, key: `${info.namespace}/${info.name}` });
    await clock.sleep(ms, signal);
  }
}
