import { connectionError } from '@wherry/client';
import type { TcpOptions } from '@wherry/daemon';
import type { ByteStream } from '@wherry/store/member';
import type { Budget } from '../capacity/budget.ts';
import { WINDOW_BYTES } from '../network/chunk-queue.ts';
import type { Network, NetworkHost } from '../network/network.ts';

/** What listens at an address of the store. */
export interface StreamServer {
  /** The server is charged for what it reads and writes. Only the port for clients has a budget. */
  readonly budget?: Budget;
  accept(stream: ByteStream, remote: string): void;
}

/** Connects like `tls.connect`. The handshake takes one round trip, and needs a server that is not paused. */
export function openStream(network: Network, host: NetworkHost, address: string, options: TcpOptions): ByteStream {
  const connection = network.connect<StreamServer>(host, address, options);
  const client = new SimulatedStream(connection.toServer, () => connection.close('client'));
  const server = new SimulatedStream(connection.toClient, () => connection.close('server'));
  client.other = server;
  server.other = client;
  connection.onServerReset = () => server.otherClosed();
  connection.onClientReset = (code) => {
    if (code === 'ECONNRESET') {
      client.otherClosed();
    } else {
      client.destroy(connectionError(code, `connect ${code} ${address}`));
    }
  };
  connection.toServer((listener) => {
    connection.toClient(() => {
      client.emit('connect');
      client.emit('secureConnect');
    });
    server.budget = listener.budget;
    listener.accept(server, host.machine);
  });
  return client;
}

/** One end of a connection. As in Node.js, no method calls a listener before it returns. */
class SimulatedStream implements ByteStream {
  other: SimulatedStream = this;
  destroyed = false;
  budget: Budget | undefined;
  /** The payments that are due, in order. */
  #paying: Promise<void> | undefined;
  #unreadBytes = 0;
  #needsDrain = false;
  #isPaused = false;
  /** What has arrived and is not read yet; undefined is the end. */
  readonly #arrived: (Buffer | undefined)[] = [];
  readonly #listeners = new Map<string, ((value: never) => void)[]>();
  readonly #send: (receive: () => void) => void;
  readonly #close: () => void;

  constructor(send: (receive: () => void) => void, close: () => void) {
    this.#send = send;
    this.#close = close;
  }

  get writable(): boolean {
    return !this.destroyed;
  }

  get writableLength(): number {
    return Math.max(0, this.#unreadBytes - WINDOW_BYTES);
  }

  write(bytes: Buffer): boolean {
    if (this.destroyed) {
      return false;
    }
    this.#unreadBytes += bytes.length;
    this.#afterPaying(bytes, 0, () => this.#send(() => this.other.#receive(bytes)));
    this.#needsDrain ||= this.writableLength > 0;
    return !this.#needsDrain;
  }

  end(bytes: Buffer): void {
    this.write(bytes);
    this.destroy();
  }

  destroy(error?: Error): void {
    if (this.destroyed) {
      return;
    }
    this.destroyed = true;
    this.#close();
    queueMicrotask(() => {
      if (error !== undefined) {
        this.emit('error', error);
      }
      this.emit('close');
    });
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    queueMicrotask(() => this.#read());
  }

  on(event: string, listener: (value: never) => void): void {
    this.#listeners.set(event, [...(this.#listeners.get(event) ?? []), listener]);
  }

  emit(event: string, value?: unknown): void {
    for (const listener of this.#listeners.get(event) ?? []) {
      listener(value as never);
    }
  }

  otherClosed(): void {
    this.#arrive(undefined);
  }

  #receive(bytes: Buffer): void {
    this.#afterPaying(bytes, this.budget?.costs.requestMs ?? 0, () => this.#arrive(bytes));
  }

  /** If the budget has no limit and no earlier charge is pending, `then` is called at once. */
  #afterPaying(bytes: Buffer, requestMs: number, then: () => void): void {
    const { budget } = this;
    if (budget === undefined || (!budget.isLimited && this.#paying === undefined)) {
      then();
      return;
    }
    const pay = async (earlier: Promise<void> | undefined): Promise<void> => {
      await earlier;
      await budget.spend(requestMs);
      await budget.transfer({ objects: 0, sizeBytes: bytes.length });
      if (this.#paying === paying) {
        this.#paying = undefined;
      }
      then();
    };
    const paying = pay(this.#paying);
    this.#paying = paying;
  }

  #arrive(bytes: Buffer | undefined): void {
    this.#arrived.push(bytes);
    this.#read();
  }

  #read(): void {
    while (this.#arrived.length > 0 && !this.#isPaused && !this.destroyed) {
      const bytes = this.#arrived.shift();
      if (bytes === undefined) {
        this.destroy();
      } else {
        this.#take(bytes);
      }
    }
  }

  #take(bytes: Buffer): void {
    const { other } = this;
    other.#unreadBytes -= bytes.length;
    if (other.#needsDrain && other.writableLength === 0) {
      other.#needsDrain = false;
      this.#send(() => other.emit('drain'));
    }
    this.emit('data', bytes);
  }
}
