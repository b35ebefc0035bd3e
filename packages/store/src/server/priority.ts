import { readdir } from 'node:fs/promises';
import { setPriority } from 'node:os';

/** A member starved of CPU looks dead to its peers, and a killed one needs CPU before its sockets close. */
const PRIORITY = -10;
/** Linux priorities are per thread, and the main thread waits for V8's garbage collection threads. */
const THREADS = '/proc/self/task';

/**
 * Raises this process's scheduling priority. Where Linux's autogroups are in effect, it counts only within the session.
 * @throws if that is not permitted
 */
export async function raisePriority(): Promise<void> {
  setPriority(PRIORITY);
  if (process.platform !== 'linux') {
    return;
  }
  for (const thread of await readdir(THREADS)) {
    setPriority(Number(thread), PRIORITY);
  }
}
