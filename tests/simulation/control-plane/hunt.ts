// A worker thread that plants the bug named in its data, and runs seeds until one fails.
import { parentPort, workerData } from 'node:worker_threads';
import { bugs } from './bugs.ts';

/** A bug must be detected within this many runs. */
const RUNS_MAX = 20;

const { plant, profile } = bugs.find(({ name }) => name === workerData);
plant();
const { runSeed } = await import('./run-seed.ts');
let outcome = await runSeed(1, { profile });
while (outcome.failure === undefined && outcome.seed < RUNS_MAX) {
  outcome = await runSeed(outcome.seed + 1, { profile });
}
parentPort.postMessage(outcome);
