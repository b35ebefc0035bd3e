import type { Suite } from './suite.ts';

type Demand = Pick<Suite, 'seconds' | 'cores' | 'locks'>;

const coresOf = ({ cores }: Demand): number => (cores === 'spare' ? 0 : cores);
const locksOf = ({ cores, locks = [] }: Demand): readonly string[] => (cores === 'spare' ? [...locks, cores] : locks);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
/** Sums of tenths are not exact. */
const ROUNDING = 1e-6;

/**
 * The suite to start now, if any. Suites that share a lock form a queue and count as one long suite; the longest goes
 * first. Nothing overtakes a suite that only waits for cores, or small suites would delay it to the end.
 */
export function nextSuite<T extends Demand>(
  waiting: readonly T[],
  running: readonly T[],
  cores: number,
): T | undefined {
  const held = new Set(running.flatMap(locksOf));
  const queueSeconds = (suite: T): number => {
    const queue = waiting.filter(
      (other) => other === suite || other.locks?.some((lock) => suite.locks?.includes(lock)),
    );
    return sum(queue.map(({ seconds }) => seconds));
  };
  const unlocked = waiting
    .filter((suite) => !locksOf(suite).some((lock) => held.has(lock)))
    .toSorted((a, b) => queueSeconds(b) - queueSeconds(a) || b.seconds - a.seconds);
  const spare = unlocked.find((suite) => suite.cores === 'spare');
  if (spare !== undefined) return spare;
  const [first] = unlocked;
  const used = sum(running.map(coresOf));
  return first !== undefined && (used === 0 || used + coresOf(first) <= cores + ROUNDING) ? first : undefined;
}

/** Runs all suites, as many at a time as `nextSuite` allows. After `signal` it starts no more. */
export async function runAll<T extends Demand>(
  suites: readonly T[],
  cores: number,
  run: (suite: T) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  const waiting = new Set(suites);
  const running = new Map<T, Promise<unknown>>();
  for (;;) {
    const next = signal.aborted ? undefined : nextSuite([...waiting], [...running.keys()], cores);
    if (next !== undefined) {
      waiting.delete(next);
      running.set(
        next,
        run(next).finally(() => running.delete(next)),
      );
    } else if (running.size > 0) await Promise.race(running.values());
    else return;
  }
}
