import type { Clock } from '@wherry/daemon';
import { getOrInsert, SizedCache, sha256 } from '@wherry/formats';

/** Upstream's size for an authorization webhook. The oldest answer is evicted. */
const ANSWERS_BYTES_MAX = 8 << 20;

/** The answers of a webhook or an authenticator, each until it expires. Keys are hashed, so that they are short and hold no token. */
export class AnswerCache<T extends object> {
  readonly #clock: Clock;
  readonly #answers = new SizedCache<{ readonly answer: T; readonly untilMs: number }>(ANSWERS_BYTES_MAX);
  readonly #asking = new Map<string, Promise<T>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The cached answer, or the promise of one call that all callers with this question share. */
  get(question: string, ask: () => Promise<T>, ttlMsOf: (answer: T) => number): T | Promise<T> {
    const key = sha256(question).toString('base64');
    const cached = this.#answers.get(key);
    if (cached !== undefined && this.#clock.monotonicMs() < cached.untilMs) {
      return cached.answer;
    }
    const keep = (answer: T): T => {
      const ttlMs = ttlMsOf(answer);
      const untilMs = this.#clock.monotonicMs() + ttlMs;
      if (ttlMs > 0) {
        this.#answers.set(key, { answer, untilMs }, JSON.stringify([answer]).length);
      }
      return answer;
    };
    return getOrInsert(this.#asking, key, () =>
      ask()
        .then(keep)
        .finally(() => this.#asking.delete(key)),
    );
  }
}
