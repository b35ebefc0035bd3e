import { seededRandom } from '@wherry/daemon';
import { generate } from './generate.ts';
import { type GivenFile, generateAround } from './given-file.ts';
import { type Play, playTrial, type Trial } from './trial.ts';

const SEEDS = 1_000_000;

interface ExploreOptions {
  /** The seed determines every trial. */
  readonly seed: number;
  readonly play: Play;
  /** Asked before each trial but the first, with the number of those that have begun. */
  readonly isOver: (trials: number) => boolean;
  /** Called as each trial ends. With several at once, that is not always in the order of their numbers. */
  readonly onTrial?: (trial: Trial, number: number) => void;
  /**
   * How many trials run at once. The trials and the finding do not depend on it.
   * @default 1
   */
  readonly parallel?: number;
  /**
   * Leaves out the trials before this one, which stays the same.
   * @default 1
   */
  readonly firstTrial?: number;
  /** The trials add faults to this file, and have no workloads of their own. */
  readonly given?: GivenFile | undefined;
}

/**
 * Plays generated experiments until one has a violation.
 * @returns the first that has, if any, and the number of trials up to it
 */
export async function explore(options: ExploreOptions): Promise<{ readonly trials: number; readonly found?: Trial }> {
  const { play, isOver, onTrial, given, parallel = 1, firstTrial = 1 } = options;
  const seeds = seededRandom(options.seed);
  let begun = 0;
  const findings: { readonly trials: number; readonly found: Trial }[] = [];
  const playInTurn = async (): Promise<void> => {
    while (findings.length === 0 && (begun === 0 || !isOver(begun))) {
      begun++;
      const number = begun;
      const random = seededRandom(seeds.integer(2 ** 32));
      if (number < firstTrial) {
        continue;
      }
      const plan = given === undefined ? generate(random, number) : generateAround(given, random);
      const trial = await playTrial(plan, random.integer(SEEDS), play);
      onTrial?.(trial, number);
      if (trial.violations.length > 0) {
        findings.push({ trials: number, found: trial });
      }
    }
  };
  await Promise.all(Array.from({ length: parallel }, playInTurn));
  return findings.sort((left, right) => left.trials - right.trials)[0] ?? { trials: begun };
}
