import type { Limits, Operation } from '@wherry/lab';
import { checkLinearizable, type Verdict } from '@wherry/lab';
import { settle } from './settle.ts';
import { hasWritten, type StoreInput, type StoreOutput, storeModel } from './store-model.ts';
import { type SeenEvent, witness } from './witness.ts';

type StoreOperation = Operation<StoreInput, StoreOutput>;

/**
 * Checks that a history of store operations is linearizable. Keys that share no operation are checked separately;
 * across them, revisions must respect real time.
 *
 * @param events the complete watch history, if available: it resolves writes with an unknown outcome
 */
export function checkStore(
  operations: readonly StoreOperation[],
  limits: Limits,
  events?: readonly SeenEvent[],
): Verdict {
  const { operations: settled, unexplained } =
    events === undefined ? { operations: settle(operations), unexplained: [] } : witness(operations, events);
  const [orphan] = unexplained;
  if (orphan !== undefined) {
    const { kind, key, value, revision } = orphan;
    return { kind: 'violation', why: `Nobody asked for ${kind} ${key}=${value} at revision ${revision}` };
  }
  const disorder = findDisorder(settled);
  if (disorder !== undefined) {
    return { kind: 'violation', why: disorder };
  }
  const verdicts = partition(settled).map((part) => checkLinearizable(storeModel, part, limits));
  return (
    verdicts.find(({ kind }) => kind === 'violation') ??
    verdicts.find(({ kind }) => kind === 'unknown') ?? { kind: 'linearizable' }
  );
}

/** Checks that each revision is assigned once, and that revisions never go back in real time. */
function findDisorder(operations: readonly StoreOperation[]): string | undefined {
  const answered = operations.flatMap((operation) =>
    operation.output === undefined ? [] : [{ ...operation, output: operation.output }],
  );
  const byEnd = answered.toSorted((a, b) => a.endedMs - b.endedMs);
  const writers = new Map<number, string>();
  let ended = 0;
  let highest = 0;
  for (const { client, input, output, startedMs } of answered.toSorted((a, b) => a.startedMs - b.startedMs)) {
    for (; (byEnd[ended]?.endedMs ?? Number.POSITIVE_INFINITY) < startedMs; ended++) {
      highest = Math.max(highest, byEnd[ended]?.output.revision ?? 0);
    }
    const isWrite = hasWritten(input, output);
    const told = `${client}: ${storeModel.describe(input, output)}`;
    if (isWrite ? output.revision <= highest : output.revision < highest) {
      return `Revision ${highest} was known before this began at ${startedMs.toFixed(1)} ms:\n  ${told}`;
    }
    const other = writers.get(output.revision);
    if (isWrite && other !== undefined) {
      return `Two writes have one revision:\n  ${other}\n  ${told}`;
    }
    if (isWrite) {
      writers.set(output.revision, told);
    }
  }
  return undefined;
}

/** Groups operations so that no two groups have a key in common. */
function partition(operations: readonly StoreOperation[]): StoreOperation[][] {
  const keys = [...new Set(operations.flatMap(keysOf))].sort();
  const parents = new Map(keys.map((key) => [key, key]));
  const rootOf = (key: string): string => {
    let root = key;
    for (let parent = parents.get(root); parent !== undefined && parent !== root; parent = parents.get(root)) {
      root = parent;
    }
    parents.set(key, root);
    return root;
  };
  const touched = operations.map((operation) => {
    const ranges = actionsOf(operation).flatMap((action) =>
      action.kind === 'get' && action.rangeEnd !== undefined ? [[action.key, action.rangeEnd] as const] : [],
    );
    const within = keys.filter((key) => ranges.some(([from, end]) => from <= key && key < end));
    const all = [...keysOf(operation), ...within];
    for (const key of all) {
      parents.set(rootOf(key), rootOf(all[0] ?? key));
    }
    return all[0];
  });
  const groups = Map.groupBy(operations, (_, i) => rootOf(touched[i] ?? ''));
  return [...groups.values()];
}

function actionsOf({ input }: StoreOperation) {
  return [...input.success, ...(input.failure ?? [])];
}

function keysOf(operation: StoreOperation): string[] {
  const seen = (operation.output?.results ?? []).flatMap((result) => (typeof result === 'object' ? result : []));
  const named = actionsOf(operation).filter((action) => !(action.kind === 'get' && action.rangeEnd !== undefined));
  return [...named, ...(operation.input.compare ?? []), ...seen].map(({ key }) => key);
}
