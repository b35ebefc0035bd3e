import { lstatSync } from 'node:fs';
import { chmod, rm } from 'node:fs/promises';
import type { Server } from 'node:net';
import { closerOf, listenOn } from './listen.ts';

/**
 * Listens on a Unix socket that only its owner can open.
 * @returns a function that closes the server
 */
export async function listenOnPrivateSocket(server: Server, path: string): Promise<() => Promise<void>> {
  const close = closerOf(server);
  // A killed process leaves its socket. Any other file stays, and listening fails.
  if (lstatSync(path, { throwIfNoEntry: false })?.isSocket()) {
    await rm(path, { force: true });
  }
  await listenOn(server, { path });
  await chmod(path, 0o600);
  return close;
}
