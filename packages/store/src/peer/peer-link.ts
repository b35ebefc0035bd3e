import { type Clock, declareWait, handshakeProblem, type Logger, type Timer } from '@wherry/daemon';
import { ByteReader, ByteWriter, exponentialBackoffMs, formatHostPort } from '@wherry/formats';
import { limitedWarnings, type Warn } from '../diagnostics/warnings.ts';
import type { Message, MessageOf } from '../raft/types.ts';
import type { Address } from '../replica/identity.ts';
import { beginFrame, endFrame } from '../schema/frames.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import { feedFrames } from '../transport/feed.ts';
import { writeMessage } from './peer-codec.ts';
import {
  CLUSTER_MISMATCH,
  type Hello,
  PEER_FRAME_BYTES_MAX,
  peerFrame,
  peerFrames,
  type Rejection,
  readRejection,
  writeHello,
} from './peer-frames.ts';
import { PeerRequests } from './peer-requests.ts';

/** Unsent bytes above which messages are dropped. Raft retries as needed. */
const OUT_BYTES_MAX = 64 << 20;
const RECONNECT_MS_MIN = 50;
const RECONNECT_MS_MAX = 1_000;
/** This wait lasts from the start of one dial to the start of the next. */
const REDIAL = declareWait({
  id: 'peer-redial',
  ms: 100,
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp/transport.go, DialRetryFrequency',
    length: '100 ms',
  },
  standing: { kind: 'short' },
});
/**
 * Timeout of the TLS and hello handshakes. Generous, because members that start together on a busy machine are slow,
 * and retries add load.
 */
const WELCOME_MS_MAX = 10_000;

export interface PeerLinkParts {
  readonly hello: () => Hello;
  /** The peer's candidate addresses, most likely first. */
  readonly addresses: () => readonly Address[];
  /** The addresses in the list of members, if probes are to go there. */
  readonly listed?: () => readonly Address[];
  /** Timeout of the TCP connect. */
  readonly dialTimeoutMs: number;
  readonly open: (address: Address) => ByteStream;
  /** Whether to reject a peer that has accepted the connection, given whether its log is empty. */
  readonly refuse: (isEmpty: boolean) => Rejection | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Up after the peer's welcome frame; down when the connection broke and one reconnect failed. */
  readonly onChange: (up: boolean) => void;
  /** The peer rejected this member. */
  readonly onRejected: (rejection: Rejection) => void;
}

/** The outgoing connection to one peer. It reconnects until closed. */
export class PeerLink {
  /** The metrics report these counts. */
  readonly counts = { sentBytes: 0, sentFailures: 0, disconnections: 0 };
  readonly #parts: PeerLinkParts;
  readonly #requests: PeerRequests;
  readonly #warn: Warn;
  #socket: ByteStream | undefined;
  readonly #snapshotSockets = new Set<ByteStream>();
  #accepted = false;
  /** Why the last connection ended; undefined if it was only closed. */
  #error: Error | undefined;
  /** Whether it was last logged as active. */
  #isActive = false;
  #failures = 0;
  #dialedMs = 0;
  /** Whether the last connection came as far as the hello frame. */
  #wasAnswered = false;
  /** Index of the current or last address tried. */
  #address = 0;
  /** The current or last address tried, as messages show it. */
  #target = '';
  #writer: ByteWriter | undefined;
  #timer: Timer | undefined;
  #closed = false;

  constructor(parts: PeerLinkParts) {
    this.#parts = parts;
    this.#requests = new PeerRequests(parts.clock);
    this.#warn = limitedWarnings(parts);
  }

  start(): void {
    this.#connect();
  }

  get isUp(): boolean {
    return this.#accepted;
  }

  /** Resolves to the peer's time, or to why it does not answer; to undefined if only its listed address was tried. */
  async probe(): Promise<number | Error | undefined> {
    const socket = this.#socket;
    if (!this.#accepted || socket === undefined) {
      return this.#failure;
    }
    const listed = this.#parts.listed?.() ?? [];
    const isListed = listed.some(({ host, port }) => formatHostPort(host, port) === this.#target);
    if (!isListed && listed[0] !== undefined) {
      return this.#tryAddress(listed[0]);
    }
    const response = await this.#requests.send((id) => {
      if (socket.writableLength <= OUT_BYTES_MAX) {
        socket.write(peerFrame(peerFrames.probe, undefined, id));
      }
    });
    if (response !== undefined) {
      return new ByteReader(response).varint();
    }
    return socket.destroyed ? this.#failure : new Error(`read tcp ${this.#target}: i/o timeout`);
  }

  /** Resolves to why no connection can be made; to undefined if one can. */
  async #tryAddress(address: Address): Promise<Error | undefined> {
    const { promise, resolve } = Promise.withResolvers<Error | undefined>();
    const socket = this.#parts.open(address);
    const timeout = new Error(`dial tcp ${formatHostPort(address.host, address.port)}: i/o timeout`);
    const timer = this.#parts.clock.setTimer(this.#parts.dialTimeoutMs, () => resolve(timeout));
    socket.on('secureConnect', () => resolve(undefined));
    socket.on('error', resolve);
    const error = await promise;
    timer.cancel();
    socket.destroy();
    return error;
  }

  get #failure(): Error {
    return new Error(handshakeProblem(this.#error ?? 'EOF'));
  }

  /** @returns false if there is no connection or its buffer is full */
  send(message: Message): boolean {
    const socket = this.#socket;
    const isFull = socket !== undefined && socket.writableLength > OUT_BYTES_MAX;
    if (isFull) {
      this.#warn({}, 'dropped internal Raft message since sending buffer is full (overloaded network)');
    }
    if (!this.#accepted || socket === undefined || isFull) {
      this.counts.sentFailures++;
      return false;
    }
    if (this.#writer === undefined) {
      this.#writer = new ByteWriter(1024);
      queueMicrotask(() => this.#flush());
    }
    const start = beginFrame(this.#writer, peerFrames.message, 0);
    writeMessage(this.#writer, message);
    endFrame(this.#writer, start);
    this.counts.sentBytes += this.#writer.length - start;
    return true;
  }

  /** Sends a request. Resolves to undefined if the peer is unreachable or does not respond. */
  request(payload: Buffer): Promise<Buffer | undefined> {
    const socket = this.#socket;
    if (!this.#accepted || socket === undefined || socket.writableLength > OUT_BYTES_MAX) {
      return Promise.resolve(undefined);
    }
    return this.#requests.send((id) => {
      socket.write(peerFrame(peerFrames.request, (writer) => writer.bytes(payload), id));
    });
  }

  /** Uses a separate connection, so that heartbeats do not queue behind the snapshot. */
  async sendSnapshot(message: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<boolean> {
    const socket = this.#open();
    if (socket === undefined) {
      return false;
    }
    this.#snapshotSockets.add(socket);
    try {
      const { welcome, done } = this.#readSnapshotReplies(socket);
      let onDrain = (): void => undefined;
      socket.on('drain', () => onDrain());
      const write = async (frame: Buffer) => {
        if (socket.write(frame)) {
          return;
        }
        const drained = Promise.withResolvers<void>();
        onDrain = drained.resolve;
        await Promise.race([drained.promise, done]);
      };
      if (!(await welcome)) {
        return false;
      }
      await write(peerFrame(peerFrames.snapshotBegin, (writer) => writeMessage(writer, message)));
      for await (const chunk of chunks) {
        if (socket.destroyed) {
          return false;
        }
        await write(peerFrame(peerFrames.snapshotChunk, (writer) => writer.bytes(chunk)));
      }
      await write(peerFrame(peerFrames.snapshotEnd));
      return await done;
    } finally {
      this.#snapshotSockets.delete(socket);
      socket.destroy();
    }
  }

  /** Restarts from the first address, unless the link is up. */
  addressesChanged(): void {
    if (this.#accepted || this.#closed) {
      return;
    }
    this.#failures = 0;
    this.#timer?.cancel();
    // Destroying the socket runs `#onClose`, which advances to address 0 and reconnects.
    this.#address = this.#socket === undefined ? 0 : -1;
    if (this.#socket !== undefined) {
      this.#socket.destroy();
    } else {
      this.#connect();
    }
  }

  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
    this.#socket?.destroy();
  }

  #flush(): void {
    const writer = this.#writer;
    this.#writer = undefined;
    if (writer !== undefined && this.#socket?.writable === true) {
      this.#socket.write(writer.finish());
    }
  }

  #connect(): void {
    if (this.#closed) {
      return;
    }
    const { clock, logger } = this.#parts;
    const socket = this.#open();
    if (socket === undefined) {
      this.#timer = clock.setTimer(RECONNECT_MS_MAX, () => this.#connect());
      return;
    }
    this.#socket = socket;
    const setDeadline = (timeoutMs: number) => {
      this.#timer = clock.setTimer(timeoutMs, () => socket.destroy(new Error(`dial tcp ${this.#target}: i/o timeout`)));
    };
    this.#dialedMs = clock.monotonicMs();
    this.#wasAnswered = false;
    setDeadline(this.#parts.dialTimeoutMs);
    socket.on('connect', () => {
      this.#timer?.cancel();
      setDeadline(WELCOME_MS_MAX);
    });
    feedFrames(socket, PEER_FRAME_BYTES_MAX, logger, (kind, id, payload) => {
      if (kind === peerFrames.response) {
        this.#requests.resolve(id, payload);
      } else if (kind === peerFrames.welcome) {
        this.#onWelcome(payload);
      } else if (kind === peerFrames.refused) {
        this.#onRejected(readRejection(payload));
      } else if (kind === peerFrames.ping) {
        socket.write(peerFrame(peerFrames.pong));
      }
    });
    socket.on('secureConnect', () => {
      this.#error = undefined;
      this.#wasAnswered = true;
    });
    socket.on('error', (error) => {
      this.#error = error;
      logger.debug({ err: error }, 'peer connection failed');
    });
    socket.on('close', () => this.#onClose());
  }

  /** Connects and sends the hello frame. Undefined if no address is known yet. */
  #open(): ByteStream | undefined {
    const addresses = this.#parts.addresses();
    const address = addresses[this.#address % Math.max(1, addresses.length)];
    if (address === undefined) {
      return undefined;
    }
    this.#target = formatHostPort(address.host, address.port);
    const socket = this.#parts.open(address);
    socket.on('secureConnect', () => {
      socket.write(peerFrame(peerFrames.hello, (writer) => writeHello(writer, this.#parts.hello())));
    });
    return socket;
  }

  #onRejected(rejection: Rejection): void {
    const { logger } = this.#parts;
    const { reason } = rejection;
    this.#error = new Error(reason);
    if (reason.startsWith(CLUSTER_MISMATCH)) {
      logger.warn({ reason }, 'request sent was ignored by remote peer due to cluster ID mismatch');
    } else {
      logger.error({ reason }, 'peer refused us');
    }
    this.#parts.onRejected(rejection);
  }

  #onWelcome([isEmpty]: Buffer): void {
    const refused = this.#parts.refuse(isEmpty === 1);
    if (refused !== undefined) {
      this.#parts.logger.error({ reason: refused.reason }, 'disconnected from a peer that lost its data');
      this.#socket?.destroy();
      return;
    }
    this.#timer?.cancel();
    this.#accepted = true;
    this.#failures = 0;
    if (!this.#isActive) {
      this.#parts.logger.info({}, 'peer became active');
    }
    this.#isActive = true;
    this.#parts.onChange(true);
  }

  /** Reconnects at once, and reports the peer as down only if that fails, so that a brief break starts no election. */
  #onClose(): void {
    this.#timer?.cancel();
    this.#requests.failAll();
    // A sender that only waits for `snapshotDone` would never notice that the peer's machine has restarted.
    if (this.#accepted) {
      for (const socket of this.#snapshotSockets) {
        socket.destroy();
      }
    }
    if (this.#closed) {
      return;
    }
    const wasUp = this.#accepted;
    this.#accepted = false;
    this.#socket = undefined;
    if (wasUp) {
      this.#parts.logger.warn({ err: this.#failure }, 'lost TCP streaming connection with remote peer');
      this.#connect();
      return;
    }
    if (this.#isActive) {
      this.#isActive = false;
      this.counts.disconnections++;
      this.#parts.logger.warn({ err: this.#failure }, 'peer became inactive (message send to peer failed)');
    }
    if (this.#failures === 0) {
      this.#parts.onChange(false);
    }
    this.#address++;
    const waitMs = this.#redialWaitMs();
    this.#failures++;
    this.#timer = this.#parts.clock.setTimer(waitMs, () => this.#connect());
  }

  /** A peer that answers and refuses gets a back-off, because both sides log each refusal. */
  #redialWaitMs(): number {
    const { clock } = this.#parts;
    if (!this.#wasAnswered) {
      return Math.max(0, this.#dialedMs + REDIAL.ms - clock.monotonicMs());
    }
    return exponentialBackoffMs(RECONNECT_MS_MIN, RECONNECT_MS_MAX, this.#failures);
  }

  /** Reads the snapshot receiver's replies. Both promises resolve to false if the connection ends first. */
  #readSnapshotReplies(socket: ByteStream): { readonly welcome: Promise<boolean>; readonly done: Promise<boolean> } {
    const welcome = Promise.withResolvers<boolean>();
    const done = Promise.withResolvers<boolean>();
    feedFrames(socket, PEER_FRAME_BYTES_MAX, this.#parts.logger, (kind) => {
      if (kind === peerFrames.welcome) {
        welcome.resolve(true);
      } else if (kind === peerFrames.snapshotDone) {
        done.resolve(true);
      } else if (kind === peerFrames.ping) {
        socket.write(peerFrame(peerFrames.pong));
      }
    });
    socket.on('error', (error) => this.#parts.logger.warn({ err: error }, 'snapshot not delivered'));
    socket.on('close', () => {
      welcome.resolve(false);
      done.resolve(false);
    });
    return { welcome: welcome.promise, done: done.promise };
  }
}
