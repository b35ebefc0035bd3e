import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Arguments for Node that try one TCP connection. When that fails, it prints why and exits with 1. */
export function connectArguments(root: string, host: string, port: number, limitMs: number): string[] {
  return ['-e', readFileSync(join(root, 'deploy/connect.cjs'), 'utf8'), host, String(port), String(limitMs)];
}
