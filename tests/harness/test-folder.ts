import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A temporary folder with a fixed name, by which the next run of this user finds what a killed run left. */
export function testFolder(name: string): string {
  const user = process.getuid?.() ?? 0;
  return join(tmpdir(), user === 0 ? `wherry-test-${name}` : `wherry-test-${user}-${name}`);
}
