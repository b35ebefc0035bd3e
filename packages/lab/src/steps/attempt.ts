// What a step keeps for its result while it runs: the output of its commands, and why it has waited in vain.
import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { Step } from '../experiments/experiment.ts';
import { isMarked } from '../experiments/redact.ts';
import { mapSavedFields } from '../experiments/saved-fields.ts';
import { knownWordsOf } from '../record/known-words.ts';
import { splitArguments } from './command-line.ts';
import { concernOf, excerptOf, hasGivenUp } from './giving-up.ts';
import { describeObstacles, findObstacles, type Obstacle } from './obstacles.ts';
import { isRecordedOutput } from './recorded-output.ts';

const OUTPUT_CHARACTERS_MAX = 4_000;
/** Short, because the next step waits for it, also while the API is down. */
const OBSTACLES_MS_MAX = 2_000;

/** One step while it runs. */
export interface Attempt {
  readonly startedMs: number;
  /** When the step before was over. That is earlier than `startedMs` if a poll saw it late, or `stop` waited. */
  readonly sinceMs: number;
  readonly signal: AbortSignal;
  /** Whether the step is given a text that may be the value of a Secret, which its output or its error could quote. */
  readonly usesSecret: boolean;
  /** What the record has of the output of its latest command. */
  output?: string | undefined;
  /** What the user can be shown beyond that. */
  unrecorded?: string | undefined;
  obstacles?: readonly Obstacle[];
}

/** @param unrecordedNames the saved values that come from an output which is not recorded */
export function usesSecret(step: Step, unrecordedNames: ReadonlySet<string>): boolean {
  let isUsed = step.kind === 'apply' && step.objects.some(({ kind }) => kind === 'Secret');
  const note = (text: string): string => {
    isUsed ||= isMarked(text) || unrecordedNames.values().some((name) => text.includes(`{{${name}}}`));
    return text;
  };
  const noteObject = <T extends object>(object: T): T => {
    if (unrecordedNames.size > 0) {
      note(JSON.stringify(object));
    }
    return object;
  };
  mapSavedFields(step, { text: note, pattern: (pattern) => pattern, object: noteObject });
  return isUsed;
}

/** @returns the value for `saveAs` */
export async function runAndMatch(
  { command, fails, matches }: Step & { kind: 'run' },
  cluster: Cluster,
  attempt: Attempt,
): Promise<string> {
  const { code, output } = await runCommand(splitArguments(command), cluster, attempt);
  const excerpt = attempt.unrecorded === undefined ? excerptOf(output) : attempt.output;
  if ((code !== 0) !== fails) {
    throw new Error(`the command exited with code ${code}: ${excerpt}`);
  }
  const found = matches === undefined ? [output.trim()] : new RegExp(matches, 'm').exec(output);
  if (found === null) {
    throw new Error(`unexpected output: ${excerpt}`);
  }
  return found[1] ?? found[0] ?? '';
}

export async function runCommand(
  words: readonly string[],
  cluster: Cluster,
  attempt: Attempt,
): ReturnType<Cluster['command']> {
  const result = await cluster.command(words);
  const end = result.output.trimEnd().slice(-OUTPUT_CHARACTERS_MAX) || undefined;
  const isRecorded =
    end === undefined || (!attempt.usesSecret && (await isRecordedOutput(words, result, cluster.readSource)));
  // If the command has succeeded, even a known phrase would be a part of the data that it has printed.
  attempt.output = isRecorded ? end : knownWordsOf(result.code === 0 ? '' : excerptOf(result.output));
  attempt.unrecorded = isRecorded ? undefined : end;
  return result;
}

interface ObstacleOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly labNamespace: string;
}

/** What the record has of the error of a failed step, followed by the pods that are not ready, if it has waited for any. */
export async function withObstacles(
  message: string,
  step: Step,
  attempt: Attempt,
  { client, clock, labNamespace }: ObstacleOptions,
): Promise<string> {
  const showOnly = (text: string): void => {
    attempt.unrecorded = [attempt.unrecorded, text].filter(Boolean).join('\n').slice(-OUTPUT_CHARACTERS_MAX);
  };
  // The error of a command is already made of what is recorded of its output.
  const mayQuoteSecret = attempt.usesSecret && attempt.unrecorded === undefined;
  const problem = mayQuoteSecret ? knownWordsOf(message) : message;
  if (mayQuoteSecret) {
    showOnly(message);
  }
  try {
    // A drain gives up at once on a pod with two budgets.
    const isDrain = step.kind === 'run' && !step.fails && step.command.startsWith('drain ');
    const isConcerned = isDrain || hasGivenUp(problem) ? concernOf(step, labNamespace) : undefined;
    if (isConcerned === undefined) {
      return problem;
    }
    const obstacles = await withTimeout(clock, OBSTACLES_MS_MAX, (signal) =>
      findObstacles(client, isConcerned, signal, showOnly),
    );
    if (obstacles.length === 0) {
      return problem;
    }
    attempt.obstacles = obstacles;
    return `${problem}\n${describeObstacles(obstacles)}`;
  } catch (error) {
    return `${problem}\nThe API did not tell which pods are not ready: ${messageOf(error)}`;
  }
}
