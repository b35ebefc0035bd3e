// Upstream: pkg/api/job/warnings.go.
import type { ApiObject, JobSpec } from '@wherry/api';
import { workloadWarnings } from '../core/pod/warnings.ts';

const TRACKED_COMPLETIONS_MAX = 100_000;
const TRACKED_PARALLELISM_MAX = 10_000;

/** Returns the warnings for a Job or a CronJob, whose JobSpec is at `path`. */
export function jobWarnings(
  next: ApiObject,
  old: ApiObject | undefined,
  spec: JobSpec | undefined,
  path: string,
): readonly string[] {
  const forTemplate = workloadWarnings(next, old, spec?.template, `${path}.template`);
  const { completionMode, completions = 0, parallelism = 0 } = spec ?? {};
  const isLarge = completions > TRACKED_COMPLETIONS_MAX && parallelism > TRACKED_PARALLELISM_MAX;
  const isChanged = old === undefined || next.metadata?.generation !== old.metadata?.generation;
  if (completionMode !== 'Indexed' || !isLarge || !isChanged) {
    return forTemplate;
  }
  const detail =
    'In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail';
  return [`${path}: ${detail}`, ...forTemplate];
}
