import type { RequestOp, ResponseOp, TxnRequest, TxnResponse } from '@wherry/store/client';
import type { Action, Result, StoreInput, StoreOutput } from './store-model.ts';

/** Converts the model's input to a store request. */
export function toRequest({ compare = [], success, failure = [] }: StoreInput): TxnRequest {
  return {
    compare: compare.map(({ key, modRevision }) => ({ key, target: 'mod', result: 'equal', modRevision })),
    success: success.map(toOperation),
    failure: failure.map(toOperation),
  };
}

export function fromResponse({ revision, succeeded, responses }: TxnResponse): StoreOutput {
  return { revision, succeeded, results: responses.map(toResult) };
}

function toOperation(action: Action): RequestOp {
  const { kind, key } = action;
  switch (kind) {
    case 'put':
      return { kind, request: { key, value: action.value } };
    case 'delete':
      return { kind: 'deleteRange', request: { key } };
    case 'get':
      return {
        kind: 'range',
        request: action.rangeEnd === undefined ? { key } : { key, rangeEnd: action.rangeEnd },
      };
  }
}

function toResult(answer: ResponseOp): Result {
  if (answer.kind === 'deleteRange') {
    return answer.response.deleted;
  }
  if (answer.kind !== 'range') {
    return undefined;
  }
  return answer.response.kvs.map(({ key, value, modRevision }) => ({
    key: key.toString(),
    value: value.toString(),
    modRevision,
  }));
}
