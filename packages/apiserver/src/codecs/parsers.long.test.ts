import { fuzzParsers } from '../testing/parser-fuzzing.ts';

fuzzParsers(200_000);
