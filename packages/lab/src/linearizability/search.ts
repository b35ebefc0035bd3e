import type { Limits, Model, Operation } from './model.ts';

/** The longest linearization found, which explains a violation. */
export interface Attempt<State, Input, Output> {
  readonly state: State;
  /** The last operations before it got stuck. */
  readonly last: readonly Operation<Input, Output>[];
  /** The operations that could have come next with another output. */
  readonly next: readonly Operation<Input, Output>[];
}

export type Found<State, Input, Output> =
  | { readonly kind: 'order' }
  | { readonly kind: 'none'; readonly best: Attempt<State, Input, Output> }
  | { readonly kind: 'gaveUp' };

interface Frame<State> {
  readonly state: State;
  readonly candidates: readonly number[];
  /** The untried successor states of the current candidate. */
  alternatives: readonly State[];
  /** Index of the current candidate. */
  at: number;
}

const LAST_MAX = 8;
const STEPS_PER_LOOK = 256;

/**
 * Searches depth first for an order of the operations that respects real time and the model: the algorithm of Wing and
 * Gong, with Lowe's memoization ("Testing for linearizability", 2017).
 * An operation without an output is placed only where another one observed its effect, which keeps many of them
 * affordable.
 */
export function search<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  { isOver, statesMax }: Limits,
): Found<State, Input, Output> {
  const remaining = new Remaining(model, operations);
  const seen = new Set<string>();
  const stack: Frame<State>[] = [frame(model.initial, remaining.candidates())];
  let best: Attempt<State, Input, Output> = { state: model.initial, last: [], next: [] };
  let fewestLeft = Number.POSITIVE_INFINITY;

  for (let steps = 1; remaining.answered > 0; steps++) {
    if (steps % STEPS_PER_LOOK === 0 && (isOver() || seen.size > statesMax)) {
      return { kind: 'gaveUp' };
    }
    const top = stack.at(-1);
    if (top === undefined) {
      return { kind: 'none', best };
    }
    const [state, ...others] = top.alternatives;
    if (state === undefined) {
      top.at += 1;
      const candidate = top.candidates[top.at];
      if (candidate !== undefined) {
        top.alternatives = useful(candidate);
        continue;
      }
      // Prefers the last of equally good attempts: it has no needless tail of unanswered operations.
      if (remaining.answered <= fewestLeft) {
        fewestLeft = remaining.answered;
        best = { state: top.state, last: chosen(), next: top.candidates.map(remaining.operation) };
      }
      stack.pop();
      const before = stack.at(-1);
      if (before !== undefined) {
        remaining.putBack(before.candidates[before.at] ?? 0);
      }
      continue;
    }
    top.alternatives = others;
    const candidate = top.candidates[top.at] ?? 0;
    remaining.take(candidate);
    const situation = `${remaining.fingerprint()}${model.fingerprint(state)}`;
    if (seen.has(situation)) {
      remaining.putBack(candidate);
    } else {
      seen.add(situation);
      stack.push(frame(state, remaining.candidates()));
    }
  }
  return { kind: 'order' };

  function chosen(): Operation<Input, Output>[] {
    return stack.slice(-LAST_MAX - 1, -1).map(({ candidates, at }) => remaining.operation(candidates[at] ?? 0));
  }

  /**
   * Prunes needless placements of an unanswered operation. A successor state is dropped if it is also reached without
   * that operation, or with it afterwards, because that order is tried too.
   */
  function useful(candidate: number): readonly State[] {
    const { input, output } = remaining.operation(candidate);
    const top = stack.at(-1);
    const before = stack.at(-2);
    if (top === undefined) {
      return [];
    }
    const states = model.step(top.state, input, output);
    const previous = before?.candidates[before.at] ?? 0;
    if (before === undefined || states.length === 0 || remaining.isAnswered(previous)) {
      return states;
    }
    const without = model.step(before.state, input, output);
    const { input: last } = remaining.operation(previous);
    const afterwards = candidate < previous ? without.flatMap((state) => model.step(state, last, undefined)) : [];
    const others = new Set([...without, ...afterwards].map((state) => model.fingerprint(state)));
    return states.filter((state) => !others.has(model.fingerprint(state)));
  }
}

function frame<State>(state: State, candidates: readonly number[]): Frame<State> {
  return { state, candidates, alternatives: [], at: -1 };
}

/**
 * The operations that are not linearized yet. Answered ones must all be placed; they are numbered first, by rank and
 * start time, so that candidates are adjacent. Unanswered ones follow, by start time.
 */
class Remaining<Input, Output> {
  readonly #operations: readonly Operation<Input, Output>[];
  readonly #answeredCount: number;
  readonly #ranks: readonly number[];
  /** Holds, for each answered operation, the earliest end time among it and all later ones. */
  readonly #firstEndsMs: Float64Array;
  /** Holds, for each unanswered operation, the previous one with the same input, or -1. */
  readonly #twins: readonly number[];
  readonly #isPlaced: Uint8Array;
  /** All answered operations before this index are placed. */
  #first = 0;
  /** The last answered operation that is placed. */
  #last = -1;
  /** The number of answered operations left. */
  answered: number;

  constructor(model: Pick<Model<never, Input, Output>, 'rank'>, operations: readonly Operation<Input, Output>[]) {
    const rankOf = ({ output }: Operation<Input, Output>) => (output === undefined ? 0 : (model.rank?.(output) ?? 0));
    const byStart = operations.toSorted((a, b) => a.startedMs - b.startedMs);
    const answered = byStart.filter(({ output }) => output !== undefined).sort((a, b) => rankOf(a) - rankOf(b));
    const unanswered = byStart.filter(({ output }) => output === undefined);
    this.#operations = [...answered, ...unanswered];
    this.#answeredCount = answered.length;
    this.#ranks = answered.map(rankOf);
    this.#firstEndsMs = new Float64Array(answered.length + 1).fill(Number.POSITIVE_INFINITY);
    for (const [i, { endedMs }] of [...answered.entries()].reverse()) {
      this.#firstEndsMs[i] = Math.min(endedMs, this.#firstEndsMs[i + 1] ?? endedMs);
    }
    const latest = new Map<string, number>();
    this.#twins = unanswered.map(({ input }, i) => {
      const text = JSON.stringify(input);
      const twin = latest.get(text) ?? -1;
      latest.set(text, answered.length + i);
      return twin;
    });
    this.#isPlaced = new Uint8Array(operations.length);
    this.answered = answered.length;
  }

  readonly operation = (index: number): Operation<Input, Output> => {
    const operation = this.#operations[index];
    if (operation === undefined) {
      throw new Error(`There is no operation ${index}`);
    }
    return operation;
  };

  isAnswered(index: number): boolean {
    return index < this.#answeredCount;
  }

  /** The operations of the lowest rank that started before any other ended. Equal times imply no order. */
  candidates(): readonly number[] {
    const candidates: number[] = [];
    let end = this.#first;
    while (end < this.#answeredCount && this.#ranks[end] === this.#ranks[this.#first]) {
      end++;
    }
    let firstEndMs = this.#firstEndsMs[end] ?? 0;
    for (let index = this.#first; index < end; index++) {
      if (this.#isPlaced[index] === 1) {
        continue;
      }
      const { startedMs, endedMs } = this.operation(index);
      if (startedMs > firstEndMs) {
        break;
      }
      candidates.push(index);
      firstEndMs = Math.min(firstEndMs, endedMs);
    }
    for (let index = this.#answeredCount; index < this.#operations.length; index++) {
      if (this.operation(index).startedMs > firstEndMs) {
        break;
      }
      // Operations with the same input are interchangeable.
      const twin = this.#twins[index - this.#answeredCount] ?? -1;
      if (this.#isPlaced[index] === 0 && (twin < 0 || this.#isPlaced[twin] === 1)) {
        candidates.push(index);
      }
    }
    return candidates;
  }

  take(index: number): void {
    this.#isPlaced[index] = 1;
    if (!this.isAnswered(index)) {
      return;
    }
    this.answered -= 1;
    while (this.#isPlaced[this.#first] === 1 && this.#first < this.#answeredCount) {
      this.#first += 1;
    }
    this.#last = Math.max(this.#last, index);
  }

  putBack(index: number): void {
    this.#isPlaced[index] = 0;
    if (!this.isAnswered(index)) {
      return;
    }
    this.answered += 1;
    this.#first = Math.min(this.#first, index);
    while (this.#last >= 0 && this.#isPlaced[this.#last] === 0) {
      this.#last -= 1;
    }
  }

  /**
   * Identifies the set of placed operations. It stays short, because the answered ones are a prefix plus a few more.
   */
  fingerprint(): string {
    const unanswered = this.#bits(this.#answeredCount, this.#isPlaced.length);
    return `${unanswered}${this.#first},${this.#last}:${this.#bits(this.#first, this.#last + 1)}`;
  }

  #bits(from: number, to: number): string {
    let text = '';
    for (let start = from; start < to; start += 16) {
      let unit = 0;
      for (let bit = 0; bit < 16 && start + bit < to; bit++) {
        unit |= (this.#isPlaced[start + bit] ?? 0) << bit;
      }
      text += String.fromCharCode(unit);
    }
    return text;
  }
}
