import { describe, it } from 'vitest';
import { scenarios } from './scenarios.ts';

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

describe.each(Object.entries(scenarios))('%s', (_name, play) => {
  it.each(SEEDS)('keeps every invariant (seed %i)', (seed) => play(seed));
});
