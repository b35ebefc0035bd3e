import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Clock } from '@wherry/daemon';
import type { Endpoint } from '../../plan/endpoints.ts';
import type { Listener, ListenerOptions } from './listener.ts';
import type { ConnectionMemory } from './read-memory.ts';

/** Connect timeouts of the successive attempts, as in the userspace mode that kube-proxy once had. */
const DIAL_MS = [250, 500, 1000, 2000];
const BACKLOG = 1024;

/** Accepts TCP connections and relays each to an endpoint. */
export class TcpListener implements Listener {
  readonly #options: ListenerOptions;
  readonly #server: Server;

  constructor(options: ListenerOptions) {
    this.#options = options;
    this.#server = createServer({ allowHalfOpen: true, pauseOnConnect: true, noDelay: true }, (client) =>
      this.#serve(client),
    );
  }

  async open(): Promise<void> {
    const { address, port } = this.#options;
    await once(this.#server.listen({ host: address, port, backlog: BACKLOG, ipv6Only: true }), 'listening');
    // A later accept can fail (out of file descriptors). The server keeps listening.
    this.#server.on('error', () => undefined);
  }

  /** Established connections keep their endpoint, so there is nothing to do. */
  refresh(): void {}

  close(): void {
    this.#server.close();
  }

  #serve(client: Socket): void {
    const { chooser, kind, clock, load, memory, admits } = this.#options;
    const clientIp = client.remoteAddress;
    if (load.full || clientIp === undefined || !admits(clientIp)) {
      client.resetAndDestroy();
      return;
    }
    const unregister = load.add(() => client.destroy());
    client.once('close', unregister);
    client.on('error', () => client.destroy());
    const reader = memory.forConnection();
    client.once('close', () => reader.release());
    dial(chooser.candidates(kind, clientIp), client, reader, clock, (endpoint, upstream) => {
      chooser.chosen(clientIp, endpoint);
      join(client, upstream);
    });
  }
}

/** Tries the candidates in order until one accepts. If none does, the client's connection is reset. */
function dial(
  candidates: readonly Endpoint[],
  client: Socket,
  memory: ConnectionMemory,
  clock: Clock,
  accepted: (endpoint: Endpoint, upstream: Socket) => void,
  attempt = 0,
): void {
  // With fewer endpoints than attempts, endpoints are tried again, as a lost SYN would be retransmitted.
  const endpoint = candidates[attempt % Math.max(candidates.length, 1)];
  const timeoutMs = DIAL_MS[attempt];
  if (endpoint === undefined || timeoutMs === undefined) {
    client.resetAndDestroy();
    return;
  }
  if (client.destroyed) {
    return;
  }
  const upstream = connectFor(client, endpoint, memory);
  const next = () => {
    timer.cancel();
    upstream.destroy();
    dial(candidates, client, memory, clock, accepted, attempt + 1);
  };
  const timer = clock.setTimer(timeoutMs, next);
  upstream.once('error', next);
  upstream.once('connect', () => {
    timer.cancel();
    upstream.off('error', next);
    accepted(endpoint, upstream);
  });
}

/** Connects to the endpoint and relays its data to the client, pausing reads while the client's socket is full. */
function connectFor(client: Socket, { ip, port }: Endpoint, memory: ConnectionMemory): Socket {
  let isWaiting = false;
  const resume = () => {
    if (!isWaiting || client.writableLength > 0) {
      return;
    }
    isWaiting = false;
    upstream.resume();
  };
  const upstream = connect({
    host: ip,
    port,
    allowHalfOpen: true,
    noDelay: true,
    onread: {
      buffer: () => memory.buffer,
      callback: (sizeBytes, data) => {
        client.write(data.subarray(0, sizeBytes), resume);
        isWaiting = client.writableLength > 0;
        if (!isWaiting) {
          memory.adapt(sizeBytes);
        }
        return !isWaiting;
      },
    },
  });
  return upstream;
}

function join(client: Socket, upstream: Socket): void {
  upstream.on('error', () => client.resetAndDestroy());
  upstream.once('close', () => client.destroy());
  client.once('close', () => upstream.destroy());
  if (client.destroyed) {
    upstream.destroy();
    return;
  }
  client.pipe(upstream);
  upstream.once('end', () => client.end());
}
