// Which drill `start random` plays. The seed alone decides that, so the line of `show` repeats a drill on any host.
// A difficulty and the student's experience only choose the seed.
import { join } from 'node:path';
import { type Context, readJsonFile } from '@wherry/clusters/home';
import { type Random, seededRandom, writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { type Drill, drillOfSeed } from '@wherry/lab';

const SEEDS = 1_000_000;
/** Until the student has started this many drills, `random` chooses the cluster that starts fastest. */
const SMALL_DRILLS_FIRST = 5;

export interface RandomChoice {
  readonly difficulty: Drill['difficulty'] | undefined;
  /** The value of `--seed`. */
  readonly seed: number | undefined;
  readonly startedCount: number;
  /** The name of the drill that was started last. */
  readonly last?: string | undefined;
}

/**
 * A seed whose drill fits the choice. A given seed is kept if its drill has the difficulty. Without one, the last drill
 * does not come again, unless no other fits.
 * @throws Failure if no drill fits
 */
export function seedForRandom(drills: readonly Drill[], choice: RandomChoice, random: Random): number {
  const needsSmall = choice.seed === undefined && choice.startedCount < SMALL_DRILLS_FIRST;
  const suitable = drills
    .filter(({ difficulty }) => choice.difficulty === undefined || difficulty === choice.difficulty)
    .filter(({ size }) => !needsSmall || (size.controlPlanes === 1 && !size.upgradable));
  if (suitable.length === 0) {
    throw new Failure(`No drill has the difficulty "${choice.difficulty}"`);
  }
  const others = suitable.filter(({ name }) => name !== choice.last);
  const fitting = choice.seed === undefined && others.length > 0 ? others : suitable;

  const names = drills.map(({ name }) => name);
  const source = choice.seed === undefined ? random : seededRandom(choice.seed);
  const draw = (): number => source.integer(SEEDS);
  let seed = choice.seed ?? draw();
  while (!fitting.some(({ name }) => name === drillOfSeed(names, seed))) {
    seed = draw();
  }
  return seed;
}

/** This file is outside the cluster's folder, since `stop` removes that folder. */
const countFile = ({ home }: Context): string => join(home, '.drills.json');

export function readStarts(context: Context): Pick<RandomChoice, 'startedCount' | 'last'> {
  const found = readJsonFile<{ started: number; last?: string }>(countFile(context), { started: 'float' });
  return typeof found === 'string' ? { startedCount: 0 } : { startedCount: found.started, last: found.last };
}

/** @param drill its name, also if `random` has chosen it */
export function countStart(context: Context, drill: string): Promise<void> {
  const starts = { started: readStarts(context).startedCount + 1, last: drill };
  return writeAtomically(countFile(context), `${JSON.stringify(starts)}\n`);
}
