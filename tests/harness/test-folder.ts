import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A temporary folder with a fixed name, so that this user's next run finds the leftovers of a killed one. */
export function testFolder(name: string): string {
  const user = process.getuid?.() ?? 0;
  return join(tmpdir(), user === 0 ? `wherry-test-${name}` : `wherry-test-${user}-${name}`);
}
