import { nextTurn } from '../../../packages/playground/src/worker/next-turn.ts';
import { play } from './failover-scenario.ts';
import { playSession } from './session-scenario.ts';

const scenarios = { play, playSession };
self.onmessage = ({ data: [name, seed] }) => scenarios[name](seed, nextTurn).then(postMessage, reportError);
