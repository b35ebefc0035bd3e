import { describe, it } from 'vitest';
import { testSeed } from '../../harness/seed.ts';
import { scenarios } from './scenarios.ts';

const SEEDS = Array.from({ length: 20 }, (_, i) => testSeed() + i);

describe.each(Object.entries(scenarios))('%s', (_name, play) => {
  it.each(SEEDS)('keeps every invariant (seed %i)', (seed) => play(seed));
});
