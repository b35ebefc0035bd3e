// Messages that only the gRPC API uses. Upstream: etcd, api/etcdserverpb/rpc.proto.
import {
  bool,
  bound,
  bytes,
  type Codec,
  choice,
  type FieldType,
  header,
  int,
  leaseId,
  list,
  memberId,
  message,
  nested,
  text,
} from '../../schema/codec.ts';
import { nothing, watchEvent, watchRequest } from '../../schema/lease-watch-codecs.ts';
import type { LeaseId, MemberId, Revision, WatchEvent, WatchRequest } from '../../schema/messages.ts';

const EMPTY = Buffer.alloc(0);
const NO_REVISION = 0 as Revision;

/** A member ID from a client. One beyond 2^53 cannot be ours, so it is clamped to an ID that does not exist. */
const foreignId: FieldType<number> = { ...bound, write: memberId.write };

export interface Empty {
  readonly revision: Revision;
}

/** A message with only a header. */
export const empty: Codec<Empty> = message<Empty>({ revision: [1, header<Revision>()] }, { revision: NO_REVISION });

export interface WatchCreate extends WatchRequest {
  /** With 0 the store chooses the ID. */
  readonly watchId: number;
  /** Split large responses into fragments. */
  readonly fragment: boolean;
}

const watchOptions = message<{ readonly watchId: number; readonly fragment: boolean }>(
  { watchId: [7, int()], fragment: [8, bool] },
  { watchId: 0, fragment: false },
);

const watchId = message<{ readonly watchId: number }>({ watchId: [1, bound] }, { watchId: 0 });

/**
 * etcd's WatchRequest, a oneof. `create` stays encoded, because `watchRequest` and `watchOptions` each decode a part.
 */
interface WatchCall {
  readonly create?: Buffer;
  readonly cancel?: { readonly watchId: number };
  readonly progress?: object;
}

export const watchCall = message<WatchCall>(
  {
    create: [1, { ...bytes<Buffer>(), skip: () => false }],
    cancel: [2, nested(watchId)],
    progress: [3, nested(nothing)],
  },
  {},
);

export { nothing, watchOptions, watchRequest };

export interface WatchResponse {
  readonly revision: Revision;
  readonly watchId: number;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compactRevision: number;
  readonly cancelReason: string;
  readonly fragment: boolean;
  readonly events: readonly WatchEvent[];
}

export const watchResponse = message<WatchResponse>(
  {
    revision: [1, header<Revision>()],
    watchId: [2, int()],
    created: [3, bool],
    canceled: [4, bool],
    compactRevision: [5, int()],
    cancelReason: [6, text],
    fragment: [7, bool],
    events: [11, list(11, nested(watchEvent))],
  },
  {
    revision: NO_REVISION,
    watchId: 0,
    created: false,
    canceled: false,
    compactRevision: 0,
    cancelReason: '',
    fragment: false,
    events: [],
  },
);

const leaseStatus = message<{ readonly id: LeaseId }>({ id: [1, leaseId<LeaseId>()] }, { id: 0 as LeaseId });

export interface LeaseList {
  readonly revision: Revision;
  readonly leases: readonly { readonly id: LeaseId }[];
}

export const leaseList = message<LeaseList>(
  { revision: [1, header<Revision>()], leases: [2, list(2, nested(leaseStatus))] },
  { revision: NO_REVISION, leases: [] },
);

export interface MemberMessage {
  readonly id: MemberId;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

const member = message<MemberMessage>(
  {
    id: [1, memberId],
    name: [2, text],
    peerUrls: [3, list(3, text)],
    clientUrls: [4, list(4, text)],
    isLearner: [5, bool],
  },
  { id: 0, name: '', peerUrls: [], clientUrls: [], isLearner: false },
);

export interface MembersResponse {
  readonly revision: Revision;
  readonly members: readonly MemberMessage[];
}

export interface MemberAddResponse extends MembersResponse {
  readonly member: MemberMessage;
}

export const memberAddRequest = message<{ readonly peerUrls: readonly string[]; readonly isLearner: boolean }>(
  { peerUrls: [1, list(1, text)], isLearner: [2, bool] },
  { peerUrls: [], isLearner: false },
);
export const memberAddResponse = message<MemberAddResponse>(
  { revision: [1, header<Revision>()], member: [2, nested(member)], members: [3, list(3, nested(member))] },
  { revision: NO_REVISION, members: [] },
);
export const membersResponse = message<MembersResponse>(
  { revision: [1, header<Revision>()], members: [2, list(2, nested(member))] },
  { revision: NO_REVISION, members: [] },
);
export const memberIdRequest = message<{ readonly id: number }>({ id: [1, foreignId] }, { id: 0 });
export const memberUpdateRequest = message<{ readonly id: number; readonly peerUrls: readonly string[] }>(
  { id: [1, foreignId], peerUrls: [2, list(2, text)] },
  { id: 0, peerUrls: [] },
);
export const memberListRequest = message<{ readonly linearizable: boolean }>(
  { linearizable: [1, bool] },
  { linearizable: false },
);

export type AlarmName = 'NONE' | 'NOSPACE' | 'CORRUPT';
const alarmName = choice<AlarmName>(['NONE', 'NOSPACE', 'CORRUPT']);

export interface AlarmRequest {
  readonly action: 'get' | 'activate' | 'deactivate';
  readonly memberId: number;
  readonly alarm: AlarmName;
}

export const alarmRequest = message<AlarmRequest>(
  {
    action: [1, choice<AlarmRequest['action']>(['get', 'activate', 'deactivate'])],
    memberId: [2, foreignId],
    alarm: [3, alarmName],
  },
  { action: 'get', memberId: 0, alarm: 'NONE' },
);

export interface AlarmMember {
  readonly memberId: MemberId;
  readonly alarm: AlarmName;
}

export const alarmMember = message<AlarmMember>(
  { memberId: [1, memberId], alarm: [2, alarmName] },
  { memberId: 0, alarm: 'NONE' },
);

export const alarmResponse = message<{ readonly revision: Revision; readonly alarms: readonly AlarmMember[] }>(
  { revision: [1, header<Revision>()], alarms: [2, list(2, nested(alarmMember))] },
  { revision: NO_REVISION, alarms: [] },
);

export interface GrpcStatusResponse {
  readonly revision: Revision;
  readonly version: string;
  readonly dbSizeBytes: number;
  readonly leader: MemberId;
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly raftAppliedIndex: number;
  readonly errors: readonly string[];
  readonly dbSizeInUseBytes: number;
  readonly isLearner: boolean;
}

export const grpcStatusResponse = message<GrpcStatusResponse>(
  {
    revision: [1, header<Revision>()],
    version: [2, text],
    dbSizeBytes: [3, int()],
    leader: [4, memberId],
    raftIndex: [5, int()],
    raftTerm: [6, int()],
    raftAppliedIndex: [7, int()],
    errors: [8, list(8, text)],
    dbSizeInUseBytes: [9, int()],
    isLearner: [10, bool],
  },
  {
    revision: NO_REVISION,
    version: '',
    dbSizeBytes: 0,
    leader: 0,
    raftIndex: 0,
    raftTerm: 0,
    raftAppliedIndex: 0,
    errors: [],
    dbSizeInUseBytes: 0,
    isLearner: false,
  },
);

export interface HashResponse {
  readonly revision: Revision;
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
}

export const hashRequest = message<{ readonly revision: number }>({ revision: [1, int()] }, { revision: 0 });
export const hashResponse = message<HashResponse>(
  {
    revision: [1, header<Revision>()],
    hash: [2, int()],
    compactRevision: [3, int()],
    hashRevision: [4, int()],
  },
  { revision: NO_REVISION, hash: 0, compactRevision: 0, hashRevision: 0 },
);

export interface SnapshotResponse {
  readonly revision: Revision;
  readonly remainingBytes: number;
  readonly blob: Buffer;
}

export const snapshotResponse = message<SnapshotResponse>(
  { revision: [1, header<Revision>()], remainingBytes: [2, int()], blob: [3, bytes<Buffer>()] },
  { revision: NO_REVISION, remainingBytes: 0, blob: EMPTY },
);

export interface DowngradeRequest {
  readonly action: 'validate' | 'enable' | 'cancel';
  readonly version: string;
}

export const downgradeRequest = message<DowngradeRequest>(
  { action: [1, choice<DowngradeRequest['action']>(['validate', 'enable', 'cancel'])], version: [2, text] },
  { action: 'validate', version: '' },
);

export const authStatus = message<{ readonly revision: Revision; readonly enabled: boolean }>(
  { revision: [1, header<Revision>()], enabled: [2, bool] },
  { revision: NO_REVISION, enabled: false },
);
