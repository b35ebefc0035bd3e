import { afterEach, describe, expect, it } from 'vitest';
import { type Bug, bugs } from './bugs.ts';
import { runSeed } from './run-seed.ts';

/** A bug must be detected within this many runs. */
const RUNS_MAX = 100;
/** Many short runs find a bug sooner than a few long ones. */
const SECONDS = 8;

let undo: (() => void) | undefined;
afterEach(() => {
  undo?.();
  undo = undefined;
});

/** The first violation that the checkers report. */
async function firstFailure({ profile = {}, scenario, firstSeed = 1 }: Bug): Promise<string | undefined> {
  for (let seed = firstSeed; seed < firstSeed + RUNS_MAX; seed++) {
    const failure =
      scenario === undefined
        ? (await runSeed(seed, { profile: { seconds: SECONDS, ...profile } })).failure
        : await failureOf(scenario, seed);
    if (failure !== undefined) {
      return `seed ${seed}: ${failure}`;
    }
  }
  return undefined;
}

async function failureOf(scenario: NonNullable<Bug['scenario']>, seed: number): Promise<string | undefined> {
  return scenario(seed).then(
    () => undefined,
    (error: unknown) => String(error),
  );
}

describe('the simulation detects that', () => {
  it.each(bugs)('$name', async (bug) => {
    undo = bug.plant();
    expect(await firstFailure(bug)).toBeDefined();
  });

  it('has enough injected bugs', () => {
    expect(bugs.length).toBeGreaterThanOrEqual(20);
  });
});
