import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/** Where a path leads through its links, also if its last parts do not exist yet. Only such paths can be compared. */
export function realPathOf(path: string): string {
  if (existsSync(path)) {
    return realpathSync.native(path);
  }
  const absolute = resolve(path);
  return join(realPathOf(dirname(absolute)), basename(absolute));
}
