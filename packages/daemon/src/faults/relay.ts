import { rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { hasCode } from '@wherry/formats';
import type { DelayQueue } from './delay-queue.ts';

/** Queued bytes at which the sender is paused. */
const WAITING_BYTES_MAX = 1 << 20;

export type Target = { readonly host: string; readonly port: number } | { readonly path: string };

/**
 * Relays connections to `target`, with a delay queue per direction. A real socket is needed, because Node's TLS and
 * HTTP/2 behave differently on JavaScript streams.
 * @param path the Unix socket to listen on
 * @returns a function that connects through the relay
 */
export function relay(
  path: string,
  target: Target,
  createQueues: () => { readonly in: DelayQueue; readonly out: DelayQueue },
): () => Socket {
  // Remove a socket left by a killed process.
  rmSync(path, { force: true });
  // A Unix socket accepts connections in the order in which they were made.
  const unaccepted = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const [caller] = unaccepted;
    if (caller !== undefined) unaccepted.delete(caller);
    const upstream = connect({ ...target, allowHalfOpen: true });
    upstream.setNoDelay(true);
    const { in: incoming, out: outgoing } = createQueues();
    // Clients back off after a refusal, but not after a connection that was closed, so they must see which it was.
    upstream.once('error', (error) => {
      if (hasCode(error, 'ECONNREFUSED')) incoming.pass(0, () => caller?.destroy(error));
    });
    forward(client, upstream, outgoing, () => upstream.destroy());
    // The client reads the end and closes. Until then its writes are discarded: one that failed would make node:http2
    // hang, and `closeOnReset` cannot check a Unix socket.
    forward(upstream, client, incoming, () => client.removeAllListeners('data').end().resume());
  });
  server.listen(path);
  server.unref();
  return () => {
    const caller = connect({ path });
    unaccepted.add(caller);
    caller.once('error', () => unaccepted.delete(caller));
    return caller;
  };
}

/** Forwards one direction. End and close are queued too, so a partition also hides a peer's death. */
function forward(from: Socket, to: Socket, queue: DelayQueue, close: () => void): void {
  const resumeIfDrained = () => {
    if (queue.sizeBytes < WAITING_BYTES_MAX && !to.writableNeedDrain) from.resume();
  };
  from.on('data', (chunk: Buffer) => {
    queue.pass(chunk.length, () => {
      to.write(chunk);
      resumeIfDrained();
    });
    if (queue.sizeBytes >= WAITING_BYTES_MAX || to.writableNeedDrain) from.pause();
  });
  to.on('drain', resumeIfDrained);
  from.on('end', () => queue.pass(0, () => to.end()));
  // The 'close' event follows.
  from.on('error', () => undefined);
  from.on('close', () => queue.pass(0, close));
  to.on('close', () => queue.close());
}
