import { someOf } from '../../harness/some-of.ts';
import { drills, testDrills } from './plays.ts';

testDrills(someOf(drills.upgrades, 1), 'none');
