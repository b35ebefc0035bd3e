import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { Version } from '../mvcc/version.ts';
import { RESPONSE_BYTES_MAX } from '../schema/limits.ts';
import type { DeleteRangeResponse, KeyValue, PutResponse, RangeResponse, TxnResponse } from '../schema/messages.ts';

type Response = RangeResponse | PutResponse | DeleteRangeResponse | TxnResponse;

/** Approximate size of a KeyValue without its value. */
const PAIR_BYTES = 100;

/** Replaces a range response that is too large to send with a refusal, before any value is read. */
export function limitedRange(outcome: RangeResponse | Refusal): RangeResponse | Refusal {
  if (isRefusal(outcome)) {
    return outcome;
  }
  const sizeBytes = sizeOf(outcome);
  if (sizeBytes <= RESPONSE_BYTES_MAX) {
    return detached(outcome);
  }
  return { refused: 'invalidArgument', detail: `the answer has ${sizeBytes} bytes, read it with a limit` };
}

/** Limits a transaction's response. If the transaction wrote, the error must be one whose outcome is `unknown`. */
export function limitedTxn(outcome: TxnResponse | Refusal, isReadOnly: boolean): TxnResponse | Refusal {
  if (isRefusal(outcome)) {
    return outcome;
  }
  const sizeBytes = sizeOf(outcome);
  if (sizeBytes <= RESPONSE_BYTES_MAX) {
    return detached(outcome);
  }
  if (isReadOnly) {
    return { refused: 'invalidArgument', detail: `the answer has ${sizeBytes} bytes` };
  }
  return { refused: 'timeout', detail: `it was carried out, but its answer has ${sizeBytes} bytes` };
}

/** Reads the values of a response that are in files, so that it stays valid after a compaction. */
export function detached<T extends Response>(outcome: T | Refusal): T | Refusal {
  if (!isRefusal(outcome)) {
    for (const pair of pairsOf(outcome)) {
      if (pair instanceof Version) {
        pair.detach();
      }
    }
  }
  return outcome;
}

function pairsOf(response: Response): readonly KeyValue[] {
  if ('responses' in response) {
    return response.responses.flatMap((op) => pairsOf(op.response));
  }
  if ('kvs' in response) {
    return response.kvs;
  }
  if ('prevKvs' in response) {
    return response.prevKvs;
  }
  return response.prevKv === undefined ? [] : [response.prevKv];
}

function sizeOf(response: Response): number {
  const pairs = pairsOf(response);
  let sizeBytes = PAIR_BYTES * pairs.length;
  // `Version.length` avoids reading the value.
  for (const pair of pairs) {
    sizeBytes += pair instanceof Version ? pair.length : pair.value.length;
  }
  return sizeBytes;
}
