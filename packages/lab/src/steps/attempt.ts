// What a step keeps for its result while it runs: the output of its commands, and why it has waited in vain.
import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { Step } from '../experiments/experiment.ts';
import { splitArguments } from './command-line.ts';
import { concernOf, excerptOf, hasGivenUp } from './giving-up.ts';
import { describeObstacles, findObstacles, type Obstacle } from './obstacles.ts';

const OUTPUT_CHARACTERS_MAX = 4_000;
/** Short, because the next step waits for it, also while the API is down. */
const OBSTACLES_MS_MAX = 2_000;

/** One step while it runs. */
export interface Attempt {
  readonly startedMs: number;
  /** When the step before was over. That is earlier than `startedMs` if a poll saw it late, or `stop` waited. */
  readonly sinceMs: number;
  readonly signal: AbortSignal;
  /** What its latest command printed. */
  output?: string | undefined;
  obstacles?: readonly Obstacle[];
}

/** @param variables gets the value of `saveAs` */
export async function runAndMatch(
  { command, fails, matches, saveAs }: Step & { kind: 'run' },
  cluster: Cluster,
  attempt: Attempt,
  variables: Map<string, string>,
): Promise<void> {
  const { code, output } = await runCommand(splitArguments(command), cluster, attempt);
  if ((code !== 0) !== fails) throw new Error(`the command exited with code ${code}: ${excerptOf(output)}`);
  const found = matches === undefined ? [output.trim()] : new RegExp(matches, 'm').exec(output);
  if (found === null) throw new Error(`unexpected output: ${excerptOf(output)}`);
  if (saveAs !== undefined) variables.set(saveAs, found[1] ?? found[0] ?? '');
}

export async function runCommand(
  words: readonly string[],
  cluster: Cluster,
  attempt: Attempt,
): ReturnType<Cluster['command']> {
  const result = await cluster.command(words);
  attempt.output = result.output.trimEnd().slice(-OUTPUT_CHARACTERS_MAX) || undefined;
  return result;
}

interface ObstacleOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly labNamespace: string;
}

/** The problem of a failed step, followed by the pods that are not ready, if it has waited for any. */
export async function withObstacles(
  problem: string,
  step: Step,
  attempt: Attempt,
  { client, clock, labNamespace }: ObstacleOptions,
): Promise<string> {
  try {
    // A drain gives up at once on a pod with two budgets.
    const isDrain = step.kind === 'run' && !step.fails && step.command.startsWith('drain ');
    const isConcerned = isDrain || hasGivenUp(problem) ? concernOf(step, labNamespace) : undefined;
    if (isConcerned === undefined) return problem;
    const obstacles = await withTimeout(clock, OBSTACLES_MS_MAX, (signal) =>
      findObstacles(client, isConcerned, signal),
    );
    if (obstacles.length === 0) return problem;
    attempt.obstacles = obstacles;
    return `${problem}\n${describeObstacles(obstacles)}`;
  } catch (error) {
    return `${problem}\nThe API did not tell which pods are not ready: ${messageOf(error)}`;
  }
}
