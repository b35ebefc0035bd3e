import { parentPort } from 'node:worker_threads';
import { runSeed } from './run-seed.ts';

const port = parentPort;
if (port === null) {
  throw new Error('This file is a worker of main.ts');
}
port.on('message', (seed: number | 'end') => {
  if (seed === 'end') {
    port.close();
  } else {
    void runSeed(seed).then((outcome) => port.postMessage(outcome));
  }
});
