import type { Clock, Logger } from '@wherry/daemon';
import { ByteReader, type ByteWriter, MalformedBytes } from '@wherry/formats';
import type { MessageOf } from '../raft/types.ts';
import type { PeerEvents } from '../replica/peers.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import { feedFrames } from '../transport/feed.ts';
import { ChunkQueue } from './chunk-queue.ts';
import { readMessage } from './peer-codec.ts';
import {
  CLUSTER_MISMATCH,
  type Hello,
  PEER_FRAME_BYTES_MAX,
  peerFrame,
  peerFrames,
  type Rejection,
  readHello,
  writeRejection,
} from './peer-frames.ts';

export interface PeerInboxParts {
  /** Why the sender is rejected; undefined if it is accepted. */
  readonly check: (hello: Hello) => Promise<Rejection | undefined>;
  /** Whether this member's log is empty; sent in the welcome frame. */
  readonly isEmpty: () => boolean;
  /** Writes the cluster's description for a joining member. */
  readonly describe: (writer: ByteWriter) => void;
  /** The remote address, for messages. */
  readonly remote: string;
  readonly clock: Clock;
  /** Undefined until the member has recovered. */
  readonly events: () => PeerEvents | undefined;
  /**
   * Handles a forwarded request.
   * @throws MalformedBytes
   */
  readonly handleRequest: (payload: Buffer) => Promise<Buffer>;
  readonly logger: Logger;
}

/** A connection that a peer opened. Its first frame must identify both ends. */
export class PeerInbox {
  readonly #stream: ByteStream;
  readonly #parts: PeerInboxParts;
  #hello: Hello | undefined;
  #accepted = false;
  /** Callbacks that wait for a pong. */
  #pongs: (() => void)[] = [];
  #snapshot: ChunkQueue | undefined;

  constructor(stream: ByteStream, parts: PeerInboxParts) {
    this.#stream = stream;
    this.#parts = parts;
  }

  start(): void {
    feedFrames(this.#stream, PEER_FRAME_BYTES_MAX, this.#parts.logger, (kind, id, payload) =>
      this.#frame(kind, id, payload),
    );
    this.#stream.on('error', (error) => this.#parts.logger.debug({ err: error }, 'peer connection failed'));
    this.#stream.on('close', () => this.#snapshot?.end(new Error('Connection lost in the middle of a snapshot')));
  }

  /** The peer's hello frame, once received. */
  get hello(): Hello | undefined {
    return this.#hello;
  }

  get remote(): string {
    return this.#parts.remote;
  }

  /** Pings the peer, because a connection to a dead host looks healthy. */
  isAlive(withinMs: number): Promise<boolean> {
    if (this.#stream.destroyed) {
      return Promise.resolve(false);
    }
    this.#stream.write(peerFrame(peerFrames.ping));
    return new Promise((resolve) => {
      const timer = this.#parts.clock.setTimer(withinMs, () => resolve(false));
      this.#pongs.push(() => {
        timer.cancel();
        resolve(true);
      });
      this.#stream.on('close', () => {
        timer.cancel();
        resolve(false);
      });
    });
  }

  close(): void {
    this.#stream.destroy();
  }

  #frame(kind: number, id: number, payload: Buffer): void {
    const events = this.#parts.events();
    if (this.#hello === undefined && kind === peerFrames.describeCluster) {
      this.#stream.write(peerFrame(peerFrames.cluster, (writer) => this.#parts.describe(writer)));
    } else if (this.#hello === undefined || kind === peerFrames.hello) {
      this.#onHello(kind, payload);
    } else if (kind === peerFrames.pong) {
      for (const onPong of this.#pongs.splice(0)) {
        onPong();
      }
    } else if (events === undefined || !this.#accepted) {
      return;
    } else if (kind === peerFrames.message) {
      const message = readMessage(new ByteReader(payload));
      if (message.from === this.#hello.from) {
        events.message(message);
      }
    } else if (kind === peerFrames.request) {
      void this.#respond(id, payload);
    } else if (kind === peerFrames.probe) {
      const nowMs = Math.round(this.#parts.clock.now());
      this.#stream.write(peerFrame(peerFrames.response, (writer) => writer.varint(nowMs), id));
    } else {
      this.#snapshotFrame(kind, payload, events);
    }
  }

  async #respond(id: number, payload: Buffer): Promise<void> {
    try {
      const response = await this.#parts.handleRequest(payload);
      if (this.#stream.writable) {
        this.#stream.write(peerFrame(peerFrames.response, (writer) => writer.bytes(response), id));
      }
    } catch (error) {
      if (!(error instanceof MalformedBytes)) {
        throw error;
      }
      this.#parts.logger.warn({ err: error, remote: this.remote }, 'connection closed: malformed peer request');
      this.#stream.destroy();
    }
  }

  #onHello(kind: number, payload: Buffer): void {
    if (kind !== peerFrames.hello || this.#hello !== undefined) {
      this.#refuse({ kind: 'wrongPeer', reason: 'the first frame, and no other, must be a hello' });
      return;
    }
    const hello = readHello(new ByteReader(payload));
    this.#hello = hello;
    // Pause while the hello is checked, so that the frames after it are not dropped.
    this.#stream.pause();
    void this.#parts.check(hello).then((rejection) => {
      this.#stream.resume();
      if (rejection !== undefined) {
        this.#refuse(rejection);
        return;
      }
      this.#accepted = true;
      const isEmpty = this.#parts.isEmpty();
      this.#stream.write(peerFrame(peerFrames.welcome, (writer) => writer.u8(Number(isEmpty))));
    });
  }

  #refuse(rejection: Rejection): void {
    this.#parts.logger.warn({ reason: rejection.reason, remote: this.remote }, refusalMessage(rejection));
    this.#stream.end(peerFrame(peerFrames.refused, (writer) => writeRejection(writer, rejection)));
  }

  #snapshotFrame(kind: number, payload: Buffer, events: PeerEvents): void {
    switch (kind) {
      case peerFrames.snapshotBegin: {
        const message = readMessage(new ByteReader(payload));
        if (message.kind !== 'installSnapshot' || message.from !== this.#hello?.from || this.#snapshot !== undefined) {
          throw new MalformedBytes('a snapshot was announced wrongly');
        }
        this.#snapshot = new ChunkQueue(
          () => this.#stream.pause(),
          () => this.#stream.resume(),
        );
        void this.#receive(message, this.#snapshot, events);
        return;
      }
      case peerFrames.snapshotChunk:
        this.#snapshot?.push(payload);
        return;
      case peerFrames.snapshotEnd:
        this.#snapshot?.end();
        return;
      default:
        throw new MalformedBytes(`unknown peer frame ${kind}`);
    }
  }

  async #receive(message: MessageOf<'installSnapshot'>, chunks: ChunkQueue, events: PeerEvents): Promise<void> {
    try {
      await events.snapshot(message, chunks);
      this.#stream.end(peerFrame(peerFrames.snapshotDone));
    } catch (error) {
      this.#parts.logger.warn({ err: error, from: message.from }, 'snapshot not received');
      this.#stream.destroy();
    }
  }
}

function refusalMessage({ kind, reason }: Rejection): string {
  if (kind === 'removed') {
    return 'rejected stream from remote peer because it was removed';
  }
  return reason.startsWith(CLUSTER_MISMATCH) ? 'request cluster ID mismatch' : 'peer refused';
}
