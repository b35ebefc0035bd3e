import { recordedWith, testScenarios } from './comparison-tests.ts';

testScenarios(recordedWith('oracle/'));
