// The commands of lab/challenges/actions.ts, for drills.

import { type Context, shellWord } from '@wherry/clusters/home';
import { parseDuration } from '@wherry/formats';
import { table } from '@wherry/kubectl';
import { Exit, Failure } from '@wherry/kubectl/failure';
import { shippedPath, typedCommand } from '../bundles/invocation.ts';
import { exportLine, SYMPTOM_REMAINS, showNextHint } from '../challenges/actions.ts';
import { allDrills, RANDOM } from './catalog.ts';
import { checkRepair } from './check.ts';
import { explain, indent } from './explanation.ts';
import {
  challengeCommand,
  type DrillProgress,
  drillCluster,
  readDrillProgress,
  requireDrill,
  type StartedDrill,
  writeDrillProgress,
} from './progress.ts';
import { runStep } from './scripts.ts';

export function list(context: Context, output: 'json' | undefined): void {
  const layout = drillCluster(context);
  const last = layout && readDrillProgress(layout);
  const entries = allDrills(context).map(({ name, title, difficulty, size }) => ({
    name,
    title,
    difficulty,
    controlPlanes: size.controlPlanes,
    ...(name === last?.name && { state: last.hasGivenUp ? 'given-up' : last.state }),
  }));
  const rows = entries.map((each) => [
    each.name,
    each.difficulty,
    `${each.controlPlanes}`,
    each.title,
    each.state ?? '',
  ]);
  if (output === 'json') {
    context.terminal.out(JSON.stringify(entries, undefined, 2));
  } else {
    context.terminal.out(table(['NAME', 'DIFFICULTY', 'CONTROL-PLANES', 'PROBLEM', 'STATE'], rows));
  }
}

export function show(context: Context, name: string | undefined): void {
  const { drill, cluster, progress } = requireDrill(context, name);
  const heading = progress.name === RANDOM ? 'A colleague writes' : drill.title;
  const difficulty = progress.name === RANDOM ? '' : `${drill.difficulty}, `;
  context.terminal.out(`${heading} (${difficulty}--seed ${progress.seed})

${indent(drill.complaint)}

The machines are ${cluster.machines.map((machine) => machine.name).join(', ')}.
The shop is the Deployment and Service "web" in the namespace "shop". Do not lose its ConfigMaps and Secrets.

${exportLine(cluster.layout)}
${typedCommand(context)} node shell control-plane-1

Then, outside the machines:
  ${challengeCommand(context, 'check')}       is it repaired?
  ${challengeCommand(context, 'hint')}        the next hint
  ${challengeCommand(context, 'solution')}    the cause, its signs, and commands that repair it
  ${challengeCommand(context, 'give-up')}     the same, and a healthy cluster
  ${challengeCommand(context, 'stop')}        remove the cluster`);
}

export async function hint(context: Context, name: string | undefined): Promise<void> {
  const { drill, cluster, progress } = requireDrill(context, name);
  await showNextHint(context, cluster.layout, progress, drill.hints);
}

/** @throws Exit if a symptom remains */
export async function check(context: Context, name: string | undefined, verbose: boolean, wait = '30s'): Promise<void> {
  const waitMs = parseDuration(wait);
  if (waitMs === undefined || waitMs < 0) {
    throw new Failure(`--wait is "${wait}", and must be a duration such as 90s`);
  }
  const started = requireDrill(context, name);
  const { drill, cluster } = started;
  const { out, err } = context.terminal;
  rejectGivenUp(context, started.progress);
  err(`Checking. A test that fails is repeated for up to ${wait}, since the cluster may still be recovering.`);
  const remaining = await checkRepair(cluster, drill, started.progress.objects, waitMs);
  // Read again, because another terminal may have asked for a hint or ended the drill meanwhile.
  const { progress } = requireDrill(context, started.progress.name);
  rejectGivenUp(context, progress);
  await writeDrillProgress(cluster.layout, { ...progress, state: remaining === undefined ? 'solved' : 'started' });
  if (remaining === undefined) {
    return out(`✓ Repaired.\n\n${explanationOf(started)}`);
  }
  const place = remaining.machines.length === 0 ? '' : ` The check failed on ${remaining.machines.join(', ')}.`;
  out(`✗ Not repaired. ${remaining.symptom}${place}`);
  if (verbose) {
    out(indent(remaining.detail));
  }
  throw new Exit(SYMPTOM_REMAINS);
}

export async function solution(context: Context, name: string | undefined, apply: boolean): Promise<void> {
  const started = requireDrill(context, name);
  const { drill, cluster, progress } = started;
  context.terminal.out(explanationOf(started));
  if (!apply) {
    return;
  }
  rejectGivenUp(context, progress);
  for (const [index, step] of drill.solution.entries()) {
    context.terminal.err(`  · step ${index + 1} of ${drill.solution.length}, on ${step.at.join(', ')}`);
    await runStep(cluster, step).catch((cause: unknown) => {
      context.signal.throwIfAborted();
      throw new Failure('Cannot apply the solution, which is for the cluster as it was at the start', { cause });
    });
  }
}

export function explanationOf({ drill, cluster, progress }: StartedDrill): string {
  const { chapter } = drill;
  const location = URL.canParse(chapter) ? chapter : shippedPath(cluster.context, `docs/learn/${chapter}`);
  return explain(drill, progress.observations, location);
}

function rejectGivenUp(context: Context, { hasGivenUp, name, seed }: DrillProgress): void {
  if (!hasGivenUp) {
    return;
  }
  const again = challengeCommand(context, `start ${shellWord(name)} --seed ${seed}`);
  throw new Failure(`You have given this drill up: "${again}" repeats it`);
}
