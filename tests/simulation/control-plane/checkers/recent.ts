/**
 * The longest that a controller's cache can be stale: a broken watch has reconnected and caught up by then. A
 * controller may still act on any spec from this period.
 */
export const MEMORY_MS = 20_000;
/** How often the checkers look at state that is not in the store. */
export const LOOK_MS = 250;

/** Keeps each value until `MEMORY_MS` after it was replaced, when no controller can act on it any more. */
export class Recent {
  readonly #nowMs: () => number;
  readonly #known = new Map<string, { readonly value: number; untilMs: number }[]>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  set(key: string, value: number): void {
    const nowMs = this.#nowMs();
    const values = (this.#known.get(key) ?? []).filter(({ untilMs }) => untilMs > nowMs);
    const last = values.at(-1);
    if (last?.untilMs === Number.POSITIVE_INFINITY) {
      last.untilMs = nowMs + MEMORY_MS;
    }
    this.#known.set(key, [...values, { value, untilMs: Number.POSITIVE_INFINITY }]);
  }

  /** The highest value that a stale cache may still hold. */
  most(key: string): number {
    const values = (this.#known.get(key) ?? []).filter(({ untilMs }) => untilMs > this.#nowMs());
    return Math.max(0, ...values.map(({ value }) => value));
  }
}
