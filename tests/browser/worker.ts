import { play } from './failover-scenario.ts';
import { playSession } from './session-scenario.ts';

// A browser has no setImmediate, and its timers wait at least 4 ms.
const turns: (() => void)[] = [];
const { port1, port2 } = new MessageChannel();
port1.onmessage = () => turns.shift()();
const nextTurn = (fn: () => void): void => {
  turns.push(fn);
  port2.postMessage(undefined);
};

const scenarios = { play, playSession };
self.onmessage = ({ data: [name, seed] }) => scenarios[name](seed, nextTurn).then(postMessage, reportError);
