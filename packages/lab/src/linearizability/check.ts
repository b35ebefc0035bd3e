import type { Limits, Model, Operation } from './model.ts';
import { type Attempt, search } from './search.ts';

export type Verdict =
  | { readonly kind: 'linearizable' }
  /** `why` is a human-readable explanation: the impossible operation, and the longest valid prefix. */
  | { readonly kind: 'violation'; readonly why: string }
  /** The search reached its limits without a result. */
  | { readonly kind: 'unknown'; readonly why: string };

/** Checks that a history is linearizable, and if not, finds where it first fails. */
export function checkLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  limits: Limits,
): Verdict {
  const whole = search(model, operations, limits);
  if (whole.kind === 'order') {
    return { kind: 'linearizable' };
  }
  if (whole.kind === 'gaveUp') {
    return { kind: 'unknown', why: `No order of ${operations.length} operations found, nor that there is none` };
  }
  return { kind: 'violation', why: explain(model, operations, whole.best, limits) };
}

/** Finds the first wrong response: the history before it is linearizable. */
function explain<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  best: Attempt<State, Input, Output>,
  limits: Limits,
): string {
  const ends = operations.filter(({ output }) => output !== undefined).toSorted((a, b) => a.endedMs - b.endedMs);
  let good = 0;
  let bad = ends.length;
  let attempt = best;
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    const found = search(model, upTo(operations, ends[middle - 1]), limits);
    if (found.kind === 'gaveUp') {
      break;
    }
    if (found.kind === 'order') {
      good = middle;
    } else {
      bad = middle;
      attempt = found.best;
    }
  }
  const tell = ({ client, input, output, startedMs, endedMs }: Operation<Input, Output>) =>
    `  ${startedMs.toFixed(1)} … ${endedMs.toFixed(1)} ms  ${client}: ${model.describe(input, output)}`;
  const culprits = ends.slice(good, bad);
  return [
    culprits.length === 1
      ? 'This answer fits nowhere:'
      : `One of ${culprits.length} answers fits nowhere, the last is:`,
    ...culprits.slice(-1).map(tell),
    `The ${good} answers before it can be put in order. The best attempt with it ends:`,
    ...attempt.last.map(tell),
    `Then there is ${model.describeState(attempt.state)}, and none of these can follow:`,
    ...attempt.next.filter(({ output }) => output !== undefined).map(tell),
  ].join('\n');
}

/** The history as it was known when an operation had just ended. */
function upTo<Input, Output>(
  operations: readonly Operation<Input, Output>[],
  last: Operation<Input, Output> | undefined,
): readonly Operation<Input, Output>[] {
  const nowMs = last?.endedMs ?? 0;
  return operations
    .filter(({ startedMs }) => startedMs <= nowMs)
    .map((operation) => (operation.endedMs <= nowMs ? operation : { ...operation, output: undefined }));
}
