// Request checks that need no state and run before replication. Upstream: etcd, server/etcdserver/api/v3rpc/key.go.

import { toByteString } from '../schema/keys.ts';
import { NO_OPERATION } from '../schema/kv-codecs.ts';
import { TXN_OPS_MAX } from '../schema/limits.ts';
import type { Compare, PutRequest, RangeRequest, RequestOp, TxnRequest } from '../schema/messages.ts';
import type { Refusal } from './refusal.ts';
import { type Span, spanHolds, toSpan } from './span.ts';

/** Nesting limit, so that a request cannot exhaust the stack. */
const TXN_DEPTH_MAX = 16;

export function checkKey(request: { readonly key: { readonly length: number } }): Refusal | undefined {
  return request.key.length === 0 ? { refused: 'emptyKey' } : undefined;
}

export function checkRange(request: RangeRequest): Refusal | undefined {
  const unknown = request.sortOrder === 'unknown' || request.sortTarget === 'unknown';
  return checkKey(request) ?? (unknown ? { refused: 'invalidSortOption' } : undefined);
}

export function checkPutShape(request: PutRequest): Refusal | undefined {
  if (request.key.length === 0) {
    return { refused: 'emptyKey' };
  }
  if (request.ignoreValue === true && request.value.length > 0) {
    return { refused: 'valueProvided' };
  }
  if (request.ignoreLease === true && (request.lease ?? 0) !== 0) {
    return { refused: 'leaseProvided' };
  }
  return undefined;
}

/** @param opsMax operations per branch, and comparisons. A nested transaction has what the outer ones leave. */
export function checkTxnShape(request: TxnRequest, opsMax = TXN_OPS_MAX): Refusal | undefined {
  return checkTxn(request, 1, opsMax) ?? overlaps(request.success) ?? overlaps(request.failure);
}

function checkTxn(request: TxnRequest, depth: number, opsMax: number): Refusal | undefined {
  const { compare = [], success = [], failure = [] } = request;
  if (depth > TXN_DEPTH_MAX) {
    return { refused: 'tooManyOps', detail: `nested deeper than ${TXN_DEPTH_MAX}` };
  }
  const opsLeft = opsMax - Math.max(compare.length, success.length, failure.length);
  if (opsLeft < 0) {
    return { refused: 'tooManyOps' };
  }
  return (
    firstRefusal(compare, (each: Compare) => checkKey(each)) ??
    firstRefusal(success, (each) => checkOp(each, depth, opsLeft)) ??
    firstRefusal(failure, (each) => checkOp(each, depth, opsLeft))
  );
}

function checkOp(op: RequestOp, depth: number, opsLeft: number): Refusal | undefined {
  if (op === NO_OPERATION) {
    return { refused: 'keyNotFound' };
  }
  if (op.kind === 'txn') {
    return checkTxn(op.request, depth + 1, opsLeft);
  }
  if (op.kind === 'range') {
    return checkRange(op.request);
  }
  return op.kind === 'put' ? checkPutShape(op.request) : checkKey(op.request);
}

/** Whether neither branch of the transaction writes, so it can be served as a read. */
export function isReadOnly({ success = [], failure = [] }: TxnRequest): boolean {
  return [...success, ...failure].every((op) => op.kind === 'range' || (op.kind === 'txn' && isReadOnly(op.request)));
}

interface Touched {
  readonly puts: Set<string>;
  readonly deletes: Span[];
}

/** A transaction may not write a key twice, nor write a key it deletes. */
function overlaps(ops: readonly RequestOp[] | undefined): Refusal | undefined {
  return touch(ops ?? []) === undefined ? { refused: 'duplicateKey' } : undefined;
}

/** The keys that a branch puts and deletes; undefined if they overlap. */
function touch(ops: readonly RequestOp[]): Touched | undefined {
  const touched: Touched = { puts: new Set(), deletes: [] };
  for (const op of ops) {
    if (op.kind === 'deleteRange') {
      touched.deletes.push(toSpan(op.request));
    }
  }
  for (const op of ops) {
    if (op.kind !== 'put') {
      continue;
    }
    const key = toByteString(op.request.key);
    if (touched.puts.has(key) || deletes(touched, key)) {
      return undefined;
    }
    touched.puts.add(key);
  }
  for (const op of ops) {
    if (op.kind !== 'txn') {
      continue;
    }
    // Only one of the two branches runs, so they may touch the same keys.
    const branches = [touch(op.request.success ?? []), touch(op.request.failure ?? [])];
    for (const branch of branches) {
      if (branch === undefined) {
        return undefined;
      }
      for (const key of branch.puts) {
        if (touched.puts.has(key) || deletes(touched, key)) {
          return undefined;
        }
      }
      for (const key of touched.puts) {
        if (deletes(branch, key)) {
          return undefined;
        }
      }
    }
    for (const branch of branches) {
      for (const key of branch?.puts ?? []) {
        touched.puts.add(key);
      }
      touched.deletes.push(...(branch?.deletes ?? []));
    }
  }
  return touched;
}

function deletes(touched: Touched, key: string): boolean {
  return touched.deletes.some((span) => spanHolds(span, key));
}

function firstRefusal<T>(items: readonly T[], check: (item: T) => Refusal | undefined): Refusal | undefined {
  for (const item of items) {
    const refusal = check(item);
    if (refusal !== undefined) {
      return refusal;
    }
  }
  return undefined;
}
