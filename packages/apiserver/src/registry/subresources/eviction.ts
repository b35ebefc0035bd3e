import {
  badRequest,
  conflict,
  type Eviction,
  facts,
  forbidden,
  getCondition,
  internalError,
  isConflict,
  isPodTerminal,
  labelSelectorMatches,
  type Pod,
  type PodDisruptionBudget,
  resources,
  type StatusError,
  tooManyRequests,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { success, valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { readObject } from '../../resources/decode.ts';
import type { Updated } from '../../resources/object-store.ts';
import type { StoredKind } from '../../resources/served-kind.ts';
import type { StoredRequest } from '../context.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { type Deletion, removeObject } from '../verbs/delete.ts';

/** Evictions a budget may have let through that its controller has not seen yet. */
const DISRUPTED_PODS_MAX = 2_000;

/** A pod that changes all the time cannot be judged. */
const ATTEMPTS_MAX = 20;

/** Whether a pod may end, and how long that holds. */
type Leave = 'given' | 'while pending' | 'while unready';

const DISRUPTED = {
  type: 'DisruptionTarget',
  status: 'True',
  reason: 'EvictionByEvictionAPI',
  message: 'Eviction API: evicting',
} as const;

/** POST of `pods/<name>/eviction`: a delete that PodDisruptionBudgets may refuse. */
export async function evict(from: StoredRequest, budgets: StoredKind): Promise<ApiResponse> {
  const options = parseWriteOptions(from.query, 'CreateOptions');
  const node = facts.ofKind('policy', 'v1', 'Eviction');
  if (node === undefined) {
    throw new Error('No facts about Eviction');
  }
  const expected = { group: 'policy', version: 'v1', kind: 'Eviction', node, formerVersion: 'policy/v1beta1' };
  const body = await readObject(from.request, expected, options.fieldValidation);
  const { registry, stored, info } = from;
  if (body.object.metadata?.name !== info.name) {
    throw badRequest('name in URL does not match name in Eviction object');
  }
  const entry = await registry.store.current(stored, info.namespace, info.name);
  const posted = inNamespace(body.object, info.namespace);
  const asked = {
    operation: 'CREATE',
    stored,
    subresource: 'eviction',
    namespace: info.namespace,
    name: info.name,
    object: posted,
    old: entry?.object(),
    user: from.user,
    dryRun: options.dryRun,
    warnings: from.warnings,
    from,
  } as const;
  const eviction = (await registry.admission.admitPosted(asked, posted)) as Eviction;
  const deletion: Deletion = {
    gracePeriodSeconds: eviction.deleteOptions?.gracePeriodSeconds,
    propagation: undefined,
    uid: eviction.deleteOptions?.preconditions?.uid,
    resourceVersion: eviction.deleteOptions?.preconditions?.resourceVersion,
    dryRun: options.dryRun || (eviction.deleteOptions?.dryRun ?? []).length > 0,
  };
  const ended = await endWithinBudget(from, budgets, entry, deletion);
  const revision = (ended.kind === 'removed' ? ended.revision : undefined) ?? ended.entry.revision;
  return { ...valueResponse(201, { ...success(), code: 201 }, from.how), written: { name: info.name, revision } };
}

/**
 * A pod that is not ready ends without a budget's leave only if it is still as it was when that was decided: in the
 * meantime it may have become ready, and count.
 */
async function endWithinBudget(
  from: StoredRequest,
  budgets: StoredKind,
  first: Entry | undefined,
  deletion: Deletion,
): Promise<Updated> {
  const { registry, stored, info } = from;
  let entry = first;
  for (let attempt = 1; ; attempt += 1) {
    const leave = entry === undefined ? 'given' : await askLeave(from, budgets, entry.object() as Pod, deletion.dryRun);
    const judged = leave === 'given' ? undefined : entry?.revision;
    try {
      const marked = await markDisrupted(from, deletion, judged);
      const asJudged = judged === undefined ? deletion : { ...deletion, resourceVersion: String(marked) };
      return await removeObject(from, info.namespace, info.name, asJudged);
    } catch (error) {
      const isOvertaken = judged !== undefined && deletion.resourceVersion === undefined && isConflict(error);
      if (!isOvertaken || attempt === ATTEMPTS_MAX) throw error;
      if (leave === 'while unready') throw violation('The pod has changed since the disruption budget was asked.', 10);
    }
    entry = await registry.store.current(stored, info.namespace, info.name);
  }
}

/**
 * Says why the pod ends: Jobs need not count it as a failure of its own. A pod that is not the one meant is left alone.
 *
 * @returns the revision of the pod then
 * @throws StatusError Conflict if it has changed since `judged`
 */
async function markDisrupted(
  from: StoredRequest,
  { uid, resourceVersion, dryRun }: Deletion,
  judged: number | undefined,
): Promise<number> {
  const { registry, stored, info } = from;
  const now = rfc3339(registry.clock.now());
  const { entry } = await registry.store.update(stored, info.namespace, info.name, { dryRun }, (current) => {
    if (judged !== undefined && judged !== current.revision) {
      throw conflict(stored, info.name, 'the pod has changed since its eviction was allowed');
    }
    const pod = current.object() as Pod;
    const isMeant = (uid ?? pod.metadata?.uid) === pod.metadata?.uid && resourceVersion === undefined;
    const conditions = pod.status?.conditions ?? [];
    const known = getCondition(conditions, DISRUPTED.type);
    if (!isMeant || (known?.status === DISRUPTED.status && known.reason === DISRUPTED.reason)) return { kind: 'keep' };
    const others = conditions.filter(({ type }) => type !== DISRUPTED.type);
    const status = { ...pod.status, conditions: [...others, { ...DISRUPTED, lastTransitionTime: now }] };
    return { kind: 'write', object: { ...pod, status } };
  });
  return entry.revision;
}

/** Pods that serve nobody any more, or not yet, count for no budget. */
async function askLeave(from: StoredRequest, budgets: StoredKind, pod: Pod, dryRun: boolean): Promise<Leave> {
  if (isPodTerminal(pod) || pod.metadata?.deletionTimestamp !== undefined) return 'given';
  return pod.status?.phase === 'Pending' ? 'while pending' : spendBudget(from, budgets, pod, dryRun);
}

async function spendBudget(from: StoredRequest, budgets: StoredKind, pod: Pod, dryRun: boolean): Promise<Leave> {
  const { registry, info } = from;
  const matching: PodDisruptionBudget[] = [];
  for (const budget of registry.reader.all(resources.poddisruptionbudgets, info.namespace)) {
    if (labelSelectorMatches(budget.spec?.selector, pod.metadata?.labels)) {
      matching.push(budget);
    }
  }
  const budget = matching[0];
  if (budget === undefined) {
    return 'given';
  }
  if (matching.length > 1) {
    throw internalError(
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    );
  }
  const ready = pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;
  if (!ready && mayEvictUnready(budget)) {
    return 'while unready';
  }
  const name = budget.metadata?.name ?? '';
  try {
    await registry.store.update(budgets, info.namespace, name, { dryRun }, (current) => ({
      kind: 'write',
      object: spent(current.object() as PodDisruptionBudget, info.name, rfc3339(registry.clock.now())),
    }));
  } catch (error) {
    throw isConflict(error) ? tooManyRequests('Too many concurrent evictions of pods of one budget', 1) : error;
  }
  return 'given';
}

function mayEvictUnready(budget: PodDisruptionBudget): boolean {
  return (
    budget.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow' ||
    (budget.status !== undefined &&
      budget.status.currentHealthy >= budget.status.desiredHealthy &&
      budget.status.desiredHealthy > 0)
  );
}

function violation(message: string, retryAfterSeconds = 0): StatusError {
  return tooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", retryAfterSeconds, [
    { reason: 'DisruptionBudget', message },
  ]);
}

/** The budget with one disruption less. @throws StatusError TooManyRequests when there is none left */
function spent(budget: PodDisruptionBudget, podName: string, now: string): PodDisruptionBudget {
  const name = budget.metadata?.name ?? '';
  const { status } = budget;
  if (status === undefined || (status.observedGeneration ?? 0) < (budget.metadata?.generation ?? 0)) {
    throw violation(`The disruption budget ${name} is still being processed by the server.`, 10);
  }
  if (status.disruptionsAllowed <= 0) {
    throw violation(
      `The disruption budget ${name} needs ${status.desiredHealthy} healthy pods and has ${status.currentHealthy} currently`,
    );
  }
  if (Object.keys(status.disruptedPods ?? {}).length >= DISRUPTED_PODS_MAX) {
    const detail = 'DisruptedPods map too big - too many evictions not confirmed by PDB controller';
    throw forbidden({ group: 'policy', resource: 'poddisruptionbudget' }, name, detail);
  }
  return {
    ...budget,
    status: {
      ...status,
      disruptionsAllowed: status.disruptionsAllowed - 1,
      disruptedPods: { ...status.disruptedPods, [podName]: now },
    },
  };
}
