import { describeValues } from '../experiments/parameters.ts';
import { answerOfSurvey, changesBetween, regressionsBetween, worstSurvey } from '../own-service/answer.ts';
import type { RunResult } from '../run/result.ts';
import { type HarmTable, harmTable } from '../workloads/harm-table.ts';
import type { Survey } from '../workloads/survey.ts';
import { groupsOf } from './statistics.ts';
import type { Study, StudyRun } from './study.ts';

/** A study with more combinations has the others in its JSON. */
const TABLES_MAX = 10;

export interface WorkloadTable extends HarmTable {
  /** Only `own-service` has `hazards` and `verdict`. */
  readonly hazards?: readonly string[];
  readonly verdict?: readonly string[];
  /** The values of a study that the table is about, such as `with nodes=4`. */
  readonly values?: string;
  readonly assumptions: readonly string[];
}

/** The rows that differ between two answers of `own-service`. */
export interface WorkloadChanges {
  readonly title: string;
  readonly lines: readonly string[];
}

/** Returns one table if the run has measured workloads, and otherwise none. */
export function runWorkloadTables({ expectations, assumptions = [], survey }: RunResult): readonly WorkloadTable[] {
  const columns = expectations.map(({ name, workloads }) => ({ name, runs: workloads ? [workloads] : [] }));
  const table = survey === undefined ? harmTable(columns) : surveyTable(survey);
  return table === undefined ? [] : [{ ...table, assumptions }];
}

/** Returns a table for each combination of values. An assumption is stated only with the first table that has it. */
export function studyWorkloadTables({ runs, varied, measurements }: Study): readonly WorkloadTable[] {
  const told = new Set<string>();
  return groupsOf(runs, varied)
    .slice(0, TABLES_MAX)
    .flatMap((group) => {
      const columns = measurements.map(({ name }, index) => ({
        name,
        runs: group.runs.map(({ workloads }) => workloads?.[index] ?? []).filter(({ length }) => length > 0),
      }));
      const survey = surveyOf(group.runs);
      const table = survey === undefined ? harmTable(columns) : surveyTable(survey);
      const assumptions = (group.runs[0]?.assumptions ?? []).filter((line) => !told.has(line));
      for (const line of assumptions) {
        told.add(line);
      }
      const title = [table?.title, describeValues(group.values)].filter(Boolean).join(', with ');
      return table === undefined
        ? []
        : {
            ...table,
            title,
            assumptions,
            ...(varied.length > 0 && { values: `with ${describeValues(group.values)}` }),
          };
    });
}

/** Returns the changes from the first combination of values to each other one. */
export function studyWorkloadChanges({ runs, varied }: Study): readonly WorkloadChanges[] {
  const [first, ...others] = groupsOf(runs, varied).slice(0, TABLES_MAX);
  return others.flatMap((other) =>
    workloadChanges(
      { name: describeValues(first?.values ?? {}), survey: surveyOf(first?.runs ?? []) },
      { name: describeValues(other.values), survey: surveyOf(other.runs) },
    ),
  );
}

/**
 * Lists what does worse than with the first combination of values, in a study with `bound=first`.
 * @returns undefined if the study has no such bound, or nothing to compare with the first
 */
export function studyRegressions({ runs, varied }: Pick<Study, 'runs' | 'varied'>): readonly string[] | undefined {
  const [first, ...others] = groupsOf(runs, varied);
  if (others.length === 0 || !runs.some(({ survey }) => survey?.isRelative)) {
    return undefined;
  }
  const before = surveyOf(first?.runs ?? []);
  return others.flatMap(({ values, runs: own }) => {
    const after = surveyOf(own);
    const lines = before === undefined || after === undefined ? [] : regressionsBetween(before, after);
    return lines.map((line) => `With ${describeValues(values)}, ${line}`);
  });
}

/** Returns no changes unless both sides have a survey. */
export function workloadChanges(
  ...[before, after]: readonly { readonly name: string; readonly survey: Survey | undefined }[]
): readonly WorkloadChanges[] {
  if (before?.survey === undefined || after?.survey === undefined) {
    return [];
  }
  return [
    { title: `What changes from ${before.name} to ${after.name}`, lines: changesBetween(before.survey, after.survey) },
  ];
}

/** Whether the study's answer is that of `own-service`. A search has an answer of its own. */
export const isSurveyStudy = ({ runs, sought }: Study): boolean => sought === undefined && surveyOf(runs) !== undefined;

function surveyOf(runs: readonly StudyRun[]): Survey | undefined {
  const [first, ...others] = runs.flatMap(({ survey }) => survey ?? []);
  return first && worstSurvey(first, ...others);
}

const surveyTable = (survey: Survey): Omit<WorkloadTable, 'assumptions'> => ({ ...answerOfSurvey(survey), causes: [] });
