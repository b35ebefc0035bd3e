import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { formatDuration, parseDuration } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { type Experiment, explore, shrink, type Trial } from '@wherry/lab';
import { changeBugs } from '@wherry/presets';
import { shellWord } from '../bundles/invocation.ts';
import { loadSimulation } from '../bundles/simulation.ts';
import type { Context } from '../context/context.ts';
import { CHECK_FAILED, chooseSeed, runFolder, saveRun } from './runs.ts';

export interface ExploreFlags {
  readonly bug?: readonly string[];
  readonly seed?: string;
  readonly for: string;
  readonly output?: 'json';
}

/** `wherry lab explore`. The experiment that it finds is saved beside the report of its run. */
export async function exploreLab(context: Context, flags: ExploreFlags): Promise<void> {
  const { clock, terminal, signal } = context;
  const forMs = parseDuration(flags.for);
  if (forMs === undefined || forMs <= 0)
    throw new Failure(`--for is "${flags.for}", must be a duration such as 30s or 5m`);
  const [seed, bugs] = [chooseSeed(context, flags.seed), changeBugs([], flags.bug)];
  const say = flags.output === undefined ? terminal.out : terminal.err;
  const { simulate } = await loadSimulation(context.root);
  const nextTurn = (fn: () => void) => clock.setTimer(0, fn);
  const common = {
    bugs,
    nextTurn,
    signal,
    profile: 'upstream',
    command: '',
    node: process.version,
    onStep() {},
  } as const;
  const play = (experiment: Experiment, seed: number) => simulate(experiment, { ...common, seed });

  say(`Exploring with seed ${seed} for ${flags.for}`);
  const endMs = clock.monotonicMs() + forMs;
  const isOver = () => clock.monotonicMs() >= endMs;
  const { trials, found } = await explore({ seed, play, isOver, onTrial: (trial) => say(trialLine(trial)) });
  const summary = { seed, bugs, trials, found: found !== undefined };
  if (found === undefined) {
    say(`\nNo violation in ${trials} ${trials === 1 ? 'trial' : 'trials'}.`);
    if (flags.output === 'json') terminal.out(JSON.stringify(summary, undefined, 2));
    return;
  }

  say('\nShrinking');
  const { text, lines, result, violations } = await shrink(found, { play });
  const folder = runFolder(context, result);
  const file = join(folder, `${result.experiment}.yaml`);
  const command = [
    `wherry lab run ${shellWord(file)} --simulate --seed ${result.seed}`,
    ...bugs.map((bug) => `--bug ${bug}`),
  ].join(' ');
  const { run, page } = await saveRun(context, { ...result, command, bugs }, folder);
  await writeAtomically(file, text, 0o600);
  say(`From ${found.lines.length} steps to ${lines.length}:`);
  for (const { what } of result.steps) say(`  ${what}`);
  for (const { invariant, problem } of violations) say(`\n✗ ${invariant}: ${problem}`);
  say(`\nReport: ${page}\nReplay: ${command}`);
  const details = { violations, steps: lines.length, file, command, trace: result.trace, run, report: page };
  if (flags.output === 'json') terminal.out(JSON.stringify({ ...summary, ...details }, undefined, 2));
  process.exitCode = CHECK_FAILED;
}

function trialLine({ result: { outages, startedMs, endedMs }, violations: [violation] }: Trial): string {
  const played = `${outages.length} faults in ${formatDuration(Math.round((endedMs - startedMs) / 1000) * 1000)} of virtual time`;
  return violation === undefined ? `  ✓ ${played}` : `  ✗ ${played}: ${violation.invariant}`;
}
