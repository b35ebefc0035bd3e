import { createSocket } from 'node:dgram';
import { connect, isIPv6 } from 'node:net';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { Upstream } from './upstreams.ts';

export interface ExchangeOptions {
  readonly upstream: Upstream;
  readonly request: Buffer;
  readonly timeoutMs: number;
  readonly clock: Clock;
  /**
   * Whether a message is the response to the request. Over UDP other messages are skipped; over TCP they fail the
   * exchange.
   */
  readonly accepts: (response: Buffer) => boolean;
}

export type Exchange = (options: ExchangeOptions) => Promise<Buffer>;
export type Exchanges = Readonly<Record<'udp' | 'tcp', Exchange>>;

export const socketExchanges: Exchanges = { udp: exchangeUdp, tcp: exchangeTcp };

/** Sends one query over UDP from a new socket. With a random port and ID, a response is hard to spoof (RFC 5452). */
export function exchangeUdp({ upstream, request, timeoutMs, clock, accepts }: ExchangeOptions): Promise<Buffer> {
  const server = formatHostPort(upstream.address, upstream.port);
  return new Promise((resolve, reject) => {
    const socket = createSocket(isIPv6(upstream.address.replace(/%.*$/, '')) ? 'udp6' : 'udp4');
    let ended = false;
    const end = (act: () => void) => {
      if (ended) {
        return;
      }
      ended = true;
      timer.cancel();
      socket.close();
      act();
    };
    const fail = (why: string, cause?: Error) =>
      end(() => reject(new Error(`Cannot ask ${server} over UDP: ${why}`, { cause })));
    const timer = clock.setTimer(timeoutMs, () => fail(`no answer in ${timeoutMs} ms`));
    socket.on('error', (cause) => fail(cause.message, cause));
    socket.on('message', (response) => {
      if (accepts(response)) {
        end(() => resolve(response));
      }
    });
    // On a connected socket the kernel drops datagrams from other sources, and reports a closed port at once.
    socket.once('connect', () => socket.send(request));
    socket.connect(upstream.port, upstream.address);
  });
}

/** Sends one query over a new TCP connection, for responses that are too large for UDP. */
export function exchangeTcp({ upstream, request, timeoutMs, clock, accepts }: ExchangeOptions): Promise<Buffer> {
  const server = formatHostPort(upstream.address, upstream.port);
  return new Promise((resolve, reject) => {
    const socket = connect(upstream.port, upstream.address);
    const fail = (why: string, cause?: Error) => {
      timer.cancel();
      socket.destroy();
      reject(new Error(`Cannot ask ${server} over TCP: ${why}`, { cause }));
    };
    const timer = clock.setTimer(timeoutMs, () => fail(`no answer in ${timeoutMs} ms`));
    let received = Buffer.alloc(0);
    socket.on('error', (cause) => fail(cause.message, cause));
    socket.on('end', () => fail('connection closed'));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      // The two-byte length prefix limits this buffer to 64 KiB.
      const message = firstMessage(received);
      if (message === undefined) {
        return;
      }
      if (!accepts(message)) {
        fail('the answer is to another question');
        return;
      }
      timer.cancel();
      socket.destroy();
      resolve(message);
    });
    socket.on('connect', () => socket.write(framed(request)));
  });
}

/** Prefixes a message with its length, for TCP (RFC 1035, section 4.2.2). */
export function framed(message: Buffer): Buffer {
  const length = Buffer.alloc(2);
  length.writeUInt16BE(message.length);
  return Buffer.concat([length, message]);
}

/** The first complete message of a TCP stream. It occupies `2 + length` of the bytes. */
export function firstMessage(bytes: Buffer): Buffer | undefined {
  if (bytes.length < 2) {
    return undefined;
  }
  const end = 2 + bytes.readUInt16BE(0);
  return bytes.length < end ? undefined : bytes.subarray(2, end);
}
