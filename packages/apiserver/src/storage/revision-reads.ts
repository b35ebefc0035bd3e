import { canceled } from './store-errors.ts';

interface Caller {
  readonly signal: AbortSignal | undefined;
  readonly answer: PromiseWithResolvers<number>;
}

/**
 * Reads the store's revision for consistent reads. Requests that run in step share one read, which is sent after the
 * last of them has asked. No read waits for an earlier one, so a silent member stalls only its share of the reads.
 */
export class RevisionReads {
  readonly #read: (signal: AbortSignal | undefined) => Promise<number>;
  #callers: Caller[] = [];

  /** @param read rejects when its signal aborts */
  constructor(read: (signal: AbortSignal | undefined) => Promise<number>) {
    this.#read = read;
  }

  /** Rejects as soon as the signal aborts, also if the read goes on for others. */
  current(signal: AbortSignal | undefined): Promise<number> {
    if (this.#callers.length === 0) {
      void Promise.resolve().then(() => this.#send());
    }
    const answer = Promise.withResolvers<number>();
    this.#callers.push({ signal, answer });
    return answer.promise;
  }

  #send(): void {
    const callers = this.#callers;
    this.#callers = [];
    const [only] = callers;
    if (only !== undefined && callers.length === 1) {
      this.#read(only.signal).then(only.answer.resolve, only.answer.reject);
      return;
    }
    const revision = this.#read(undefined);
    for (const caller of callers) {
      void answerWith(revision, caller);
    }
  }
}

async function answerWith(revision: Promise<number>, { signal, answer }: Caller): Promise<void> {
  const cancel = (): void => answer.reject(canceled(signal?.reason));
  if (signal?.aborted) {
    cancel();
  }
  signal?.addEventListener('abort', cancel);
  try {
    answer.resolve(await revision);
  } catch (error) {
    answer.reject(error);
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}
