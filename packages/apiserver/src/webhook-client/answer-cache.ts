import { hash } from 'node:crypto';
import type { Clock } from '@wherry/daemon';
import { getOrInsert, setNewest } from '@wherry/formats';

/** Upstream's size for an authorization webhook. The oldest answer is evicted. */
const ANSWERS_MAX = 8_192;

/** A webhook's answers, each until it expires. Keys are hashed, so that they are short and hold no token. */
export class AnswerCache<T extends object> {
  readonly #clock: Clock;
  readonly #answers = new Map<string, { readonly answer: T; readonly untilMs: number }>();
  readonly #asking = new Map<string, Promise<T>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The cached answer, or the promise of one call that all callers with this question share. */
  get(question: string, ask: () => Promise<T>, ttlMsOf: (answer: T) => number): T | Promise<T> {
    const key = hash('sha256', question, 'base64');
    const cached = this.#answers.get(key);
    if (cached !== undefined && this.#clock.monotonicMs() < cached.untilMs) return cached.answer;
    const keep = (answer: T): T => {
      const ttlMs = ttlMsOf(answer);
      if (ttlMs > 0) setNewest(this.#answers, key, { answer, untilMs: this.#clock.monotonicMs() + ttlMs }, ANSWERS_MAX);
      return answer;
    };
    return getOrInsert(this.#asking, key, () =>
      ask()
        .then(keep)
        .finally(() => this.#asking.delete(key)),
    );
  }
}
