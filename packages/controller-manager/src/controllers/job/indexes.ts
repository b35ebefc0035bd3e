// Upstream: pkg/controller/job/indexed_job_utils.go.
import type { Pod } from '@wherry/api';

export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index';

/** The completion index of a pod; undefined if it is missing or invalid. */
export function completionIndex(pod: Pod): number | undefined {
  const text = pod.metadata?.annotations?.[COMPLETION_INDEX];
  return text !== undefined && /^(0|[1-9]\d*)$/.test(text) ? Number(text) : undefined;
}

/**
 * Parses `1,3-5,7`. Indexes from `limit` on are dropped, because completions may have been lowered. Malformed parts are
 * skipped, as upstream.
 */
export function parseIndexes(text: string | undefined, limit: number): Set<number> {
  const indexes = new Set<number>();
  for (const part of (text ?? '').split(',')) {
    const match = /^(\d+)(?:-(\d+))?$/.exec(part);
    if (match === null) {
      continue;
    }
    const first = Number(match[1]);
    const last = Math.min(Number(match[2] ?? match[1]), limit - 1);
    for (let index = first; index <= last; index++) {
      indexes.add(index);
    }
  }
  return indexes;
}

/** Formats as `1,3-5,7`. Two consecutive indexes are separated by a comma, as upstream. */
export function formatIndexes(indexes: ReadonlySet<number>): string {
  const sorted = [...indexes].sort((left, right) => left - right);
  const parts: string[] = [];
  for (let at = 0; at < sorted.length;) {
    let end = at;
    while (sorted[end + 1] === (sorted[end] ?? 0) + 1) {
      end++;
    }
    const first = sorted[at];
    const last = sorted[end];
    if (end === at) {
      parts.push(String(first));
    } else {
      parts.push(end === at + 1 ? `${first},${last}` : `${first}-${last}`);
    }
    at = end + 1;
  }
  return parts.join(',');
}

/** The lowest `count` indexes below `completions` that are in none of the sets. */
export function firstFreeIndexes(count: number, completions: number, taken: readonly ReadonlySet<number>[]): number[] {
  const free: number[] = [];
  for (let index = 0; index < completions && free.length < count; index++) {
    if (!taken.some((set) => set.has(index))) {
      free.push(index);
    }
  }
  return free;
}
