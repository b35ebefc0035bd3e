import type { Logger } from '@wherry/daemon';
import type { RaftEvents } from '../diagnostics/raft-events.ts';
import type { Input, LogIndex, MessageOf, SnapshotMeta } from '../raft/types.ts';
import { isDiskBroken } from '../wal/disk.ts';
import type { Peers } from './peers.ts';
import type { ReceivedState, Snapshots, State } from './snapshots.ts';

export interface SnapshotTransfersParts {
  readonly snapshots: Snapshots;
  readonly peers: Peers;
  readonly events?: RaftEvents | undefined;
  readonly logger: Logger;
  readonly stop: AbortSignal;
  /** Steps the Raft core; does nothing once the member has stopped. */
  readonly step: (input: Input) => void;
  readonly fatal: (error: unknown) => void;
  /** Called when the disk has no space for a snapshot. */
  readonly full: () => void;
}

/** Connects the Raft core to snapshot files: taking, sending, receiving and installing them. */
export class SnapshotTransfers {
  readonly #parts: SnapshotTransfersParts;
  #taking: Promise<void> = Promise.resolve();
  /** A durable received snapshot that the core has yet to accept. */
  #received: { readonly meta: SnapshotMeta; readonly state: ReceivedState } | undefined;

  constructor(parts: SnapshotTransfersParts) {
    this.#parts = parts;
  }

  /** Whether the core is deciding on a received snapshot. Its output must be taken at once, or the state is discarded. */
  get hasReceived(): boolean {
    return this.#received !== undefined;
  }

  /** Starts taking a snapshot. Entries before `keepFrom` are dropped afterwards. */
  take(state: State, meta: SnapshotMeta, keepFrom: LogIndex): void {
    const { snapshots, stop, step, fatal, full } = this.#parts;
    const work = async () => {
      try {
        const taken = await snapshots.take(state, meta, stop);
        if (!taken) {
          full();
        } else if (!stop.aborted) {
          step({ kind: 'snapshotTaken', snapshot: meta, keepFrom });
        }
      } catch (error) {
        fatal(error);
      }
    };
    this.#taking = work();
  }

  async send(message: MessageOf<'installSnapshot'>): Promise<void> {
    const { snapshots, peers, events, logger, step } = this.#parts;
    const end = events?.sendingSnapshot(message.to);
    let delivered = false;
    try {
      const newest = await snapshots.open();
      if (newest !== undefined) {
        try {
          delivered = await peers.sendSnapshot({ ...message, snapshot: newest.meta }, newest);
        } finally {
          await newest.close();
        }
      }
    } catch (error) {
      logger.warn({ err: error, peer: message.to }, 'snapshot not delivered');
    }
    end?.(delivered);
    step({ kind: 'snapshotSent', peer: message.to, delivered });
  }

  /** Sends the snapshot that is being taken, or else the newest. */
  async sendOnceTaken(message: MessageOf<'installSnapshot'>): Promise<void> {
    await this.#taking;
    if (!this.#parts.stop.aborted) {
      await this.send(message);
    }
  }

  async receive(message: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<void> {
    const { snapshots, events, step, fatal } = this.#parts;
    const end = events?.receivingSnapshot(message.from);
    const state = await snapshots.receive(message.snapshot, chunks).catch((error: unknown) => {
      end?.(false);
      // A lost sender only fails this transfer, but a failed disk stops the member.
      if (isDiskBroken(error)) {
        fatal(error);
      }
      throw error;
    });
    end?.(true);
    this.#received = { meta: message.snapshot, state };
    step({ kind: 'message', message });
    // Still here if the core did not install it.
    this.#received?.state.mvcc.discard();
    this.#received = undefined;
  }

  /** Returns the received state once the core has decided to install it. */
  claim(meta: SnapshotMeta): ReceivedState {
    const received = this.#received;
    if (received?.meta.index !== meta.index) {
      throw new Error(`Snapshot ${meta.index} is to be installed but not here`);
    }
    this.#received = undefined;
    this.#parts.snapshots.installed(meta).catch((error: unknown) => this.#parts.fatal(error));
    return received.state;
  }

  /** Waits for a snapshot that is being taken. */
  async close(): Promise<void> {
    await this.#taking;
  }
}
