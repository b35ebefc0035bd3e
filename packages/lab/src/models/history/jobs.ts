// What a Job's spec, its status and its pods say together.
import {
  isBeingDeleted,
  isConditionTrue,
  isPodTerminal,
  type Job,
  type Pod,
  type PodFailurePolicyRule,
} from '@wherry/api';
import { hasFinished } from './objects.ts';

export const TRACKING = 'batch.kubernetes.io/job-tracking';

export const isTracked = ({ metadata }: Pod): boolean => metadata?.finalizers?.includes(TRACKING) === true;
export const hasSucceeded = ({ status }: Pod): boolean => status?.phase === 'Succeeded';
export const isIndexed = ({ spec }: Job): boolean => spec?.completionMode === 'Indexed';

/** NaN, which equals no index, for a pod without one. */
export const indexOf = ({ metadata }: Pod): number =>
  Number(metadata?.annotations?.['batch.kubernetes.io/job-completion-index']);
/** How often a pod's index had failed before it. */
export const earlierFailuresOf = ({ metadata }: Pod): number =>
  Number(metadata?.annotations?.['batch.kubernetes.io/job-index-failure-count'] ?? 0);

/** Whether a Job's outcome is fixed, although its pods may still be terminating. */
export const isDecided = (job: Job): boolean =>
  hasFinished(job) ||
  ['SuccessCriteriaMet', 'FailureTarget'].some((type) => isConditionTrue(job.status?.conditions, type));

/** @param text such as `1,3-5` */
export function indexesIn(text = ''): readonly number[] {
  return [...text.matchAll(/(\d+)(?:-(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, offset) => Number(first) + offset),
  );
}

const containersOf = ({ status }: Pod) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

function matches({ onExitCodes, onPodConditions = [] }: PodFailurePolicyRule, pod: Pod): boolean {
  if (onExitCodes === undefined) {
    return onPodConditions.some(({ type, status }) =>
      pod.status?.conditions?.some((each) => each.type === type && each.status === status),
    );
  }
  const { containerName, operator, values } = onExitCodes;
  const codes = containersOf(pod)
    .filter(({ name }) => name === (containerName ?? name))
    .flatMap(({ state }) => state?.terminated?.exitCode || []);
  return codes.some((code) => (operator === 'In' ? values.includes(code) : !values.includes(code)));
}

/** What a Job's podFailurePolicy makes of a pod. Undefined if the pod has not failed. */
export function failureAction({ spec }: Job, pod: Pod): string | undefined {
  const isGivenUp = isBeingDeleted(pod) && !hasSucceeded(pod) && spec?.podReplacementPolicy !== 'Failed';
  if (pod.status?.phase !== 'Failed' && !isGivenUp) {
    return undefined;
  }
  return spec?.podFailurePolicy?.rules.find((rule) => matches(rule, pod))?.action ?? 'Count';
}

export const countsAsFailure = (job: Job, pod: Pod): boolean => (failureAction(job, pod) ?? 'Ignore') !== 'Ignore';

export interface Tally {
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: ReadonlySet<number>;
  readonly failedIndexes: ReadonlySet<number>;
}

/** What a Job's status has recorded, together with those of its pods that it has yet to record. */
export function tally(job: Job, pods: readonly Pod[]): Tally {
  const { spec, status } = job;
  const { completions = 0, backoffLimitPerIndex = Number.POSITIVE_INFINITY } = spec ?? {};
  const tracked = pods.filter((pod) => isTracked(pod) && (!isIndexed(job) || indexOf(pod) < completions));
  const successes = tracked.filter(hasSucceeded);
  const failures = tracked.filter((pod) => countsAsFailure(job, pod));
  const lastFailures = failures.filter(
    (pod) => failureAction(job, pod) === 'FailIndex' || earlierFailuresOf(pod) >= backoffLimitPerIndex,
  );

  const count = (field: 'succeeded' | 'failed', ended: readonly Pod[]) => {
    const uids = [...(status?.uncountedTerminatedPods?.[field] ?? []), ...ended.map(({ metadata }) => metadata?.uid)];
    return (status?.[field] ?? 0) + new Set(uids).size;
  };
  const indexes = (recorded: string | undefined, ended: readonly Pod[]) =>
    new Set([...indexesIn(recorded), ...ended.map(indexOf)].filter((index) => index < completions));
  const succeededIndexes = indexes(status?.completedIndexes, successes);
  return {
    succeeded: isIndexed(job) ? succeededIndexes.size : count('succeeded', successes),
    failed: count('failed', failures),
    succeededIndexes,
    failedIndexes: indexes(status?.failedIndexes, lastFailures),
  };
}

/** The reasons for which a Job must end at once, as its conditions name them. Its deadline is not among them. */
export function reasonsToEnd(job: Job, pods: readonly Pod[]): readonly string[] {
  const { completions = 0, backoffLimit = 6, maxFailedIndexes = completions, successPolicy, template } = job.spec ?? {};
  const { succeeded, failed, succeededIndexes, failedIndexes } = tally(job, pods);
  const restarting = template?.spec?.restartPolicy === 'OnFailure' ? pods.filter((pod) => !isPodTerminal(pod)) : [];
  const restarts = restarting.flatMap(containersOf).reduce((sum, { restartCount }) => sum + restartCount, 0);
  const holds = {
    BackoffLimitExceeded: failed > backoffLimit || restarts >= Math.max(1, backoffLimit),
    PodFailurePolicy: pods.some((pod) => failureAction(job, pod) === 'FailJob'),
    MaxFailedIndexesExceeded: failedIndexes.size > maxFailedIndexes,
    FailedIndexes: failedIndexes.size > 0 && failedIndexes.size + succeeded >= completions,
    SuccessPolicy: successPolicy?.rules.some((rule) => {
      const asked = rule.succeededIndexes === undefined ? [...succeededIndexes] : indexesIn(rule.succeededIndexes);
      return asked.filter((index) => succeededIndexes.has(index)).length >= (rule.succeededCount ?? asked.length);
    }),
  };
  return Object.entries(holds).flatMap(([reason, isTrue]) => (isTrue ? reason : []));
}

export function isPastDeadline({ spec, status }: Job, nowMs: number): boolean {
  return !spec?.suspend && Date.parse(status?.startTime ?? '') + 1000 * Number(spec?.activeDeadlineSeconds) <= nowMs;
}

/** After a failed pod a Job waits for 10 s, and twice as long after each further one, up to ten minutes. */
export const backoffMs = (failures: number): number =>
  failures === 0 ? 0 : Math.min(600_000, 10_000 * 2 ** (failures - 1));
