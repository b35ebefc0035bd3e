import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** For stores whose times are asserted: while other suites write images, one fdatasync on their disk can take 2 s. */
export const memoryDisk = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

/** A temporary folder with a fixed name, so that this user's next run finds the leftovers of a killed one. */
export function testFolder(name: string, place = tmpdir()): string {
  const user = process.getuid?.() ?? 0;
  return join(place, user === 0 ? `wherry-test-${name}` : `wherry-test-${user}-${name}`);
}
