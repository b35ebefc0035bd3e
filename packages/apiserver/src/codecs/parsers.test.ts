import { fuzzParsers } from '../testing/parser-fuzzing.ts';

fuzzParsers(1_000);
