// Writes the Raft core's outputs to the write-ahead log, and holds back the messages that depend on them.
//
// The problem. A write is durable only after a sync, which takes from a fraction of a millisecond to many. With one
// sync for each request, a member could accept only a few hundred or thousand writes a second.
//
// The idea. Group commit. While one batch is being synced, further outputs wait, and then form the next batch together.
// A single client waits for no timer, and the more clients write, the more of them share a sync.
//
// The invariant. Outputs become durable in order, and neither `durable` nor a message of `sendAfterPersist` comes
// before the sync that covers it. After a failed sync the content of the file is unknown, so the member stops.
//
// A member that reports a write while it is only in memory loses it with the power:
// `wherry lab run power-loss --simulate --bug ack-before-fsync`.
//
// Upstream: etcd, server/etcdserver/raft.go.

import type { Entry, HardState, Message, Output } from '../raft/types.ts';
import type { Wal, WalBatch } from '../wal/wal.ts';
import type { BlockingWrites } from './blocking-writes.ts';

export interface LogWriterEvents {
  /** Everything up to the output with this sequence is durable. */
  durable(sequence: number): void;
  send(message: Message): void;
  /** The disk failed and its content is unknown, so the member must stop. */
  failed(error: unknown): void;
}

export class LogWriter {
  readonly #wal: Wal;
  readonly #events: LogWriterEvents;
  readonly #blocking: BlockingWrites | undefined;
  /** The next batch, in the order of `sequence`. */
  #waiting: Output[] = [];
  /** Invariant: set whenever `#waiting` is not empty. */
  #running: Promise<void> | undefined;
  #isWriting = false;
  #stopped = false;

  constructor(wal: Wal, events: LogWriterEvents, blocking?: BlockingWrites) {
    this.#blocking = blocking;
    this.#wal = wal;
    this.#events = events;
  }

  /** Whether an output is not yet reported durable. */
  get isWriting(): boolean {
    return this.#isWriting;
  }

  add(output: Output): void {
    if (this.#stopped) {
      return;
    }
    const nothingToWrite = !needsDisk(output);
    if (nothingToWrite && output.sendAfterPersist.length === 0) {
      return;
    }
    if (nothingToWrite && this.#running === undefined) {
      for (const message of output.sendAfterPersist) {
        this.#events.send(message);
      }
      return;
    }
    this.#waiting.push(output);
    this.#isWriting = true;
    this.#running ??= this.#run();
  }

  /** Finishes the current write and drops the queued outputs, none of which was acknowledged. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#waiting = [];
    await this.#running;
  }

  async #run(): Promise<void> {
    try {
      while (this.#waiting.length > 0) {
        const mayBlock = this.#blocking?.allowed === true;
        if (mayBlock) {
          await this.#blocking?.gather();
        }
        const outputs = this.#takeBatch();
        const write = () => this.#wal.append(mergeOutputs(outputs), mayBlock);
        if (outputs.some(needsDisk)) {
          await (this.#blocking?.measure(write) ?? write());
        }
        if (this.#stopped) {
          return;
        }
        for (const output of outputs) {
          for (const message of output.sendAfterPersist) {
            this.#events.send(message);
          }
        }
        this.#isWriting = this.#waiting.length > 0;
        this.#events.durable((outputs.at(-1) as Output).sequence);
      }
    } catch (error) {
      this.#stopped = true;
      this.#events.failed(error);
    } finally {
      this.#running = undefined;
    }
  }

  /** Takes outputs up to the next snapshot install, which must be the first of its batch. */
  #takeBatch(): Output[] {
    const install = this.#waiting.findIndex((output, i) => i > 0 && output.install !== undefined);
    return this.#waiting.splice(0, install === -1 ? this.#waiting.length : install);
  }
}

function needsDisk(output: Output): boolean {
  return output.hardState !== undefined || output.entries.length > 0 || output.install !== undefined;
}

function mergeOutputs(outputs: readonly Output[]): WalBatch {
  const [first] = outputs;
  if (outputs.length === 1 && first !== undefined) {
    return first;
  }
  let hardState: HardState | undefined;
  const entries: Entry[] = [];
  for (const output of outputs) {
    if (output.hardState !== undefined) {
      hardState = output.hardState;
    }
    for (const entry of output.entries) {
      entries.push(entry);
    }
  }
  return { hardState, entries, install: first?.install };
}
