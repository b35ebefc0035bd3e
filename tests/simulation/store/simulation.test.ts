import { describe, expect, it } from 'vitest';
import { runSeed } from './run-seed.ts';

describe('the simulation', () => {
  it.each([3, 30, 79])('replays a run deterministically (seed %i)', async (seed) => {
    const first = await runSeed(seed);
    const lines: string[] = [];
    const again = await runSeed(seed, { print: (line) => lines.push(line) });
    expect(again).toEqual(first);
    expect(lines.length).toBeGreaterThan(100);
    expect((await runSeed(seed + 1)).hash).not.toBe(first.hash);
  });
});
