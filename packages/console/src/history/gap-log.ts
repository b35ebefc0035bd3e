const PERIODS_MAX = 20;

interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The times of which the console's record lacks something for good. */
export class GapLog {
  /** Each key is the text that says what is not known. Its periods are listed oldest first. */
  readonly #periods = new Map<string, Period[]>();

  /** @param text what is not known, and why, without a full stop */
  add(text: string, fromMs: number, toMs: number): void {
    const periods = [...(this.#periods.get(text) ?? []), { fromMs, toMs }];
    if (periods.length > PERIODS_MAX) {
      // The two oldest become one, so that no gap is forgotten.
      const oldest = periods.splice(0, 2);
      periods.unshift({
        fromMs: Math.min(...oldest.map((each) => each.fromMs)),
        toMs: Math.max(...oldest.map((each) => each.toMs)),
      });
    }
    this.#periods.set(text, periods);
  }

  /** The texts of the gaps that overlap a time. */
  within(fromMs: number, toMs: number): readonly string[] {
    const overlaps = (period: Period): boolean => period.fromMs < toMs && period.toMs > fromMs;
    return [...this.#periods].flatMap(([text, periods]) => (periods.some(overlaps) ? [text] : []));
  }
}
