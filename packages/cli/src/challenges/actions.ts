import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type ClusterLayout, type Context, shellWord } from '@wherry/clusters/home';
import { counted } from '@wherry/formats';
import { table } from '@wherry/kubectl';
import { Exit, Failure } from '@wherry/kubectl/failure';
import { type ChallengeOptions, playCheck, substituteVariables } from '@wherry/lab';
import { typedCommand } from '../bundles/invocation.ts';
import { processCluster } from '../processes/process-cluster.ts';
import { allChallenges } from './catalog.ts';
import { challengeCluster, type Progress, readProgress, requireStarted, writeProgress } from './progress.ts';

export const SYMPTOM_REMAINS = 2;

export function playOptions(context: Context, layout: ClusterLayout): ChallengeOptions {
  const { clock, random, signal } = context;
  return { cluster: processCluster(context, layout), clock, random, signal };
}

/** kubectl follows KUBECONFIG, and wherry needs the two to agree. */
export const exportLine = ({ name, kubeconfig }: ClusterLayout): string =>
  `export WHERRY_CLUSTER=${name} KUBECONFIG=${shellWord(kubeconfig)}`;

export function list(context: Context, output: 'json' | undefined): void {
  const layout = challengeCluster(context);
  const last = layout && readProgress(layout);
  const entries = allChallenges(context).map(({ name, title, difficulty }) => ({
    name,
    title,
    difficulty,
    ...(name === last?.name && { state: last.state }),
  }));
  const rows = entries.map(({ name, title, difficulty, state = '' }) => [name, difficulty, title, state]);
  if (output === 'json') {
    context.terminal.out(JSON.stringify(entries, undefined, 2));
  } else {
    context.terminal.out(table(['NAME', 'DIFFICULTY', 'PROBLEM', 'STATE'], rows));
  }
  if (output === undefined) {
    context.terminal.err('\nWith --drills, this lists the drills on machines of kubeadm.');
  }
}

export function show(context: Context, name: string | undefined): void {
  const { challenge, layout } = requireStarted(context, name);
  const command = `${typedCommand(context)} lab challenge`;
  context.terminal.out(`${challenge.title} (${challenge.difficulty})

${challenge.complaint.trimEnd().replace(/^(?=.)/gm, '  ')}

The nodes are hollow, so pods run no program and answer no request. Point kubectl and wherry at the cluster:

${exportLine(layout)}

Then:
  ${command} check       is it repaired?
  ${command} hint        the next of ${counted(challenge.hints.length, 'hint')}
  ${command} solution    the cause, and commands that repair it
  ${command} stop        remove the cluster`);
}

export async function hint(context: Context, name: string | undefined): Promise<void> {
  const { challenge, layout, progress } = requireStarted(context, name);
  await showNextHint(context, layout, progress, challenge.hints);
}

/** Prints the next hint. After the last hint, it prints all of them. */
export async function showNextHint(
  context: Context,
  layout: ClusterLayout,
  progress: Progress,
  texts: readonly string[],
): Promise<void> {
  const hints = texts.map((text, index, all) => `Hint ${index + 1} of ${all.length}: ${text}`);
  const next = hints[progress.hintsShown];
  const noMore = `There are no more hints. "${typedCommand(context)} lab challenge solution" explains the cause.`;
  context.terminal.out(next ?? [...hints, noMore].join('\n\n'));
  if (next !== undefined) {
    await writeProgress(layout, { ...progress, hintsShown: progress.hintsShown + 1 });
  }
}

/** @throws Exit if a symptom remains */
export async function check(context: Context, name: string | undefined, verbose: boolean): Promise<void> {
  const { challenge, layout } = requireStarted(context, name);
  const { out } = context.terminal;
  const remaining = await playCheck(challenge, playOptions(context, layout));
  // Read again, because another terminal may have asked for a hint or ended the challenge meanwhile.
  const { progress } = requireStarted(context, challenge.name);
  await writeProgress(layout, { ...progress, state: remaining === undefined ? 'solved' : 'started' });
  if (remaining === undefined) {
    return out(`✓ Repaired. "${typedCommand(context)} lab challenge solution" has the explanation.`);
  }
  out(`✗ Not repaired. ${remaining.symptom}`);
  if (verbose) {
    out(`  ${remaining.failed.what}: ${remaining.failed.problem}`);
  }
  throw new Exit(SYMPTOM_REMAINS);
}

export async function solution(context: Context, name: string | undefined, apply: boolean): Promise<void> {
  const { challenge, layout, progress } = requireStarted(context, name);
  const variables = new Map(Object.entries(progress.variables).map(([key, value]) => [key, shellWord(value)]));
  const commands = challenge.solution.commands.map((line) =>
    substituteVariables(line, variables).replace(/(?<=^|\| |; do )wherry(?= )/g, () => typedCommand(context)),
  );
  const { out } = context.terminal;
  out(`${challenge.solution.cause.trimEnd()}\n\n${exportLine(layout)}`);
  for (const command of commands) {
    out(command);
    if (apply) {
      await runInShell(context, `${exportLine(layout)}\n${command}`);
    }
  }
}

async function runInShell({ environment, signal }: Context, script: string): Promise<void> {
  const child = spawn('sh', ['-c', script], { stdio: ['ignore', 'inherit', 'inherit'], env: environment, signal });
  const [code] = await once(child, 'close');
  if (code === 0) {
    return;
  }
  throw new Failure('That command failed. The solution is for the cluster as it was at the start of the challenge');
}
