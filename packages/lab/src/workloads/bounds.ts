// What the parameter `bound` of `own-service` allows, and what breaks it.
import { formatDuration, parseDuration } from '@wherry/formats';
import type { WorkloadResult } from './harm.ts';

/** The longest that a workload may be without a pod. */
export interface Bounds {
  /** The bound for every workload that has none of its own. It is absent if those workloads are not judged. */
  readonly boundMs?: number;
  /** Each key is a workload's name or its `namespace/name`. Null exempts the workload. */
  readonly ownBoundsMs?: Readonly<Record<string, number | null>>;
  /** No version may do worse than the first. Only a study can judge this. */
  readonly isRelative?: true;
}

/** @param text such as `30s`, `30s web:10s cache:none`, `first` or `none` */
export function parseBounds(text: string): Bounds | undefined {
  if (text === 'first') {
    return { isRelative: true };
  }
  const bounds = new Map<string, number | null>();
  for (const word of text.trim().split(/\s+/)) {
    const [, name = '', time = ''] = /^(?:([a-z\d][a-z\d./-]*):)?(.*)$/.exec(word) ?? [];
    const ms = time === 'none' ? null : parseDuration(time);
    if (ms === undefined || (ms ?? 0) < 0 || bounds.has(name)) {
      return undefined;
    }
    bounds.set(name, ms);
  }
  const boundMs = bounds.get('') ?? undefined;
  bounds.delete('');
  return {
    ...(boundMs !== undefined && { boundMs }),
    ...(bounds.size > 0 && { ownBoundsMs: Object.fromEntries(bounds) }),
  };
}

export const hasBound = ({ boundMs, ownBoundsMs }: Bounds): boolean =>
  boundMs !== undefined || ownBoundsMs !== undefined;

/** @param workload such as `Deployment shop/web` */
export const isCalled = (workload: string, name: string): boolean =>
  workload.endsWith(name.includes('/') ? ` ${name}` : `/${name}`);

function boundOf({ boundMs, ownBoundsMs = {} }: Bounds, workload: string): number | undefined {
  const own = Object.entries(ownBoundsMs).findLast(([name]) => isCalled(workload, name));
  return own === undefined ? boundMs : (own[1] ?? undefined);
}

export function describeBounds({ boundMs, ownBoundsMs = {} }: Bounds): string {
  const own = Object.entries(ownBoundsMs).map(
    ([name, ms]) => `${ms === null ? 'any time' : formatDuration(ms)} for ${name}`,
  );
  return [...(boundMs === undefined ? [] : [formatDuration(boundMs)]), ...own].join(', ');
}

export const isDaemonSet = ({ workload }: Pick<WorkloadResult, 'workload'>): boolean =>
  workload.startsWith('DaemonSet ');

/** Whether the workload ends with fewer pods than it had. A DaemonSet needs none on a dead node. */
export const isShort = (result: WorkloadResult): boolean =>
  result.after < result.before && (result.after === 0 || !isDaemonSet(result));

export const holdsDrain = ({ setback }: WorkloadResult): boolean =>
  setback?.kind === 'blocks-drain' || setback?.kind === 'slows-drain';

/** @returns how the workload breaks its bound, as the predicate of a sentence; undefined if it does not, or has none */
export function breachOf(result: WorkloadResult, bounds: Bounds): string | undefined {
  const { workload, wanted, before, after, withoutAnyMs } = result;
  const boundMs = boundOf(bounds, workload);
  if (boundMs === undefined || wanted === 0) {
    return undefined;
  }
  if (after === 0 || withoutAnyMs > boundMs) {
    return `has no pod ${after === 0 ? 'to the end' : `for ${formatDuration(withoutAnyMs)}`}`;
  }
  if (holdsDrain(result)) {
    return 'keeps its node from being drained';
  }
  return isShort(result) ? `gets back only ${after} of its ${before} pods` : undefined;
}
