import { readFileSync } from 'node:fs';
import { CommandError } from '../errors/command-error.ts';

/** Reads a file that a flag names. */
export function readFlagFile(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    // Of "ENOENT: no such file or directory, open 'path'", the middle.
    const reason = (cause as Error).message.replace(/^E[A-Z]+: ([^,]+),.*/s, '$1');
    throw new CommandError(`error reading ${path}: ${reason}`, { cause });
  }
}
