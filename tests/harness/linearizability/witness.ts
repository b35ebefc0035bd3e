import type { Operation } from '@wherry/lab';
import type { Action, StoreInput, StoreOutput } from './store-model.ts';
import { hasWritten } from './store-model.ts';

type StoreOperation = Operation<StoreInput, StoreOutput>;

/** An event that a watch delivered. */
export interface SeenEvent {
  readonly kind: 'put' | 'delete';
  readonly key: string;
  /** The value of a put. */
  readonly value: string;
  readonly revision: number;
  readonly atMs: number;
}

export interface Witnessed {
  /**
   * All have an output: unanswered operations got theirs from the watch, or were dropped because they never took
   * effect.
   */
  readonly operations: readonly StoreOperation[];
  /** Events that no operation explains. */
  readonly unexplained: readonly SeenEvent[];
}

/**
 * Resolves unanswered operations from a complete watch history: a revision that appears in no response was written by
 * one of them.
 */
export function witness(operations: readonly StoreOperation[], events: readonly SeenEvent[]): Witnessed {
  const answered = operations.filter(({ output }) => output !== undefined);
  const unanswered = new Set(operations.filter(({ output }) => output === undefined));
  const told = new Set(
    answered.map(({ input, output }) =>
      output !== undefined && hasWritten(input, output) ? output.revision : undefined,
    ),
  );
  const keys = new Set(
    operations.flatMap(({ input }) => [...input.success, ...(input.failure ?? [])]).map(({ key }) => key),
  );
  const open = events.filter(({ key, revision }) => keys.has(key) && !told.has(revision));
  const found: StoreOperation[] = [];
  const unexplained: SeenEvent[] = [];
  for (const [revision, changes] of Map.groupBy(open, (event) => event.revision)) {
    const atMs = Math.min(...changes.map((change) => change.atMs));
    // Takes the earliest match, so that later operations remain to explain later revisions.
    const candidates = [...unanswered]
      .filter(({ startedMs }) => startedMs <= atMs)
      .sort((a, b) => a.startedMs - b.startedMs);
    const done = candidates.flatMap((operation) => {
      const { input } = operation;
      const succeeded = [true, false].find((taken) => didThat((taken ? input.success : input.failure) ?? [], changes));
      return succeeded === undefined ? [] : [{ operation, succeeded }];
    })[0];
    if (done === undefined) {
      unexplained.push(...changes);
      continue;
    }
    unanswered.delete(done.operation);
    found.push(asAnswered(done.operation, done.succeeded, changes, { revision, atMs }));
  }
  return { operations: [...answered, ...found], unexplained };
}

/** Whether a branch can have made exactly these changes. */
function didThat(branch: readonly Action[], changes: readonly SeenEvent[]): boolean {
  const isChange = (action: Action) => changes.some((change) => isSame(action, change));
  return (
    changes.every((change) => branch.some((action) => isSame(action, change))) &&
    // A delete of a key that is not there changes nothing.
    branch.every((action) => action.kind !== 'put' || isChange(action))
  );
}

function isSame(action: Action, { kind, key, value }: SeenEvent): boolean {
  return action.kind === kind && action.key === key && (action.kind !== 'put' || action.value === value);
}

function asAnswered(
  operation: StoreOperation,
  succeeded: boolean,
  changes: readonly SeenEvent[],
  { revision, atMs }: { readonly revision: number; readonly atMs: number },
): StoreOperation {
  const { compare = [], success, failure = [] } = operation.input;
  // Its reads are unknown and are not checked.
  const actions = (succeeded ? success : failure).filter(({ kind }) => kind !== 'get');
  const results = actions.map((action) =>
    action.kind === 'delete' ? Number(changes.some((change) => isSame(action, change))) : undefined,
  );
  const input = succeeded ? { compare, success: actions } : { compare, success: [], failure: actions };
  return { ...operation, input, output: { revision, succeeded, results }, endedMs: atMs };
}
