// What a study prints when it is over.
import { fitTable, wrapAfter } from '@wherry/kubectl';
import {
  basisOf,
  counted,
  fitColumns,
  isSurveyStudy,
  loadWarnings,
  resultsOf,
  rowsOf,
  type Study,
  type StudyRun,
  studyRegressions,
  studyWorkloadChanges,
  studyWorkloadTables,
  summaryTable,
} from '@wherry/lab';
import { shellWord } from '../../host/shell-quote.ts';
import { listText, workloadsText } from '../own-service/print-workloads.ts';

/** `table` puts this many spaces between its columns. */
const COLUMN_GAP = 3;
const PROBLEMS_SHOWN_MAX = 3;

/**
 * @param name the name under which it is saved
 * @param width that of the terminal. A pipe gets one table, however wide.
 */
export function studyText(study: Study, name: string, width: number | undefined): string {
  const tables = fitColumns(summaryTable(study), width ?? Number.POSITIVE_INFINITY, COLUMN_GAP).map((columns) =>
    fitTable(
      columns.map(({ heading }) => heading.toUpperCase()),
      rowsOf(columns),
      width,
    ),
  );
  const warnings = [...loadWarnings(study), ...caveats(study)];
  const prose = [...resultsOf(study), ...warnings, ...basisOf(study)].map((text) => wrapped(text, width));
  const workloads = studyWorkloadTables(study).map((each) => workloadsText(each, width));
  const changes = studyWorkloadChanges(study).map(({ title, lines }) => listText(title, lines, width));
  const parts = isSurveyStudy(study)
    ? [...changes, ...workloads, ...warnings, ...problems(study)]
    : [...prose, ...tables, ...workloads, ...problems(study)];
  return [...parts, ...regressionsText(study, width), `Plot: wherry lab report ${shellWord(name)} --open`].join('\n\n');
}

function regressionsText(study: Study, width: number | undefined): readonly string[] {
  const worse = studyRegressions(study);
  if (worse === undefined) {
    return [];
  }
  return [
    listText('✗ Worse than the first version:', worse, width) || '✓ No workload does worse than in the first version.',
  ];
}

/** A line that has a command stays whole, so that it can be copied. */
function wrapped(text: string, width: number | undefined): string {
  const lines = text.split('\n').map((line) => {
    const content = line.trimStart();
    const indent = ' '.repeat(line.length - content.length);
    return width === undefined || content.startsWith('wherry ') ? line : wrapAfter(indent, content, width);
  });
  return lines.join('\n');
}

/** The first run that failed at each step or check, whatever the numbers in its description. */
function problems({ runs }: Study): readonly string[] {
  const amiss = runs.filter(({ problem }) => problem !== undefined);
  const kindOf = ({ verdict, problem = '' }: StudyRun) =>
    `${verdict} ${problem.split(': ')[0]?.replace(/\d[\d.hms]*/g, '')}`;
  const kinds = [...Map.groupBy(amiss, kindOf).values()];
  const lines = kinds.slice(0, PROBLEMS_SHOWN_MAX).flatMap(([first, ...others]) => {
    const how = first?.verdict === 'crashed' ? 'crashed' : 'did not pass';
    const subject = `${counted(1 + others.length, 'run')} ${how}${others.length === 0 ? '' : ', such as this one'}`;
    return [`✗ ${subject}: ${first?.problem}`, `    ${first?.command}`];
  });
  if (kinds.length > PROBLEMS_SHOWN_MAX) {
    lines.push("The study's page has the problems of the other runs.");
  }
  return lines.length === 0 ? [] : [lines.join('\n')];
}

const caveats = ({ isComplete, runs }: Study): readonly string[] =>
  isComplete ? [] : [`The study was interrupted. It keeps ${counted(runs.length, 'finished run')}.`];
