import { readFileSync } from 'node:fs';
import { CommandError } from '../errors/command-error.ts';

/** Reads a file that a flag names. */
export function readFlagFile(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    // This keeps only the middle of a message such as "ENOENT: no such file or directory, open 'path'".
    const reason = (cause as Error).message.replace(/^E[A-Z]+: ([^,]+),.*/s, '$1');
    throw new CommandError(`error reading ${path}: ${reason}`, { cause });
  }
}
