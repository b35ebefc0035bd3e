import { existsSync, writeFileSync } from 'node:fs';

const NAME_FILE = '/proc/self/comm';

/** Makes `ps`, `top` and `pgrep` show this program and its arguments, instead of Node.js and its options. */
export function nameProcess(program: string, args: readonly string[]): void {
  process.title = [program, ...args].join(' ');
  // On Linux the title's first 15 characters have also become the name, with the start of the arguments.
  if (existsSync(NAME_FILE)) {
    writeFileSync(NAME_FILE, program);
  }
}
