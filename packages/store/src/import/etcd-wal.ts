// Reads the WAL that `etcdutl snapshot restore` writes: the member's identity, an entry of term 1 that adds each member,
// and last the record of a snapshot. Upstream: etcd, etcdutl/snapshot/v3_snapshot.go and server/storage/wal/decoder.go.
import { ByteReader, MalformedBytes } from '@wherry/formats';
import { parseMember, shortId } from '../etcd/bolt/etcd-layout.ts';
import type { NodeId } from '../raft/types.ts';
import type { Member } from '../replica/cluster-state.ts';
import { bytes, int, memberId, message } from '../schema/codec.ts';
import type { MemberId } from '../schema/messages.ts';
import { crc32c } from '../wal/crc32c.ts';
import type { WalIdentity } from '../wal/recovery.ts';

/** The size of a record's length. Records are padded to a multiple of it. */
const WORD_BYTES = 8;
const EMPTY = Buffer.alloc(0);
const recordTypes = { metadata: 1, entry: 2, snapshot: 5 } as const;
const CONF_CHANGE = 1;

interface WalRecord {
  readonly type: number;
  readonly crc: number;
  readonly data: Buffer;
}

const walRecord = message<WalRecord>(
  { type: [1, int()], crc: [2, int()], data: [3, bytes<Buffer>()] },
  { type: 0, crc: 0, data: EMPTY },
);
const metadata = message<{ member: MemberId; cluster: MemberId }>(
  { member: [1, memberId], cluster: [2, memberId] },
  { member: 0, cluster: 0 },
);
const entry = message<{ type: number; data: Buffer }>(
  { type: [1, int()], data: [4, bytes<Buffer>()] },
  { type: 0, data: EMPTY },
);
const confChange = message<{ member: MemberId; context: Buffer }>(
  { member: [3, memberId], context: [4, bytes<Buffer>()] },
  { member: 0, context: EMPTY },
);
const snapshot = message<{ index: number }>({ index: [1, int()] }, { index: 0 });

export interface RestoredCluster {
  readonly identity: WalIdentity;
  readonly members: readonly Member[];
}

/**
 * @param start the start of the first segment, longer than what a restore writes
 * @returns `used` if etcd has written to the WAL, and `unfinished` if it ends before a restore's last record
 * @throws MalformedBytes
 */
export function readRestoredWal(start: Buffer): RestoredCluster | 'used' | 'unfinished' {
  let identity: WalIdentity | undefined;
  const members: Member[] = [];
  for (const { type, data, end } of records(start)) {
    const reader = new ByteReader(data);
    if (type === recordTypes.metadata) {
      const { member, cluster } = metadata.read(reader);
      identity = { memberId: shortId(member), clusterId: shortId(cluster) };
    } else if (type === recordTypes.entry) {
      const added = entry.read(reader);
      if (added.type !== CONF_CHANGE) {
        return 'used';
      }
      const { member, context } = confChange.read(new ByteReader(added.data));
      members.push({ id: shortId(member) as NodeId, ...parseMember(context), clientUrls: [] });
    } else if (type === recordTypes.snapshot) {
      const { index } = snapshot.read(reader);
      // Every WAL begins with one of index 0.
      if (index === 0) {
        continue;
      }
      if (index !== members.length || start.subarray(end).some((byte) => byte !== 0)) {
        return 'used';
      }
      if (identity === undefined) {
        throw new MalformedBytes('it does not name its member');
      }
      return { identity, members };
    }
  }
  return 'unfinished';
}

function* records(segment: Buffer): Generator<WalRecord & { readonly end: number }> {
  let crc = 0;
  for (let at = 0; at + WORD_BYTES <= segment.length;) {
    const length = segment.readUInt32LE(at);
    if (length === 0) {
      return;
    }
    const start = at + WORD_BYTES;
    if (start + length > segment.length) {
      throw new MalformedBytes(`the record at byte ${at} is cut off`);
    }
    const record = walRecord.read(new ByteReader(segment, start, start + length));
    crc = crc32c(record.data, undefined, undefined, crc);
    if (crc !== record.crc) {
      throw new MalformedBytes(`the record at byte ${at} has a wrong checksum`);
    }
    at = start + Math.ceil(length / WORD_BYTES) * WORD_BYTES;
    yield { ...record, end: at };
  }
}
