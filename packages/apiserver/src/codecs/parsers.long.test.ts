import { fuzzParsers } from '../testing/parser-fuzzing.ts';

for (const seed of [2, 3, 4, 5]) fuzzParsers(seed, 50_000);
