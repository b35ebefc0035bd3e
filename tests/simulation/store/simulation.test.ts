import { describe, expect, it } from 'vitest';
import { runSeed } from './run-seed.ts';

const profile = { seconds: 8 };

describe('the simulation', () => {
  it.each([3, 30, 79])('replays a run deterministically (seed %i)', async (seed) => {
    const first = await runSeed(seed, { profile });
    const lines: string[] = [];
    const again = await runSeed(seed, { profile, print: (line) => lines.push(line) });
    expect(again).toEqual(first);
    expect(lines.length).toBeGreaterThan(100);
    expect((await runSeed(seed + 1, { profile })).hash).not.toBe(first.hash);
  });
});
