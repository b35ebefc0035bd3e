import { parentPort } from 'node:worker_threads';
import { hunt } from './bugs.ts';
import { runSeed } from './run-seed.ts';

/** A seed to run, a bug to inject and detect, or the request to exit. */
export type Order = number | { readonly mistake: number } | 'end';

const port = parentPort;
if (port === null) throw new Error('This file is a worker of main.ts and of the tests');

port.on('message', (order: Order) => {
  if (order === 'end') port.close();
  else void (typeof order === 'number' ? runSeed(order) : hunt(order.mistake)).then((done) => port.postMessage(done));
});
