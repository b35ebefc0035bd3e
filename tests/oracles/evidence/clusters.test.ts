import { someOf } from '../../harness/some-of.ts';
import { recordedWith, testScenarios } from './comparison-tests.ts';

testScenarios([...someOf(recordedWith('cluster/'), 2), ...someOf(recordedWith('experiment/'), 3)]);
