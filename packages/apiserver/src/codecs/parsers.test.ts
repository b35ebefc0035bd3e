import { fuzzParsers } from '../testing/parser-fuzzing.ts';

fuzzParsers(1, 1_000);
