import { rmSync } from 'node:fs';
import { connect, createServer, Socket } from 'node:net';
import { hasCode } from '@wherry/formats';
import type { Link, LinkErrorListener } from './link.ts';

/** Queued bytes at which the sender is paused. */
const WAITING_BYTES_MAX = 1 << 20;

export type Target = { readonly host: string; readonly port: number } | { readonly path: string };

type CreateLink = (onError: LinkErrorListener) => Link;

/**
 * Relays connections to `target`, each through a link. A real socket is needed, because Node's TLS and HTTP/2 behave
 * differently on JavaScript streams.
 * @param path the Unix socket to listen on
 * @returns a function that connects through the relay
 */
export function relay(path: string, target: Target): (createLink: CreateLink) => Socket {
  // Remove a socket left by a killed process.
  rmSync(path, { force: true });
  // A Unix socket accepts connections in the order in which they were made.
  const unaccepted = new Map<Socket, CreateLink>();
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const [first] = unaccepted;
    if (first === undefined) {
      client.destroy();
      return;
    }
    const [caller, createLink] = first;
    unaccepted.delete(caller);
    join(caller, client, target, createLink);
  });
  server.listen(path);
  server.unref();
  return (createLink) => {
    const caller = connect({ path });
    unaccepted.set(caller, createLink);
    caller.once('error', () => unaccepted.delete(caller));
    return caller;
  };
}

/**
 * @param caller the daemon's socket
 * @param client its other end, in the relay
 */
function join(caller: Socket, client: Socket, target: Target, createLink: CreateLink): void {
  const upstream = new Socket({ allowHalfOpen: true });
  let isEstablished = false;
  const link = createLink((side, code) => {
    if (side === 'server') {
      upstream.destroy();
      return;
    }
    caller.destroy(Object.assign(new Error(`${isEstablished ? 'read' : 'connect'} ${code}`), { code }));
    client.destroy();
  });
  const closeIfOver = (): void => {
    if (client.destroyed && (upstream.destroyed || !isEstablished)) {
      link.close();
    }
  };
  client.on('close', closeIfOver);
  upstream.on('close', closeIfOver);
  // A client that gives up before the handshake is over has sent nothing.
  client.on('end', () => {
    if (!isEstablished) {
      client.destroy();
    }
  });
  // Clients back off after a refusal, but not after a connection that was closed, so they must see which it was.
  upstream.once('error', (error) => {
    if (hasCode(error, 'ECONNREFUSED')) {
      link.pass('in', () => caller.destroy(error));
    }
  });
  link.dial(() => {
    isEstablished = true;
    upstream.connect(target).setNoDelay(true);
  });
  forward(
    client,
    upstream,
    (run) => link.pass('out', run),
    () => upstream.destroy(),
  );
  // The client reads the end and closes. Until then its writes are discarded: one that failed would make node:http2
  // hang, and `closeOnReset` cannot check a Unix socket.
  const endClient = () => client.removeAllListeners('data').end().resume();
  forward(upstream, client, (run) => link.pass('in', run), endClient);
}

/** Forwards one direction. End and close pass the link too, so a partition also hides a peer's death. */
function forward(from: Socket, to: Socket, pass: (run: () => void) => void, close: () => void): void {
  let waitingBytes = 0;
  const resumeIfDrained = () => {
    if (waitingBytes < WAITING_BYTES_MAX && !to.writableNeedDrain) {
      from.resume();
    }
  };
  from.on('data', (chunk: Buffer) => {
    waitingBytes += chunk.length;
    pass(() => {
      waitingBytes -= chunk.length;
      to.write(chunk);
      resumeIfDrained();
    });
    if (waitingBytes >= WAITING_BYTES_MAX || to.writableNeedDrain) {
      from.pause();
    }
  });
  to.on('drain', resumeIfDrained);
  from.on('end', () => pass(() => to.end()));
  // The 'close' event follows.
  from.on('error', () => undefined);
  from.on('close', () => pass(close));
}
