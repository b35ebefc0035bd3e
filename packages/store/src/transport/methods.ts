import type { Codec } from '../schema/codec.ts';
import type { StoreErrorKind } from '../schema/errors.ts';
import { requests } from '../schema/frames.ts';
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
} from '../schema/kv-codecs.ts';
import {
  etcdStatusResponse,
  leaseGrantRequest,
  leaseGrantResponse,
  leaseIdRequest,
  leaseKeepAliveResponse,
  leaseRevokeResponse,
  leaseTimeToLiveRequest,
  leaseTimeToLiveResponse,
  nothing,
  statusResponse,
} from '../schema/lease-watch-codecs.ts';
import type { LeaseKeepAliveResponse } from '../schema/messages.ts';

/** One kind of request, described for both protocols. */
export interface Method<Q, A> {
  /** The frame kind in the framed protocol. */
  readonly kind: number;
  /** The method in etcd's gRPC API. */
  readonly path: string;
  readonly request: Codec<Q>;
  readonly response: Codec<A>;
  /** Set if the gRPC response is encoded differently. */
  readonly etcdResponse?: Pick<Codec<A>, 'read'>;
  /** Set if etcd reports a failure as a successful response. */
  readonly etcdRefusal?: (answer: A) => StoreErrorKind | undefined;
  /** Safe to send again after an unknown outcome. */
  readonly repeatable: boolean;
}

export const methods = {
  range: {
    kind: requests.range,
    path: 'KV/Range',
    request: rangeRequest,
    response: rangeResponse,
    repeatable: true,
  },
  put: { kind: requests.put, path: 'KV/Put', request: putRequest, response: putResponse, repeatable: false },
  deleteRange: {
    kind: requests.deleteRange,
    path: 'KV/DeleteRange',
    request: deleteRangeRequest,
    response: deleteRangeResponse,
    repeatable: false,
  },
  txn: { kind: requests.txn, path: 'KV/Txn', request: txnRequest, response: txnResponse, repeatable: false },
  compact: {
    kind: requests.compact,
    path: 'KV/Compact',
    request: compactRequest,
    response: compactResponse,
    repeatable: false,
  },
  leaseGrant: {
    kind: requests.leaseGrant,
    path: 'Lease/LeaseGrant',
    request: leaseGrantRequest,
    response: leaseGrantResponse,
    repeatable: false,
  },
  leaseRevoke: {
    kind: requests.leaseRevoke,
    path: 'Lease/LeaseRevoke',
    request: leaseIdRequest,
    response: leaseRevokeResponse,
    repeatable: false,
  },
  leaseKeepAlive: {
    kind: requests.leaseKeepAlive,
    path: 'Lease/LeaseKeepAlive',
    request: leaseIdRequest,
    response: leaseKeepAliveResponse,
    etcdRefusal: ({ ttlSeconds }: LeaseKeepAliveResponse) => (ttlSeconds > 0 ? undefined : 'leaseNotFound'),
    repeatable: true,
  },
  leaseTimeToLive: {
    kind: requests.leaseTimeToLive,
    path: 'Lease/LeaseTimeToLive',
    request: leaseTimeToLiveRequest,
    response: leaseTimeToLiveResponse,
    repeatable: true,
  },
  status: {
    kind: requests.status,
    path: 'Maintenance/Status',
    request: nothing,
    response: statusResponse,
    etcdResponse: etcdStatusResponse,
    repeatable: true,
  },
} as const;
