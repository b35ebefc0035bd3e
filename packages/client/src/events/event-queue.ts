import { isNamespaceTerminating, isNotFound } from '@wherry/api';
import type { Logger, Scope } from '@wherry/daemon';

/** Events are best effort: beyond this many unsent ones, new events are dropped and counted. */
const PENDING_MAX = 1000;

/** Sends events one at a time in the background, so that callers never wait for them. */
export class EventQueue {
  readonly #scope: Scope;
  readonly #logger: Logger;
  readonly #pending: (() => Promise<void>)[] = [];
  #sending = false;
  #dropped = 0;

  constructor(scope: Scope, logger: Logger) {
    this.#scope = scope;
    this.#logger = logger;
  }

  add(send: () => Promise<void>): void {
    if (this.#pending.length >= PENDING_MAX) {
      this.#dropped++;
      return;
    }
    this.#pending.push(send);
    if (this.#sending) return;
    this.#sending = true;
    this.#scope.run('send events', async (signal) => {
      for (let next = this.#pending.shift(); next !== undefined && !signal.aborted; next = this.#pending.shift()) {
        try {
          await next();
        } catch (error) {
          // A failed event is not retried. Failure is expected when the namespace is terminating or deleted.
          const level = signal.aborted || isNamespaceTerminating(error) || isNotFound(error) ? 'debug' : 'warn';
          this.#logger[level]({ err: error, dropped: this.#dropped }, 'cannot write an event');
        }
      }
      this.#sending = false;
    });
  }
}
