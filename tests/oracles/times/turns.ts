// Limits the official clusters of this machine, also those of other recorders, so that they do not slow each other.
import { createServer } from 'node:net';
import { availableParallelism } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { systemClock } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { measureLoad } from '@wherry/lab';
import { hostCpus } from '../../../packages/clusters/src/lab/host-cpus.ts';

/** With more, the start of one cluster slows the containers of another. */
export const CLUSTERS_MAX = availableParallelism();
/** No run begins above this load. */
const LOAD_MAX = 3 * availableParallelism();
/** A cluster's start takes all cores for some seconds, so starts are this far apart. */
const START_MS = 12_000;
const SAMPLE_MS = 1_000;
const POLL_MS = 500;

/** Waits until another cluster may start. Dispose of the result when that cluster is gone. */
export async function takeTurn(): Promise<Disposable> {
  const slots = Array.from({ length: CLUSTERS_MAX }, (_, index) => `cluster-${index}`);
  // In this order a recorder that has just freed a slot has no better chance than the others.
  const start = await lockOneOf(['start']);
  const slot = await lockOneOf(slots);
  await untilQuiet();
  globalThis.setTimeout(() => start[Symbol.dispose](), START_MS);
  return slot;
}

/** The load average of a minute would still show the last start. */
async function untilQuiet(): Promise<void> {
  for (;;) {
    const { load } = await measureLoad(hostCpus(), systemClock, AbortSignal.timeout(SAMPLE_MS));
    if (load <= LOAD_MAX) {
      return;
    }
  }
}

async function lockOneOf(names: readonly string[]): Promise<Disposable> {
  for (;;) {
    for (const name of names) {
      const lock = await tryLock(name);
      if (lock !== undefined) {
        return lock;
      }
    }
    await setTimeout(POLL_MS);
  }
}

/** The lock is an abstract socket, which the kernel frees when its process is killed. */
function tryLock(name: string): Promise<Disposable | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error) => (hasCode(error, 'EADDRINUSE') ? resolve(undefined) : reject(error)));
    server.listen(`\0wherry-times-${name}`, () => resolve({ [Symbol.dispose]: () => server.close() }));
  });
}
