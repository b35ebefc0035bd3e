import { someOf } from '../../harness/some-of.ts';
import { caseNames } from './cases.ts';
import { testCases } from './comparison-tests.ts';

// `all.test.ts` has every case.
testCases(someOf(caseNames(), 12));
