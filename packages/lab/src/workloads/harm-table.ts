// The results for each workload as people read them.
import { roughly } from '@wherry/formats';
import { isBlockedEviction } from '../steps/obstacles.ts';
import { someOf } from './assumptions.ts';
import type { WorkloadResult } from './harm.ts';
import { isLasting } from './setback.ts';

/** The results of one measurement, from each run that has them. */
interface HarmColumn {
  readonly name: string;
  readonly runs: readonly (readonly WorkloadResult[])[];
}

export interface HarmTable {
  readonly title: string;
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** Each cause is listed once, with its workloads. */
  readonly causes: readonly string[];
}

/**
 * If there are several runs, the table shows each workload's worst result.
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

/** The first, unless the second is worse. */
export function worseOf(known: WorkloadResult, other: WorkloadResult): WorkloadResult {
  const differences = [
    known.fewest - other.fewest,
    known.after - other.after,
    other.withoutAnyMs - known.withoutAnyMs,
    Number(other.setback !== undefined) - Number(known.setback !== undefined),
    other.causes.length - known.causes.length,
  ];
  return (differences.find(Boolean) ?? 0) > 0 ? other : known;
}

function worstOf(results: readonly WorkloadResult[]): ReadonlyMap<string, WorkloadResult> {
  const byWorkload = Map.groupBy(results, ({ workload }) => workload);
  return new Map([...byWorkload].map(([workload, same]) => [workload, same.reduce(worseOf)]));
}

export function cellOf(result: WorkloadResult | undefined): string {
  if (result === undefined) {
    return '-';
  }
  const { workload, wanted, before, fewest, after, withoutAnyMs, causes, setback } = result;
  if (before === 0) {
    const outcome = after === 0 ? 'never ready' : `0 at first, ends with ${after}`;
    return wanted === 0 ? '-' : outcome;
  }
  const time = roughly(withoutAnyMs);
  const least = fewest === 0 && after > 0 ? `0 for ${time}` : String(fewest);
  if (setback?.kind === 'slows-drain') {
    return `${least}, holds it up`;
  }
  if (setback?.kind === 'blocks-drain' || (fewest > 0 && causes.some(isBlockedEviction))) {
    return `${least}, blocks it`;
  }
  const isOver = setback !== undefined && isLasting(setback);
  if (after === 0) {
    return isOver ? '0, not back' : `0, not back in ${time}`;
  }
  if (after >= before || workload.startsWith('DaemonSet ')) {
    return least;
  }
  return `${least}, ${isOver ? 'stays at' : 'ends with'} ${after}`;
}
