import { describe, it } from 'vitest';
import { scenarios } from './scenarios.ts';

/** Fixed also in test:full: the scenarios derive their delays and variants from these small numbers. */
const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

describe.each(Object.entries(scenarios))('%s', (_name, play) => {
  it.each(SEEDS)('keeps every invariant (seed %i)', (seed) => play(seed));
});
