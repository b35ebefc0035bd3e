import { rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import type { DelayQueue } from './delay-queue.ts';

/** Bytes that may wait in a lane before their sender is held back. */
const WAITING_BYTES_MAX = 1 << 20;

export type Target = { readonly host: string; readonly port: number } | { readonly path: string };

/**
 * Passes connections on to a target, each direction by a lane. A socket of its own is needed, for TLS and HTTP/2 work
 * differently on streams that the kernel knows nothing of.
 * @param path of the Unix socket to listen on; open when this returns
 */
export function relay(
  path: string,
  target: Target,
  lanes: () => { readonly in: DelayQueue; readonly out: DelayQueue },
): void {
  // One that a killed process left behind.
  rmSync(path, { force: true });
  const server = createServer({ allowHalfOpen: true }, (near) => {
    const far = connect({ ...target, allowHalfOpen: true });
    far.setNoDelay(true);
    const { in: incoming, out: outgoing } = lanes();
    join(near, far, outgoing);
    join(far, near, incoming);
  });
  server.listen(path);
  server.unref();
}

/** What happens to the one end is news to the other, and comes by the lane as well: a cut cable tells of no death. */
function join(from: Socket, to: Socket, lane: DelayQueue): void {
  const ease = () => void (lane.sizeBytes < WAITING_BYTES_MAX && !to.writableNeedDrain && from.resume());
  from.on('data', (chunk: Buffer) => {
    lane.pass(chunk.length, () => {
      to.write(chunk);
      ease();
    });
    if (lane.sizeBytes >= WAITING_BYTES_MAX || to.writableNeedDrain) from.pause();
  });
  to.on('drain', ease);
  from.on('end', () => lane.pass(0, () => to.end()));
  // Its close follows.
  from.on('error', () => undefined);
  from.on('close', () => lane.pass(0, () => to.destroy()));
  to.on('close', () => lane.close());
}
