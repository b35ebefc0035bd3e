// The results for each workload as people read them.
import { formatDuration } from '@wherry/formats';
import { isBlockedEviction } from '../steps/obstacles.ts';
import { someOf } from './assumptions.ts';
import type { WorkloadResult } from './harm.ts';

/** The results of one measurement, from each run that has them. */
interface HarmColumn {
  readonly name: string;
  readonly runs: readonly (readonly WorkloadResult[])[];
}

export interface HarmTable {
  readonly title: string;
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** Each cause once, with its workloads. */
  readonly causes: readonly string[];
}

/**
 * Of several runs it shows each workload's worst.
 * @returns undefined if nothing was measured
 */
export function harmTable(all: readonly HarmColumn[]): HarmTable | undefined {
  const columns = all
    .filter(({ runs }) => runs.length > 0)
    .map(({ name, runs }) => ({ heading: name.split(':')[0] ?? '', worst: worstOf(runs.flat()) }));
  const workloads = new Map(columns.flatMap(({ worst }) => [...worst]));
  if (workloads.size === 0) {
    return undefined;
  }
  const runs = Math.max(...all.map((column) => column.runs.length));
  const rows = [...workloads].map(([workload, { wanted }]) => [
    workload,
    String(wanted),
    ...columns.map(({ worst }) => cellOf(worst.get(workload))),
  ]);
  const found = columns.flatMap(({ heading, worst }) =>
    [...worst.values()].flatMap(({ workload, causes }) => causes.map((cause) => ({ heading, workload, cause }))),
  );
  const causes = [...Map.groupBy(found, ({ cause }) => cause)].map(([cause, same]) => {
    const distinct = (key: 'workload' | 'heading') => [...new Set(same.map((each) => each[key]))];
    return `${someOf(distinct('workload'))} (${distinct('heading').join(', ')}): ${cause}`;
  });
  return {
    title: `The fewest ready pods of each workload${runs > 1 ? `, in the worst of ${runs} runs` : ''}`,
    headings: ['workload', 'pods', ...columns.map(({ heading }) => heading)],
    rows,
    causes,
  };
}

function worstOf(results: readonly WorkloadResult[]): ReadonlyMap<string, WorkloadResult> {
  const isWorse = (a: WorkloadResult, b: WorkloadResult) =>
    (b.fewest - a.fewest || b.after - a.after || a.withoutAnyMs - b.withoutAnyMs || a.causes.length - b.causes.length) >
    0;
  const worst = new Map<string, WorkloadResult>();
  for (const result of results) {
    const known = worst.get(result.workload);
    worst.set(result.workload, known === undefined || isWorse(result, known) ? result : known);
  }
  return worst;
}

function cellOf(result: WorkloadResult | undefined): string {
  if (result === undefined) {
    return '-';
  }
  const { workload, wanted, before, fewest, after, withoutAnyMs, causes } = result;
  if (before === 0) {
    return wanted === 0 ? '-' : 'never ready';
  }
  if (fewest > 0 && causes.some(isBlockedEviction)) {
    return `${fewest}, blocks it`;
  }
  if (fewest === before) {
    return 'not hit';
  }
  const time = formatDuration(withoutAnyMs < 1_000 ? withoutAnyMs : 1_000 * Math.round(withoutAnyMs / 1_000));
  if (after === 0) {
    return `0, not back in ${time}`;
  }
  const isShort = after < before && !workload.startsWith('DaemonSet ');
  return `${fewest}${fewest === 0 ? ` for ${time}` : ''}${isShort ? `, ends with ${after}` : ''}`;
}
