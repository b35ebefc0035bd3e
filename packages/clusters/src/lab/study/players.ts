// The two ways in which a study gets a run played: simulated in the pool, or on real processes by `wherry lab run`.

import { Failure } from '@wherry/kubectl/failure';
import { type GivenValues, isOwnService, type RunSummary, redactParameters } from '@wherry/lab';
import { changeBugs } from '@wherry/presets';
import { shellWord } from '../../host/shell-quote.ts';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { clusterWords, type RunFlags } from '../../lab-host/run-flags.ts';
import { runLabInChild } from '../child-run.ts';
import { countOf } from '../count-flag.ts';
import { answerOf } from '../own-service/answer.ts';
import { experimentFor, setFlags } from '../prepare-run.ts';
import { defaultParallel, PARALLEL_MAX, TrialPool } from '../trial-pool.ts';
import type { CheckedStudy } from './check-study.ts';

export interface Player extends Disposable {
  /** How many runs may go on at once. */
  readonly parallel: number;
  /**
   * @returns the result, with the name under which it was saved if it was
   * @throws Error if the run crashes
   */
  play(values: GivenValues, seed: number): Promise<RunSummary & { readonly run?: string }>;
}

export function simulatedPlayer(context: LabContext, { file, flags }: CheckedStudy): Player {
  const parallel = countOf('--parallel', flags.parallel, PARALLEL_MAX) ?? defaultParallel();
  const pool = new TrialPool(context, changeBugs([], flags.bug), flags.profile);
  return {
    parallel,
    async play(values, seed) {
      const experiment = experimentFor(file, flags, values);
      if (!isOwnService(experiment)) {
        return pool.summarize(experiment, seed);
      }
      return answerOf(context, experiment, true, { parallel: 1, play: (part) => pool.play(part, seed) });
    },
    [Symbol.dispose]: () => pool[Symbol.dispose](),
  };
}

/** @param onLine takes the progress of a run */
export function realPlayer(context: LabContext, checked: CheckedStudy, onLine: (line: string) => void): Player {
  const { name, flags } = checked;
  if (flags.parallel !== undefined) {
    throw new Failure('--parallel needs --simulate: runs on real processes would disturb each other');
  }
  const play: Player['play'] = async (values, seed) => {
    const lines: string[] = [];
    const take = (line: string) => {
      // A failure can have several lines, of which the first begins with the program's name.
      if (line.startsWith('wherry: ') || lines.length > 0) {
        lines.push(line.replace(/^wherry: /, '').trim());
      }
      onLine(line);
    };
    const words = [...runFlags(flags, values, seed), ...(flags.yes ? ['--yes'] : []), '--', name];
    const result = await runLabInChild(context, words, take, context.signal);
    // A run that was interrupted near its end can have a result, with checks that failed for that reason.
    context.signal.throwIfAborted();
    if (result === undefined) {
      throw new Failure(lines.join(' ') || 'its process ended without a result');
    }
    return result;
  };
  return { parallel: 1, play, [Symbol.dispose]() {} };
}

/** The command that plays one run of the study alone. */
export function runCommand({ name, flags, secretParameters }: CheckedStudy, values: GivenValues, seed: number): string {
  const shown = redactParameters(values, secretParameters);
  return ['wherry', 'lab', 'run', name, ...runFlags(flags, shown, seed)].map(shellWord).join(' ');
}

function runFlags(flags: RunFlags, values: GivenValues, seed: number): readonly string[] {
  const option = (flag: string, value: string | undefined) => (value === undefined ? [] : [flag, value]);
  return [
    ...clusterWords(flags),
    ...option('--official', flags.official),
    ...option('--official-dir', flags.officialDir),
    ...option('--profile', flags.profile === 'upstream' ? undefined : flags.profile),
    ...option('--failures', flags.failures),
    ...option('--mitigation', flags.mitigation?.join()),
    ...option('--bug', flags.bug?.join()),
    ...setFlags(values),
    ...option('--seed', String(seed)),
  ];
}
