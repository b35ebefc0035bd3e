import { caseNames } from './cases.ts';
import { testCases } from './comparison-tests.ts';

testCases(caseNames());
