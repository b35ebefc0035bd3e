import { fitTable } from '@wherry/kubectl';
import { controlPlaneOf, formatPassed } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { allSaved, mapSaved, readRun, readStudy, type Saved } from '../runs.ts';

interface Listed extends Pick<Saved, 'name' | 'kind'> {
  readonly experiment: string;
  /** A run's verdict, or how many runs of a study passed. */
  readonly result: string;
  readonly mode: string;
  readonly command: string;
  readonly report: string;
}

/** `wherry lab runs`. The latest is last, where it stays on the screen. */
export function listRuns(context: Context, output: 'json' | undefined): void {
  const { terminal } = context;
  const listed = mapSaved(context, allSaved(context), describe);
  if (output === 'json') {
    terminal.out(JSON.stringify(listed, undefined, 2));
  } else if (listed.length === 0) {
    terminal.err('There is no run yet: see "wherry lab list"');
  } else {
    const rows = listed.map(({ name, kind, result, mode }) => [name, kind, result, mode]);
    terminal.out(fitTable(['NAME', 'KIND', 'RESULT', 'MODE'], rows, terminal.columns, ['MODE', 'KIND']));
  }
}

function describe(saved: Saved): Listed {
  const { name, kind, page: report } = saved;
  if (kind === 'run') {
    const run = readRun(saved);
    const { experiment, command, verdict } = run;
    return { name, kind, experiment, result: verdict, mode: controlPlaneOf(run), command, report };
  }
  const { experiment, runs, isComplete, mode, command } = readStudy(saved);
  const hasBound = !runs.some(({ verdict }) => verdict === 'measured');
  const result = `${hasBound ? `passed ${formatPassed(runs)}` : 'measured'}${isComplete ? '' : ', unfinished'}`;
  return { name, kind, experiment, result, mode, command, report };
}
