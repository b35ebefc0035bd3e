import { allSteps, type ClusterFailures, type Step } from '../experiments/experiment.ts';
import { type Locate, locateSteps } from '../experiments/file-paths.ts';
import { listOf, shape, text } from '../experiments/file-schema.ts';
import { parseSteps, type RawStep } from '../experiments/parse-steps.ts';
import { type Path, readFile } from '../experiments/read-file.ts';
import { failureKeys, stepsSchema } from '../experiments/schema.ts';
import { rowOf } from '../steps/conditions.ts';

const difficulties = ['easy', 'medium', 'hard'] as const;

/** A cluster with a hidden fault. Only `hints` and `solution` may name the cause. */
export interface Challenge<Steps = readonly Step[]> {
  /** The file name without its number and extension. */
  readonly name: string;
  readonly title: string;
  readonly difficulty: (typeof difficulties)[number];
  /** The problem as a user of the cluster reports it, with what a repair must leave alone. */
  readonly complaint: string;
  /** By default the cluster has one store member. */
  readonly cluster?: { readonly stores?: number } & ClusterFailures;
  /** Breaks a healthy cluster. */
  readonly setup: Steps;
  /**
   * The checks run in order, and the first that fails gives the remaining symptom. `{{now}}` differs in every check.
   */
  readonly check: readonly { readonly symptom: string; readonly steps: Steps }[];
  /** The hints go from the vaguest to the most explicit. */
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
 * @param locate replaces the paths in its steps; without it they stay as they are
 * @throws BadExperiment with the line of the first mistake
 */
export function readChallenge(name: string, yaml: string, locate: Locate = (path) => path): Challenge {
  const { content, errorAt } = readFile<Omit<Challenge<readonly RawStep[]>, 'name'>>(name, yaml, challengeFile);
  const parse = (steps: readonly RawStep[], path: Path): readonly Step[] => {
    const parsed = parseSteps(locateSteps(steps, path, errorAt, locate), path, errorAt);
    for (const [index, step] of parsed.entries()) {
      const [problem] = allSteps([step]).flatMap((each) => whyNotInChallenge(each) ?? []);
      if (problem !== undefined) {
        throw errorAt([...path, index], problem);
      }
    }
    return parsed;
  };
  return {
    ...content,
    name,
    setup: parse(content.setup, ['setup']),
    check: content.check.map(({ symptom, steps }, index) => ({
      symptom,
      steps: parse(steps, ['check', index, 'steps']),
    })),
  };
}

function whyNotInChallenge(step: Step): string | undefined {
  if (step.kind === 'fault') {
    return 'a challenge cannot have a fault, since that would end with its steps';
  }
  const kind = 'condition' in step && rowOf(step.condition).needsExperiment ? step.condition.kind : undefined;
  return kind && `a challenge cannot have the condition "${kind}", which needs the observations of an experiment`;
}
