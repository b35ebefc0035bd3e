import { isNamespaceTerminating, isNotFound, StatusError } from '@wherry/api';
import type { Logger, Scope } from '@wherry/daemon';

export interface EventLimits {
  /** Events are best effort: beyond this many unsent ones, new events are dropped and counted. */
  readonly pendingMax: number;
  /** With more than one writer, events may be written out of order. */
  readonly writersMax: number;
  /** While this holds, few events are written at once, so that the client's other requests go first. */
  readonly isBusy?: (() => boolean) | undefined;
}

/** The limits of client-go's recorder of core/v1 Events. */
const SEQUENTIAL: EventLimits = { pendingMax: 1_000, writersMax: 1 };
/** Each writer stands for this many unsent events. */
const PENDING_PER_WRITER = { idle: 8, busy: 500 };

type Send = () => Promise<void>;

/** Sends events in the background, so that callers never wait for them. */
export class EventQueue {
  readonly #scope: Scope;
  readonly #logger: Logger;
  readonly #limits: EventLimits;
  /** The queue is two stacks, because `shift` copies a long array. */
  #added: Send[] = [];
  #next: Send[] = [];
  #writers = 0;
  #dropped = 0;

  constructor(scope: Scope, logger: Logger, limits = SEQUENTIAL) {
    this.#scope = scope;
    this.#logger = logger;
    this.#limits = limits;
  }

  add(send: Send): void {
    const { pendingMax } = this.#limits;
    if (this.#pending >= pendingMax) {
      if (this.#dropped++ % pendingMax === 0) {
        this.#logger.info({ pendingMax, dropped: this.#dropped }, 'too many unsent events, dropping new ones');
      }
      return;
    }
    this.#added.push(send);
    this.#startWriter();
  }

  get #pending(): number {
    return this.#added.length + this.#next.length;
  }

  get #writersWanted(): number {
    const { writersMax, isBusy } = this.#limits;
    return Math.min(writersMax, Math.ceil(this.#pending / PENDING_PER_WRITER[isBusy?.() ? 'busy' : 'idle']));
  }

  #startWriter(): void {
    if (this.#writers >= this.#writersWanted) {
      return;
    }
    this.#writers++;
    this.#scope.run('send events', (signal) => this.#write(signal));
  }

  async #write(signal: AbortSignal): Promise<void> {
    while (this.#writers <= this.#writersWanted && !signal.aborted) {
      const send = this.#take();
      this.#startWriter();
      try {
        await send?.();
      } catch (error) {
        // Failure is expected when the namespace is terminating or deleted.
        const level = signal.aborted || isNamespaceTerminating(error) || isNotFound(error) ? 'debug' : 'warn';
        const message =
          error instanceof StatusError
            ? 'Server rejected event (will not retry!)'
            : 'Unable to write event (retry limit exceeded!)';
        this.#logger[level]({ err: error, dropped: this.#dropped }, message);
      }
    }
    this.#writers--;
  }

  #take(): Send | undefined {
    if (this.#next.length === 0) {
      this.#next = this.#added.reverse();
      this.#added = [];
    }
    return this.#next.pop();
  }
}
