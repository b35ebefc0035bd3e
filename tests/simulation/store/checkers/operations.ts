import type { Command } from '../../../../packages/store/src/replica/command.ts';
import type { RangeRequest } from '../../../../packages/store/src/schema/messages.ts';
import type { History } from './history.ts';

/** One client request, from its start to its response. */
export interface Operation {
  /** For messages. */
  readonly what: string;
  readonly startedMs: number;
  /** The request as sent; undefined for lease operations. */
  readonly asked: Command | { readonly kind: 'range'; readonly request: RangeRequest } | undefined;
  answer: object | undefined;
  /** True until a response or an error arrives. */
  isOpen: boolean;
  /** Undefined: never answered, or with an unknown outcome. */
  endedMs: number | undefined;
  /** The revision in the response. */
  revision: number;
  /** Whether the response claims to have written that revision. */
  wrote: boolean;
  /** Checks the response against the full history, and returns the violation. */
  check: ((history: History) => string | undefined) | undefined;
  /** The value that it writes, if any. Values are unique. */
  readonly value: string | undefined;
  /** The error, if it guarantees that the request had no effect. */
  refused: string | undefined;
}

/**
 * Checks linearizability using the revisions in responses: revisions must respect real time, each write must appear at
 * its revision, and each response must match the state at its revision.
 */
export function checkOperations(operations: readonly Operation[], history: History): void {
  const answered = operations.filter(({ endedMs }) => endedMs !== undefined);
  checkOrder(answered);
  for (const { check, what, revision } of answered) {
    const problem = check?.(history);
    if (problem !== undefined) {
      throw new Error(`${what} answered at revision ${revision}: ${problem}`);
    }
  }
  const written = new Map(operations.flatMap((one) => (one.value === undefined ? [] : [[one.value, one] as const])));
  const done = new Map<string, number>();
  for (const { key, value, revision } of history.all()) {
    if (value === undefined) {
      continue;
    }
    const before = done.get(value) ?? revision;
    if (before !== revision) {
      throw new Error(`${key}=${value} was written twice, at revisions ${before} and ${revision}`);
    }
    done.set(value, revision);
    const operation = written.get(value);
    if (operation === undefined) {
      throw new Error(`${key}=${value} at revision ${revision} was never written`);
    }
    if (operation.refused === undefined) {
      continue;
    }
    throw new Error(`${operation.what} was refused (${operation.refused}), yet happened at revision ${revision}`);
  }
}

function checkOrder(answered: readonly Operation[]): void {
  const byStart = [...answered].sort((a, b) => a.startedMs - b.startedMs);
  const byEnd = [...answered].sort((a, b) => (a.endedMs ?? 0) - (b.endedMs ?? 0));
  let highest = 0;
  let ended = 0;
  for (const { startedMs, revision, wrote, what } of byStart) {
    for (; (byEnd[ended]?.endedMs ?? Number.POSITIVE_INFINITY) < startedMs; ended++) {
      highest = Math.max(highest, byEnd[ended]?.revision ?? 0);
    }
    if (wrote ? revision > highest : revision >= highest) {
      continue;
    }
    throw new Error(`${what} begun at ${startedMs} answered revision ${revision}, ${highest} was known before`);
  }
}
