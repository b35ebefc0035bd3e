import { BadExperiment } from '../experiments/read-file.ts';
import { TITLE } from './generate.ts';
import type { Line } from './script.ts';
import { type Play, playTrial, type Trial } from './trial.ts';

export const SHRINK_RUNS_MAX = 40;

/**
 * Removes rounds, then branches, and then ever smaller groups of moves, for as long as the first violation stays.
 * @param options.onRun gets the number of steps that are left, before each run
 */
export async function shrink(
  found: Trial,
  options: { readonly play: Play; readonly onRun?: (steps: number) => void },
): Promise<Trial> {
  const isWanted = ({ invariant }: Trial['violations'][number]): boolean =>
    invariant === found.violations[0]?.invariant;
  const { head = { title: TITLE } } = found;
  let best = found;
  let runs = 0;

  /** A unit goes as a whole, also where it reaches into another branch or round. */
  const tryWithout = async (isRemoved: (line: Line) => boolean): Promise<void> => {
    const units = new Set(best.lines.filter((line) => !line.isGiven && isRemoved(line)).map(({ unit }) => unit));
    const lines = best.lines.filter(({ unit, isGiven }) => isGiven || !units.has(unit));
    if (units.size === 0 || lines.length === 0 || runs === SHRINK_RUNS_MAX) {
      return;
    }
    runs++;
    options.onRun?.(best.lines.length);
    const trial = await playTrial({ head, lines }, found.result.seed, options.play).catch((error: unknown) => {
      // A step that is left may name what a removed one has made.
      if (error instanceof BadExperiment) {
        return undefined;
      }
      throw error;
    });
    if (trial?.violations.some(isWanted)) {
      best = trial;
    }
  };
  const valuesOf = <T>(read: (line: Line) => T): readonly T[] => [
    ...new Set(best.lines.filter(({ isGiven }) => !isGiven).map(read)),
  ];

  // The later rounds come first, because without them the earlier ones run as they did.
  for (const removed of valuesOf(({ scene }) => scene).toReversed()) {
    await tryWithout(({ scene }) => scene === removed);
  }
  const branchOf = ({ scene, branch }: Line) => (branch === undefined ? undefined : `${scene} ${branch}`);
  for (const removed of valuesOf(branchOf)) {
    if (removed !== undefined) {
      await tryWithout((line) => branchOf(line) === removed);
    }
  }
  for (let size = Math.ceil(valuesOf(({ unit }) => unit).length / 2); size > 0; size = Math.floor(size / 2)) {
    const units = valuesOf(({ unit }) => unit);
    for (let end = units.length; end > 0; end -= size) {
      const removed = units.slice(Math.max(0, end - size), end);
      await tryWithout(({ unit }) => removed.includes(unit));
    }
  }
  return { ...best, violations: best.violations.toSorted((a, b) => Number(isWanted(b)) - Number(isWanted(a))) };
}
