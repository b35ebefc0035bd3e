import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { ServerConnection } from '../transport/undici-transport.ts';
import { loadKubeconfig } from './kubeconfig.ts';

/**
 * The connection of a kubeconfig file's current context.
 * @throws as `loadKubeconfig`, or when a file is unreadable
 */
export function readConnection(kubeconfig: string): ServerConnection {
  const readBeside = (path: string): string => readFileSync(resolve(dirname(kubeconfig), path), 'utf8');
  return loadKubeconfig(readFileSync(kubeconfig), readBeside).connection;
}
