import { createSocket, type RemoteInfo, type Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, isIPv6, type Socket } from 'node:net';
import { type Clock, type Logger, listenOn } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { firstMessage, framed } from '../forward/exchange.ts';
import type { Protocol } from './handler.ts';

/** Concurrent TCP connections; further ones are closed. */
const CONNECTIONS_MAX = 512;
/** CoreDNS's idle timeout for TCP connections. */
const IDLE_MS_MAX = 10_000;
/** Concurrent queries of one connection. Reading pauses beyond that. */
const PIPELINED_MAX = 64;
/** Concurrent UDP queries. Further ones are dropped, and their clients retry. */
const DATAGRAMS_MAX = 4096;

export interface DnsServerOptions {
  readonly host: string;
  /** With 0 the kernel chooses the port; see `DnsServer.port`. */
  readonly port: number;
  readonly handle: (request: Buffer, protocol: Protocol) => Promise<Buffer | undefined>;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface DnsServer {
  readonly port: number;
  close(): Promise<void>;
}

/** Listens on one address over UDP and TCP. */
export async function startDnsServer(options: DnsServerOptions): Promise<DnsServer> {
  const connections = new Set<Socket>();
  const tcp = createServer({ allowHalfOpen: true }, (socket) => {
    connections.add(socket);
    socket.on('close', () => connections.delete(socket));
    serveConnection(options, socket);
  });
  tcp.maxConnections = CONNECTIONS_MAX;
  const { host, logger } = options;
  const { port } = await listenOn(tcp, { host, port: options.port }, `${host}:${options.port} (TCP)`);
  tcp.on('error', (error) => logger.error({ err: error }, 'TCP listener failed'));
  const closeTcp = () =>
    new Promise<void>((resolve) => {
      tcp.close(() => resolve());
      for (const socket of connections) {
        socket.destroy();
      }
    });
  const udp = createSocket(isIPv6(host) ? 'udp6' : 'udp4');
  try {
    const bound = once(udp, 'listening');
    udp.bind(port, host);
    await bound;
  } catch (cause) {
    udp.close();
    await closeTcp();
    // The kernel chose a port that is free for TCP, but it may be in use for UDP.
    if (options.port === 0 && (cause as NodeJS.ErrnoException).code === 'EADDRINUSE') {
      return startDnsServer(options);
    }
    throw new Error(`Cannot listen on ${host}:${port} (UDP): ${messageOf(cause)}`, { cause });
  }
  const closeUdp = serveDatagrams(options, udp);
  return {
    port,
    close: async () => {
      await Promise.all([closeUdp(), closeTcp()]);
    },
  };
}

/** @returns a function that closes the socket */
function serveDatagrams({ handle, logger }: DnsServerOptions, socket: UdpSocket): () => Promise<void> {
  let inFlight = 0;
  let closed = false;
  socket.on('error', (error) => logger.error({ err: error }, 'UDP listener failed'));
  socket.on('message', (request: Buffer, from: RemoteInfo) => {
    if (inFlight >= DATAGRAMS_MAX) {
      return;
    }
    inFlight++;
    handle(request, 'udp')
      .then((response) => {
        if (response === undefined || closed) {
          return;
        }
        socket.send(response, from.port, from.address, (error) => {
          if (error !== null) {
            logger.debug({ err: error, to: from.address }, 'cannot send a response');
          }
        });
      })
      .catch((error: unknown) => logger.error({ err: error, from: from.address }, 'cannot answer'))
      .finally(() => inFlight--);
  });
  return () =>
    new Promise((resolve) => {
      closed = true;
      socket.close(resolve);
    });
}

function serveConnection({ handle, clock, logger }: DnsServerOptions, socket: Socket): void {
  let received: Buffer = Buffer.alloc(0);
  let inFlight = 0;
  let ended = false;
  let idle = clock.setTimer(IDLE_MS_MAX, () => socket.destroy());
  const resetIdleTimer = () => {
    idle.cancel();
    if (!socket.destroyed) {
      idle = clock.setTimer(IDLE_MS_MAX, () => socket.destroy());
    }
  };
  const answer = async (request: Buffer) => {
    const response = await handle(request, 'tcp');
    if (response !== undefined && socket.writable) {
      socket.write(framed(response));
    }
  };
  const processQueries = () => {
    while (inFlight < PIPELINED_MAX) {
      const request = firstMessage(received);
      if (request === undefined) {
        break;
      }
      received = received.subarray(2 + request.length);
      inFlight++;
      answer(request)
        .catch((error: unknown) => {
          logger.error({ err: error, from: socket.remoteAddress }, 'cannot answer');
          socket.destroy();
        })
        .finally(() => {
          inFlight--;
          processQueries();
        });
    }
    if (inFlight >= PIPELINED_MAX) {
      socket.pause();
    } else if (socket.isPaused()) {
      socket.resume();
    }
    if (ended && inFlight === 0) {
      socket.end();
    }
  };
  socket.on('data', (chunk: Buffer) => {
    resetIdleTimer();
    received = received.length === 0 ? chunk : Buffer.concat([received, chunk]);
    processQueries();
  });
  // A client may half-close its connection and still wait for responses.
  socket.on('end', () => {
    ended = true;
    processQueries();
  });
  socket.on('error', (error) => logger.debug({ err: error, from: socket.remoteAddress }, 'TCP client failed'));
  socket.on('close', () => idle.cancel());
}
