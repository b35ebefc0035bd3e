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

/**
 * Group commit: while one batch is being written, outputs queue for the next. `sendAfterPersist` messages are sent, in
 * order, once their output is durable.
 */
export class LogWriter {
  readonly #wal: Wal;
  readonly #events: LogWriterEvents;
  readonly #blocking: BlockingWrites | undefined;
  #waiting: Output[] = [];
  #running: Promise<void> | undefined;
  #stopped = false;

  constructor(wal: Wal, events: LogWriterEvents, blocking?: BlockingWrites) {
    this.#blocking = blocking;
    this.#wal = wal;
    this.#events = events;
  }

  add(output: Output): void {
    if (this.#stopped) return;
    const nothingToWrite = !needsDisk(output);
    if (nothingToWrite && output.sendAfterPersist.length === 0) return;
    if (nothingToWrite && this.#running === undefined) {
      for (const message of output.sendAfterPersist) this.#events.send(message);
      return;
    }
    this.#waiting.push(output);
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
        if (mayBlock) await this.#blocking?.gather();
        const outputs = this.#takeBatch();
        const write = () => this.#wal.append(mergeOutputs(outputs), mayBlock);
        if (outputs.some(needsDisk)) await (this.#blocking?.measure(write) ?? write());
        if (this.#stopped) return;
        for (const output of outputs) for (const message of output.sendAfterPersist) this.#events.send(message);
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
  if (outputs.length === 1 && first !== undefined) return first;
  let hardState: HardState | undefined;
  const entries: Entry[] = [];
  for (const output of outputs) {
    if (output.hardState !== undefined) hardState = output.hardState;
    for (const entry of output.entries) entries.push(entry);
  }
  return { hardState, entries, install: first?.install };
}
