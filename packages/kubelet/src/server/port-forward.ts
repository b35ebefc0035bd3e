// Port forwarding over a WebSocket's channels: for the i-th port, channel 2i carries data and 2i + 1 errors,
// and both begin with the port number as two little-endian bytes.

import { connect } from 'node:net';
import { type Duplex, duplexPair } from 'node:stream';
import { startProgram } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { ChannelSocket } from './channel-socket.ts';
import { HttpError } from './http-error.ts';

/** The protocols are in order of preference; the last is for clients that name none. */
export const portForwardChannelProtocols: readonly string[] = [
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
  'portforward.k8s.io',
  '',
];

export interface ForwardTarget {
  /** Addresses to try, in order. */
  readonly addresses: readonly string[];
  /** A process in the pod's network namespace, to reach its loopback. Undefined: only `addresses` are tried. */
  readonly pid: number | undefined;
}

const PORTS_MAX = 64;

export function portsOf(query: URLSearchParams): readonly number[] {
  const texts = [...query.getAll('port'), ...query.getAll('ports')].flatMap((text) => text.split(','));
  const ports = texts.map(Number);
  if (ports.length === 0) {
    throw new HttpError(400, 'query parameter "port" is required');
  }
  const bad = ports.findIndex((port) => !Number.isInteger(port) || port < 1 || port > 65_535);
  if (bad !== -1) {
    throw new HttpError(400, `invalid port "${texts[bad]}"`);
  }
  if (ports.length > PORTS_MAX) {
    throw new HttpError(400, `too many ports: ${ports.length}, at most ${PORTS_MAX}`);
  }
  return ports;
}

function dial(host: string, port: number): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, noDelay: true });
    socket.once('error', reject);
    socket.once('connect', () => {
      socket.off('error', reject);
      resolve(socket);
    });
  });
}

/** A program for the pod's network namespace that connects its stdio to a loopback port, in either IP family. */
function relayProgram(port: number): string {
  return `
const fail = (error) => { process.stderr.write(error.message); process.exit(1); };
const dial = (host, otherwise) => {
  const socket = require('node:net').connect(${port}, host);
  socket.once('error', otherwise);
  socket.once('connect', () => {
    socket.off('error', otherwise).on('error', fail);
    socket.on('close', () => process.stdin.destroy());
    process.stdin.pipe(socket).pipe(process.stdout);
  });
};
dial('127.0.0.1', (error) => dial('::1', () => fail(error)));
`;
}

/** Reaches servers that listen only on the pod's loopback, with one process for each connection. */
function dialInside(pid: number, port: number): Duplex {
  const child = startProgram('nsenter', [`--net=/proc/${pid}/ns/net`, process.execPath, '-e', relayProgram(port)]);
  const [outer, inner] = duplexPair();
  // Only the relay's exit code tells whether the stream ended normally.
  child.stdout.pipe(inner, { end: false });
  inner.pipe(child.stdin);
  const stderr: Buffer[] = [];
  child.stderr.on('data', (chunk: Buffer) => {
    stderr.push(chunk);
  });
  child.stdin.on('error', () => undefined);
  child.on('error', (error) => outer.destroy(error));
  child.on('close', (code) => {
    if (code === 0) {
      inner.end();
    } else {
      outer.destroy(new Error(Buffer.concat(stderr).toString('utf8') || `the relay ended with ${code}`));
    }
  });
  // The client may have left by then.
  outer.on('error', () => undefined);
  outer.on('close', () => child.kill());
  return outer;
}

/** A connection to a port of the pod. */
export async function dialPod({ addresses, pid }: ForwardTarget, port: number): Promise<Duplex> {
  const errors: unknown[] = [];
  for (const address of addresses) {
    try {
      return await dial(address, port);
    } catch (error) {
      errors.push(error);
    }
  }
  if (pid === undefined) {
    throw errors[0] ?? new Error('the pod has no address');
  }
  return dialInside(pid, port);
}

async function forwardOne(socket: ChannelSocket, index: number, port: number, opening: Promise<Duplex>): Promise<void> {
  const data = index * 2;
  try {
    const stream = await opening;
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      await socket.send(data, chunk);
    }
  } catch (error) {
    const message = messageOf(error);
    await socket.send(data + 1, Buffer.from(`error forwarding port ${port} to pod: ${message}`));
  }
}

/** Forwards all ports until each connection has closed or the client disconnects. */
export async function servePortForward(
  socket: ChannelSocket,
  ports: readonly number[],
  target: ForwardTarget,
): Promise<void> {
  const openings = ports.map((port) => dialPod(target, port));
  const streams = new Map<number, Promise<Duplex>>(openings.map((opening, index) => [index * 2, opening]));
  let order = Promise.resolve();
  const receive = (channel: number | undefined, payload: Buffer): void => {
    const stream = streams.get(channel ?? -1);
    if (stream === undefined) {
      return;
    }
    socket.pause();
    // Writes one message at a time, in order, with backpressure.
    order = order.then(async () => {
      try {
        const open = await stream;
        if (!open.destroyed) {
          await new Promise<void>((resolve) => open.write(payload, () => resolve()));
        }
      } catch {
        // `forwardOne` has reported this on the error channel.
      } finally {
        socket.resume();
      }
    });
  };
  socket.listen(receive, () => {
    for (const opening of openings) {
      opening.then(
        (stream) => stream.destroy(),
        () => undefined,
      );
    }
  });
  for (const [index, port] of ports.entries()) {
    const header = Buffer.from([port & 0xff, port >> 8]);
    await socket.send(index * 2, header);
    await socket.send(index * 2 + 1, header);
  }
  await Promise.all(
    ports.map((port, index) => forwardOne(socket, index, port, openings[index] ?? dialPod(target, port))),
  );
  socket.close();
}
