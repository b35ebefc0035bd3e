// Decides when the Raft core runs: it collects proposals and reads into batches, and spreads a long backlog of outputs
// over several iterations of the event loop. Upstream: etcd-io/raft, node.go (run).
import type { Clock } from '@wherry/daemon';
import type { Raft } from '../../raft/raft.ts';
import type { Output } from '../../raft/types.ts';

/** Limits per event loop iteration, so that a long backlog after a start or pause does not block other work. */
const APPLIED_ENTRIES_PER_TURN = 500;
const APPLIED_BYTES_PER_TURN = 2 << 20;

export interface RaftLoopParts {
  readonly raft: Raft;
  readonly clock: Clock;
  /** Aborted once the member has stopped. */
  readonly stop: AbortSignal;
  /** Runs work unless the member has stopped, and stops the member if the work throws. */
  readonly guard: (work: () => void) => void;
  /** Turns the queued reads into one ReadIndex request, and returns its context; undefined if none is queued. */
  readonly startReadBatch: () => number | undefined;
  /** Whether outputs must stay in the core for now. They are taken after a later input. */
  readonly isHeldUp: () => boolean;
  readonly handleOutput: (output: Output) => void;
  /** Called after each round of outputs, also if there were none. */
  readonly afterOutputs: () => void;
}

/** `step`, `flush` and `takeOutputs` throw what the core or a handler throws, so their callers run them in `guard`. */
export class RaftLoop {
  readonly #parts: RaftLoopParts;
  /** Proposals of the current event loop iteration. */
  #toPropose: Buffer[] = [];
  #isFlushScheduled = false;
  #isTaking = false;
  #isTakeScheduled = false;

  constructor(parts: RaftLoopParts) {
    this.#parts = parts;
  }

  /** Gives the core one input, and handles what follows from it. */
  step(input: Parameters<Raft['step']>[0]): void {
    this.#parts.raft.step(input);
    this.takeOutputs();
  }

  /** Adds an encoded command to the next batch. */
  propose(data: Buffer): void {
    this.#toPropose.push(data);
    this.scheduleFlush();
  }

  /** Batches the requests of one socket read, so that they share one WAL write and one ReadIndex round. */
  scheduleFlush(): void {
    if (this.#isFlushScheduled) {
      return;
    }
    this.#isFlushScheduled = true;
    queueMicrotask(() => this.#parts.guard(() => this.flush()));
  }

  /** Gives the core the proposals and reads that have been collected. */
  flush(): void {
    const { raft, startReadBatch } = this.#parts;
    this.#isFlushScheduled = false;
    const data = this.#toPropose;
    this.#toPropose = [];
    if (data.length > 0) {
      raft.step({ kind: 'propose', data });
    }
    const context = startReadBatch();
    if (context !== undefined) {
      raft.step({ kind: 'read', context });
    }
    this.takeOutputs();
  }

  /** The member applies no entry until the returned function is called. */
  pauseApplying(): () => void {
    const { raft, guard } = this.#parts;
    raft.pauseApplying();
    return () => {
      raft.resumeApplying();
      guard(() => this.takeOutputs());
    };
  }

  /** Handles the core's outputs. Work beyond the per-iteration limits continues in the next event loop iteration. */
  takeOutputs(): void {
    const { raft, stop, handleOutput, afterOutputs } = this.#parts;
    // A handler may give the core another input. The loop below then takes its output too.
    if (this.#isTaking || stop.aborted) {
      return;
    }
    this.#isTaking = true;
    try {
      let entries = 0;
      let bytes = 0;
      while (this.#hasOutput && entries < APPLIED_ENTRIES_PER_TURN && bytes < APPLIED_BYTES_PER_TURN) {
        const output = raft.take();
        handleOutput(output);
        entries += output.apply.length;
        for (const { data } of output.apply) {
          bytes += data.length;
        }
      }
      if (this.#hasOutput) {
        this.#scheduleTake();
      }
      afterOutputs();
    } finally {
      this.#isTaking = false;
    }
  }

  get #hasOutput(): boolean {
    return this.#parts.raft.ready && !this.#parts.isHeldUp();
  }

  #scheduleTake(): void {
    if (this.#isTakeScheduled) {
      return;
    }
    this.#isTakeScheduled = true;
    this.#parts.clock.setTimer(0, () => {
      this.#isTakeScheduled = false;
      this.#parts.guard(() => this.takeOutputs());
    });
  }
}
