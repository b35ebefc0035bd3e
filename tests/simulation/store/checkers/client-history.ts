import type { Operation as Seen } from '@wherry/lab';
import type {
  Compare,
  KeySelection,
  KeyValue,
  RequestOp,
  ResponseOp,
} from '../../../../packages/store/src/schema/messages.ts';
import type { Action, Result, StoreInput, StoreOutput } from '../../../harness/linearizability/store-model.ts';
import type { Operation } from './operations.ts';

/** Only the clients' requests and responses, for the black-box linearizability checker. */
export function clientHistory(operations: readonly Operation[]): Seen<StoreInput, StoreOutput>[] {
  return operations.flatMap((operation) => {
    const input = operation.refused === undefined ? inputOf(operation.asked) : undefined;
    if (input === undefined) {
      return [];
    }
    const { what: client, startedMs, endedMs = Number.POSITIVE_INFINITY } = operation;
    return [{ client, input, output: outputOf(operation), startedMs, endedMs }];
  });
}

function inputOf(asked: Operation['asked']): StoreInput | undefined {
  if (asked?.kind === 'put' || asked?.kind === 'deleteRange') {
    return { success: [actionOf(asked)] };
  }
  if (asked?.kind === 'range') {
    // The model does not cover reads at past revisions.
    return asked.request.revision === undefined ? { success: [actionOf(asked)] } : undefined;
  }
  if (asked?.kind !== 'txn') {
    return undefined;
  }
  const { compare = [], success = [], failure = [] } = asked.request;
  return { compare: compare.map(conditionOf), success: success.map(actionOf), failure: failure.map(actionOf) };
}

function conditionOf(compare: Compare): { readonly key: string; readonly modRevision: number } {
  if (compare.target !== 'mod') {
    throw new Error(`The model has no comparison of ${compare.target}`);
  }
  return { key: String(compare.key), modRevision: compare.modRevision };
}

function actionOf(operation: RequestOp): Action {
  if (operation.kind === 'txn') {
    throw new Error('The model has no transactions within others');
  }
  const { key, rangeEnd }: KeySelection = operation.request;
  if (operation.kind === 'put') {
    return { kind: 'put', key: String(key), value: String(operation.request.value) };
  }
  if (operation.kind === 'deleteRange') {
    return { kind: 'delete', key: String(key) };
  }
  return { kind: 'get', key: String(key), ...(rangeEnd === undefined ? {} : { rangeEnd: String(rangeEnd) }) };
}

function outputOf({ answer, asked, revision }: Operation): StoreOutput | undefined {
  if (answer === undefined || asked === undefined) {
    return undefined;
  }
  if ('responses' in answer && 'succeeded' in answer) {
    const responses = answer.responses as readonly ResponseOp[];
    return {
      revision,
      succeeded: answer.succeeded === true,
      results: responses.map(({ response }) => resultOf(response)),
    };
  }
  return { revision, succeeded: true, results: [resultOf(answer)] };
}

function resultOf(response: object): Result {
  if ('deleted' in response) {
    return Number(response.deleted);
  }
  if (!('kvs' in response)) {
    return undefined;
  }
  const kvs = response.kvs as readonly KeyValue[];
  return kvs.map(({ key, value, modRevision }) => ({ key: `${key}`, value: `${value}`, modRevision }));
}
