import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Node.js arguments that try one TCP connection. On failure the script prints the reason and exits with 1. */
export function connectArguments(root: string, host: string, port: number, limitMs: number): string[] {
  return ['-e', readFileSync(join(root, 'deploy/connect.cjs'), 'utf8'), host, String(port), String(limitMs)];
}
