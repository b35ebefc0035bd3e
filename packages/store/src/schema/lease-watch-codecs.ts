// Codecs of watches, leases and status. Field numbers are etcd's (api/etcdserverpb/rpc.proto, api/mvccpb/kv.proto)
// unless a comment says otherwise.
import {
  bool,
  bound,
  bytes,
  type Codec,
  choice,
  header,
  int,
  leaseId,
  list,
  memberId,
  message,
  nested,
  text,
} from './codec.ts';
import { keyValue } from './kv-codecs.ts';
import type {
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseId,
  LeaseKeepAliveResponse,
  LeaseRevokeResponse,
  LeaseTimeToLiveResponse,
  MemberId,
  Revision,
  StatusResponse,
  WatchBatch,
  WatchEvent,
  WatchRequest,
} from './messages.ts';

const EMPTY = Buffer.alloc(0);
const NO_REVISION = 0 as Revision;
const NO_LEASE = 0 as LeaseId;

/** A message without fields, or one whose fields are ignored. */
export const nothing = message<object>({}, {});

/** etcd's WatchCreateRequest. etcd ignores `requireLeader` (field 100), and takes it from the call's metadata. */
export const watchRequest = message<WatchRequest>(
  {
    key: [1, bytes()],
    rangeEnd: [2, bytes()],
    startRevision: [3, bound],
    progressNotify: [4, bool],
    filters: [5, list(5, { ...choice<'noPut' | 'noDelete'>(['noPut', 'noDelete']), skip: () => false })],
    prevKv: [6, bool],
    requireLeader: [100, bool],
  },
  { key: EMPTY },
);

export const watchEvent: Codec<WatchEvent> = message<WatchEvent>(
  {
    kind: [1, choice<'put' | 'delete'>(['put', 'delete'])],
    kv: [2, nested(keyValue)],
    prevKv: [3, nested(keyValue)],
  },
  { kind: 'put' },
);

/** The event-carrying part of etcd's WatchResponse. `progress` (field 100) exists only in the framed protocol. */
export const watchBatch = message<WatchBatch>(
  { revision: [1, header<Revision>()], events: [11, list(11, nested(watchEvent))], progress: [100, bool] },
  { revision: NO_REVISION, events: [], progress: false },
);

export const leaseGrantRequest = message<LeaseGrantRequest>(
  { ttlSeconds: [1, int()], id: [2, leaseId()] },
  { ttlSeconds: 0 },
);

export const leaseGrantResponse = message<LeaseGrantResponse>(
  { revision: [1, header<Revision>()], id: [2, leaseId<LeaseId>()], ttlSeconds: [3, int()] },
  { revision: NO_REVISION, id: NO_LEASE, ttlSeconds: 0 },
);

/** Request of LeaseRevoke and LeaseKeepAlive. */
export const leaseIdRequest = message<{ readonly id: number | bigint }>({ id: [1, leaseId()] }, { id: 0 });

export const leaseRevokeResponse = message<LeaseRevokeResponse>(
  { revision: [1, header<Revision>()] },
  { revision: NO_REVISION },
);

export const leaseKeepAliveResponse = message<LeaseKeepAliveResponse>(
  { revision: [1, header<Revision>()], id: [2, leaseId<LeaseId>()], ttlSeconds: [3, int()] },
  { revision: NO_REVISION, id: NO_LEASE, ttlSeconds: 0 },
);

export const leaseTimeToLiveRequest = message<{ readonly id: number | bigint; readonly keys?: boolean }>(
  { id: [1, leaseId()], keys: [2, bool] },
  { id: 0 },
);

export const leaseTimeToLiveResponse = message<LeaseTimeToLiveResponse>(
  {
    revision: [1, header<Revision>()],
    id: [2, leaseId<LeaseId>()],
    ttlSeconds: [3, int()],
    grantedTtlSeconds: [4, int()],
    keys: [5, list(5, { ...bytes<Buffer>(), skip: () => false })],
  },
  { revision: NO_REVISION, id: NO_LEASE, ttlSeconds: 0, grantedTtlSeconds: 0, keys: [] },
);

const statusFields = {
  version: [2, text],
  dbSizeBytes: [3, int()],
  leader: [4, memberId],
  raftIndex: [5, int()],
  raftTerm: [6, int()],
  raftAppliedIndex: [7, int()],
  errors: [8, list(8, text)],
  isLearner: [10, bool],
} as const;
const noStatus = {
  version: '',
  dbSizeBytes: 0,
  leader: 0,
  raftIndex: 0,
  raftTerm: 0,
  raftAppliedIndex: 0,
  errors: [],
  isLearner: false,
};

/** Status in the framed protocol: cluster and member ID, which etcd puts in the header, are fields 101 and 102. */
export const statusResponse = message<StatusResponse>(
  { ...statusFields, revision: [1, header<Revision>()], clusterId: [101, memberId], memberId: [102, memberId] },
  { ...noStatus, revision: NO_REVISION, clusterId: 0, memberId: 0 },
);

interface ResponseHeader {
  readonly clusterId: MemberId;
  readonly memberId: MemberId;
  readonly revision: Revision;
}

const responseHeader = message<ResponseHeader>(
  { clusterId: [1, memberId], memberId: [2, memberId], revision: [3, int<Revision>()] },
  { clusterId: 0, memberId: 0, revision: NO_REVISION },
);
const etcdStatus = message<Omit<StatusResponse, keyof ResponseHeader> & { readonly header?: ResponseHeader }>(
  { ...statusFields, header: [1, nested(responseHeader)] },
  noStatus,
);

/** Status as etcd's gRPC API returns it. */
export const etcdStatusResponse: Pick<Codec<StatusResponse>, 'read'> = {
  read(reader) {
    const { header: ids = { clusterId: 0, memberId: 0, revision: NO_REVISION }, ...status } = etcdStatus.read(reader);
    return { ...status, ...ids };
  },
};

/** Framed protocol only. `not` is a member that the client knows is no longer the leader. */
export const leaderRequest = message<{ readonly not: number }>({ not: [1, int()] }, { not: 0 });

/** An error in the framed protocol. gRPC uses a status code and message instead. */
export interface WireError {
  readonly kind: string;
  readonly detail?: string;
  readonly compactRevision?: number;
}

export const wireError = message<WireError>(
  { kind: [1, text], detail: [2, text], compactRevision: [3, int()] },
  { kind: '' },
);
