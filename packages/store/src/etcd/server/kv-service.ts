// Upstream: etcd, server/etcdserver/api/v3rpc/key.go.

import type { Command, CommandResponse } from '../../replica/command.ts';
import type { Answer } from '../../replica/waiters/waiters.ts';
import type { Codec } from '../../schema/codec.ts';
import {
  compactRequest,
  compactResponse,
  deleteRangeRequest,
  deleteRangeResponse,
  putRequest,
  putResponse,
  rangeRequest,
  rangeResponse,
  txnRequest,
  txnResponse,
} from '../../schema/kv-codecs.ts';
import { type GrpcMethod, unary } from './method.ts';
import type { ServiceParts } from './service-parts.ts';

/** Steps of a physical compaction per event loop iteration: about a millisecond. */
const PRUNE_STEPS = 10_000;

export function kvMethods(parts: ServiceParts): Readonly<Record<string, GrpcMethod>> {
  const { requests, context } = parts;
  /** The response codec must match the command's kind; the types cannot check this. */
  const command = <Q, R extends object>(
    request: Codec<Q>,
    response: Codec<R>,
    toCommand: (request: Q) => Command,
  ): GrpcMethod =>
    unary(context, request, response, (decoded, answer, encoded) =>
      requests.command(toCommand(decoded), encoded, answer as Answer<object> as Answer<CommandResponse>),
    );
  return {
    Range: unary(context, rangeRequest, rangeResponse, (request, answer) => requests.range(request, answer)),
    Put: command(putRequest, putResponse, (request) => ({ kind: 'put', request })),
    DeleteRange: command(deleteRangeRequest, deleteRangeResponse, (request) => ({ kind: 'deleteRange', request })),
    Txn: command(txnRequest, txnResponse, (request) => ({ kind: 'txn', request })),
    Compact: unary(context, compactRequest, compactResponse, (request, answer, encoded) => {
      const { revision, physical } = request;
      const compacted = answer as Answer<object>;
      requests.command({ kind: 'compact', request: { revision } }, encoded, (outcome) => {
        if (physical !== true || 'refused' in outcome) {
          compacted(outcome);
        } else {
          prune(parts, () => compacted(outcome));
        }
      });
    }),
  };
}

/** Runs a physical compaction to its end, yielding to the event loop between steps. */
function prune(parts: ServiceParts, done: () => void): void {
  if (parts.replica.mvcc.prune(PRUNE_STEPS)) {
    done();
  } else {
    parts.clock.setTimer(0, () => prune(parts, done));
  }
}
