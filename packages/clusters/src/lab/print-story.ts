// What `wherry lab run` prints for a reader at a terminal. print-result.ts has the list of all checks.
import { wrapAfter } from '@wherry/kubectl';
import {
  answerOf,
  answerParagraphs,
  counted,
  describeObstacles,
  differenceLines,
  type Experiment,
  figureOf,
  isAsExpected,
  isMeasurement,
  isWorthTelling,
  partLines,
  type RunResult,
  roughly,
  runWorkloadTables,
  sentenceOf,
  tellStory,
} from '@wherry/lab';
import { bugs, mitigations } from '@wherry/presets';
import { shellWord } from '../host/shell-quote.ts';
import { workloadsText } from './own-service/print-workloads.ts';
import { expectationLine, invariantLines, stepLine, UNLIKE_KUBERNETES } from './print-result.ts';

/** Longer lines are hard to read. */
const WIDTH_MAX = 110;

export interface StoryOptions {
  readonly columns: number;
  /** The name or file as given on the command line. */
  readonly name: string;
  /** The name under which the run was saved. */
  readonly run: string;
  readonly next: Pick<Experiment, 'name' | 'title'> | undefined;
}

export function storyText(result: RunResult, options: StoryOptions): string {
  const width = Math.min(options.columns, WIDTH_MAX);
  const story = tellStory(result);
  const parts = [
    ...answerParagraphs(answerOf(result, story)).map((lines) => lines.map((line) => wrapAnswerLine(line, width))),
    happenings(story, width),
    whereTimeWent(result, width),
    teaching(result, width),
    failedMeasurements(result),
    runWorkloadTables(result).map((table) => workloadsText(table, width)),
    vainWaits(result, width),
    checks(result, width),
    suggestions(result, options, width),
  ];
  return parts
    .map((lines) => lines.join('\n'))
    .filter((part) => part !== '')
    .join('\n\n');
}

/** A figure continues behind its mark. */
function wrapAnswerLine(line: string, width: number): string {
  const [mark = ''] = /^ +\S /.exec(line) ?? [];
  return wrapAfter(mark, line.slice(mark.length), width);
}

function happenings({ setup, episodes, untold }: ReturnType<typeof tellStory>, width: number): readonly string[] {
  const [first] = episodes;
  if (first === undefined) {
    return [];
  }

  const line = (when: string, text: string) => wrapAfter(`${when.padStart(9)}  `, text, width);
  const told = episodes.map(({ statements }) =>
    statements
      .map((each) => line(each.isOverall ? 'overall' : roughly(each.atMs - first.fromMs), sentenceOf(each)))
      .join('\n'),
  );
  return [
    'What happened',
    ...(setup === '' ? [] : [line('before', setup)]),
    told.join('\n\n'),
    ...(untold === 0 ? [] : [line('later', `The report has ${counted(untold, 'more fault')}.`)]),
  ];
}

function whereTimeWent({ expectations }: RunResult, width: number): readonly string[] {
  const times = expectations.flatMap((each) => {
    const { name, parts = [] } = each;
    if (parts.every(({ reason }) => reason === undefined)) {
      return [];
    }
    return [wrapAfter('  ', `${name}: ${figureOf(each).text}`, width), ...partLines(parts, width)];
  });
  const doubts = differenceLines(expectations).map((line) => wrapAfter('  ', `${UNLIKE_KUBERNETES} ${line}`, width));
  return times.length + doubts.length === 0 ? [] : ['Where the time went', ...times, ...doubts];
}

function teaching({ description, held }: RunResult, width: number): readonly string[] {
  if (description === '') {
    return [];
  }
  const paragraphs = description.split(/\n\s*\n/).map((text) => wrapAfter('  ', text.replaceAll('\n', ' '), width));
  return [held ? 'What it teaches' : 'What the experiment expects', paragraphs.join('\n\n')];
}

/** The answer has the values. A measurement that has none for a mistake of its own, such as a misspelt metric, says so. */
function failedMeasurements({ expectations }: RunResult): readonly string[] {
  const failed = expectations.filter(
    (each) => isMeasurement(each) && isWorthTelling(each) && each.problem !== undefined,
  );
  return failed.map(expectationLine);
}

/** The optional steps that gave up, unless the table of workloads has their reasons. */
function vainWaits({ steps, expectations }: RunResult, width: number): readonly string[] {
  const told = expectations.flatMap(({ workloads = [] }) => workloads.flatMap(({ causes }) => causes));
  const lines = steps.flatMap(({ what, ignoredProblem, obstacles = [] }) => {
    const untold = ignoredProblem === undefined ? [] : obstacles.filter(({ why }) => !told.includes(why));
    const reasons = describeObstacles(untold).split('\n');
    return untold.length === 0
      ? []
      : [wrapAfter('  ', what, width), ...reasons.map((line) => wrapAfter('    • ', line, width))];
  });
  return lines.length === 0 ? [] : ['Where the lab gave up waiting', ...lines];
}

/** Returns the lines that show each failed check in full, and the verdict. */
function checks(result: RunResult, width: number): readonly string[] {
  const { steps, expectations, invariants, verdict, simulated, seed } = result;
  const failures = [
    ...steps.filter(({ problem }) => problem !== undefined).map((step) => stepLine(step).trim()),
    ...expectations.filter(({ held }) => !held).map(expectationLine),
    ...invariants.filter((each) => !isAsExpected(each) || each.isViolationExpected).flatMap(invariantLines),
  ];

  const outcome = verdict === 'inconclusive' ? 'is inconclusive, because the host was overloaded' : verdict;
  const how = simulated ? `simulated, seed ${seed}` : `seed ${seed}`;
  const line = `The run ${outcome} (${how}).`;
  return [...failures, wrapAfter(result.held ? '✓ ' : '✗ ', line, width)];
}

function suggestions(result: RunResult, { name, run, next }: StoryOptions, width: number): readonly string[] {
  const labRun = (experiment: string) => `wherry lab run ${experiment}${result.simulated ? ' --simulate' : ''}`;
  const entry = (why: string, command: string) => `${wrapAfter('  ', `${why}:`, width)}\n    ${command}`;
  const entries = [entry('See this run on a timeline', `wherry lab report ${shellWord(run)} --open`)];

  const mitigation = mitigations.find((each) => each.experiment === name && !result.mitigations?.includes(each.name));
  const bug = bugs.find((each) => each.experiment === name && !result.bugs?.includes(each.name));
  if (mitigation !== undefined) {
    entries.push(entry('See what a mitigation changes', `${labRun(name)} --mitigation ${mitigation.name}`));
  } else if (bug !== undefined) {
    entries.push(entry('See it go wrong with a bug', `${labRun(name)} --bug ${bug.name}`));
  }

  if (next !== undefined) {
    entries.push(entry(next.title, labRun(next.name)));
  }
  return ['What to try next', ...entries];
}
