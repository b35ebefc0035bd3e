import { describeValues } from '../experiments/parameters.ts';
import type { RunResult } from '../run/result.ts';
import { type HarmTable, harmTable } from '../workloads/harm-table.ts';
import { groupsOf } from './statistics.ts';
import type { Study } from './study.ts';

/** A study with more combinations has the others in its JSON. */
const TABLES_MAX = 10;

export interface WorkloadTable extends HarmTable {
  readonly assumptions: readonly string[];
}

/** One if the run has measured workloads, and otherwise none. */
export function runWorkloadTables({ expectations, assumptions = [] }: RunResult): readonly WorkloadTable[] {
  const table = harmTable(
    expectations.map(({ what, workloads }) => ({ name: what, runs: workloads ? [workloads] : [] })),
  );
  return table === undefined ? [] : [{ ...table, assumptions }];
}

/** One for each combination of values. An assumption is told only with the first that has it. */
export function studyWorkloadTables({ runs, varied, measurements }: Study): readonly WorkloadTable[] {
  const told = new Set<string>();
  return groupsOf(runs, varied)
    .slice(0, TABLES_MAX)
    .flatMap((group) => {
      const columns = measurements.map(({ name }, index) => ({
        name,
        runs: group.runs.map(({ workloads }) => workloads?.[index] ?? []).filter(({ length }) => length > 0),
      }));
      const table = harmTable(columns);
      const assumptions = (group.runs[0]?.assumptions ?? []).filter((line) => !told.has(line));
      for (const line of assumptions) {
        told.add(line);
      }
      const title = [table?.title, describeValues(group.values)].filter(Boolean).join(', with ');
      return table === undefined ? [] : { ...table, title, assumptions };
    });
}
