import type { ClusterFailures, Step } from '../experiments/experiment.ts';
import { listOf, shape, text } from '../experiments/file-schema.ts';
import { parseSteps, type RawStep } from '../experiments/parse-steps.ts';
import { readFile } from '../experiments/read-file.ts';
import { failureKeys, stepsSchema } from '../experiments/schema.ts';

const difficulties = ['easy', 'medium', 'hard'] as const;

/** A cluster with a hidden fault. Only `hints` and `solution` may name the cause. */
export interface Challenge<Steps = readonly Step[]> {
  /** The file name without its number and extension. */
  readonly name: string;
  readonly title: string;
  readonly difficulty: (typeof difficulties)[number];
  /** The problem as a user of the cluster reports it, with what a repair must leave alone. */
  readonly complaint: string;
  /** One store member unless given. */
  readonly cluster?: { readonly stores?: number } & ClusterFailures;
  /** Breaks a healthy cluster. */
  readonly setup: Steps;
  /** In order. The first whose steps fail gives the symptom that remains. `{{now}}` differs in every check. */
  readonly check: readonly { readonly symptom: string; readonly steps: Steps }[];
  /** From gentle to plain. */
  readonly hints: readonly string[];
  /** `commands` are lines for a shell. They may use what the set-up saved with `saveAs`. */
  readonly solution: { readonly cause: string; readonly commands: readonly string[] };
}

const parts = {
  title: text,
  difficulty: { enum: difficulties },
  complaint: text,
  setup: stepsSchema,
  check: listOf(shape('check', { symptom: text, steps: stepsSchema }, ['symptom', 'steps']), 1, 20),
  hints: listOf(text, 2, 9),
  solution: shape('solution', { cause: text, commands: listOf(text, 1, 20) }, ['cause', 'commands']),
};
const cluster = shape('cluster', { stores: { enum: [1, 3, 5, 7] }, ...failureKeys });
const challengeFile = shape('challenge', { ...parts, cluster }, Object.keys(parts));

/**
 * Parses and validates a challenge file.
 * @throws BadExperiment with the line of the first mistake
 */
export function readChallenge(name: string, yaml: string): Challenge {
  const { content, errorAt } = readFile<Omit<Challenge<readonly RawStep[]>, 'name'>>(name, yaml, challengeFile);
  return {
    ...content,
    name,
    setup: parseSteps(content.setup, ['setup'], errorAt),
    check: content.check.map(({ symptom, steps }, index) => ({
      symptom,
      steps: parseSteps(steps, ['check', index, 'steps'], errorAt),
    })),
  };
}
