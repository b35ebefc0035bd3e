// Limits the official clusters of this machine, also those of other recorders, so that they do not slow each other.
import { createServer } from 'node:net';
import { availableParallelism, loadavg } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { hasCode } from '@wherry/formats';

/** A cluster that waits needs about a fifth of a core. */
export const CLUSTERS_MAX = 3 * availableParallelism();
/** No run begins above this load, and a run whose own mean was higher is not recorded. */
export const LOAD_MAX = 4 * availableParallelism();
/** A cluster's start takes all cores for some seconds, so starts are this far apart. */
const START_MS = 8_000;
const POLL_MS = 500;

/** Waits until another cluster may start. Dispose of the result when that cluster is gone. */
export async function takeTurn(): Promise<Disposable> {
  const slots = Array.from({ length: CLUSTERS_MAX }, (_, index) => `cluster-${index}`);
  const slot = await lockOneOf(slots);
  const start = await lockOneOf(['start']);
  while ((loadavg()[0] ?? 0) > LOAD_MAX) {
    await setTimeout(POLL_MS);
  }
  globalThis.setTimeout(() => start[Symbol.dispose](), START_MS);
  return slot;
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
