import { seededRandom } from '@wherry/daemon';

/** Consecutive seeds go through all variants on one machine, and then on the next. */
export function chooseBySeed(
  seed: number,
  variantCount: number,
  machineCount: number,
): { readonly variant: number; readonly machine: number } {
  return { variant: seed % variantCount, machine: Math.floor(seed / variantCount) % machineCount };
}

/** The drill that `random` means. A remainder would let the student count it off in the list. */
export const drillOfSeed = (names: readonly string[], seed: number): string | undefined =>
  names[seededRandom(seed).integer(names.length)];
