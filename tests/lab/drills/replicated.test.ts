import { someOf } from '../../harness/some-of.ts';
import { drills, testDrills } from './plays.ts';

testDrills(someOf(drills.replicated, 2), 'none');
