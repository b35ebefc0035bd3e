import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { Version } from '../mvcc/version.ts';
import { RESPONSE_BYTES_MAX } from '../schema/limits.ts';
import type { KeyValue, RangeResponse, ResponseOp, TxnResponse } from '../schema/messages.ts';

/** Approximate size of a KeyValue without its value. */
const PAIR_BYTES = 100;

/** Replaces a range response that is too large to send with a refusal. */
export function limitedRange(outcome: RangeResponse | Refusal): RangeResponse | Refusal {
  if (isRefusal(outcome)) return outcome;
  const sizeBytes = sizeOfPairs(outcome.kvs);
  if (sizeBytes <= RESPONSE_BYTES_MAX) return outcome;
  return { refused: 'invalidArgument', detail: `the answer has ${sizeBytes} bytes, read it with a limit` };
}

/** Limits a transaction's response. If the transaction wrote, the error must be one whose outcome is `unknown`. */
export function limitedTxn(outcome: TxnResponse | Refusal, isReadOnly: boolean): TxnResponse | Refusal {
  if (isRefusal(outcome)) return outcome;
  const sizeBytes = sizeOfAll(outcome.responses);
  if (sizeBytes <= RESPONSE_BYTES_MAX) return outcome;
  if (isReadOnly) return { refused: 'invalidArgument', detail: `the answer has ${sizeBytes} bytes` };
  return { refused: 'timeout', detail: `it was carried out, but its answer has ${sizeBytes} bytes` };
}

function sizeOfAll(responses: readonly ResponseOp[]): number {
  let sizeBytes = 0;
  for (const { kind, response } of responses) {
    if (kind === 'range') sizeBytes += sizeOfPairs(response.kvs);
    else if (kind === 'deleteRange') sizeBytes += sizeOfPairs(response.prevKvs);
    else if (kind === 'txn') sizeBytes += sizeOfAll(response.responses);
    else if (response.prevKv !== undefined) sizeBytes += sizeOfPairs([response.prevKv]);
  }
  return sizeBytes;
}

function sizeOfPairs(pairs: readonly KeyValue[]): number {
  let sizeBytes = PAIR_BYTES * pairs.length;
  // `Version.length` avoids creating a view of the value.
  for (const pair of pairs) sizeBytes += pair instanceof Version ? pair.length : pair.value.length;
  return sizeBytes;
}
