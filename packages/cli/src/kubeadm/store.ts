// The members of the store, as etcdctl sees them on their machines.
import type { ConfigMap } from '@wherry/api';
import { ByteReader, readFields } from '@wherry/formats';
import { describeError } from '@wherry/kubectl/failure';
import type { StoreHash } from '@wherry/lab';
import type { ProgramMember } from './members.ts';
import type { Roster } from './roster.ts';

/** A host that Wherry has not prepared has etcdctl only in etcd's image. Before its error it logs each attempt as JSON. */
const ETCDCTL = `
program=$(command -v etcdctl) || program=/proc/$1/root/usr/local/bin/etcdctl
shift
cd /etc/kubernetes/pki/etcd
exec 3>&1
said=$($program --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key --write-out json "$@" 2>&1 >&3) ||
  { printf '%s\\n' "$said" | grep -v '^{' >&2; exit 1; }`;

interface Header {
  readonly member_id: string;
  readonly revision: number;
}

interface Status {
  readonly header: Header;
  readonly version: string;
  readonly dbSize: number;
  readonly leader?: string;
  readonly isLearner?: boolean;
  readonly raftTerm: number;
  readonly raftIndex: number;
  readonly raftAppliedIndex: number;
  readonly errors?: readonly string[];
}

export async function etcdctl(
  roster: Roster,
  { name, machine, pid, state }: ProgramMember,
  words: string[],
): Promise<string> {
  if (state !== 'running') {
    throw new Error(`${name} is ${state}`);
  }
  return roster.host(machine).shells.text(ETCDCTL, [String(pid), ...words]);
}

export async function ask<T>(roster: Roster, member: ProgramMember, words: string[]): Promise<T> {
  const text = await etcdctl(roster, member, words);
  // The IDs of members have 64 bits.
  return JSON.parse(text.replace(/("(?:member_id|leader|ID)":)(\d+)/g, '$1"$2"')) as T;
}

export const membersOfStore = async (roster: Roster) =>
  (await roster.programs()).filter(({ program }) => program === 'etcd');

/** Returns each member's status, with the fields of `wherry store status -o json`. */
export async function storeStatuses(roster: Roster) {
  const statusOf = async (member: ProgramMember) => {
    const endpoint = `https://${member.addresses[0]}`;
    try {
      const [{ Status: status }] = await ask<[{ Status: Status }]>(roster, member, ['endpoint', 'status']);
      const { header, version, dbSize, leader, isLearner = false, errors = [] } = status;
      const { raftTerm, raftIndex, raftAppliedIndex } = status;
      const role = { leader: leader === header.member_id, isLearner };
      const progress = { revision: header.revision, raftTerm, raftIndex, raftAppliedIndex };
      return { endpoint, member: member.name, version, dbSizeBytes: dbSize, ...role, ...progress, errors };
    } catch (error) {
      return { endpoint, error: describeError(error).replace(/\s+/g, ' ') };
    }
  };
  return Promise.all((await membersOfStore(roster)).map(statusOf));
}

/** Returns the hashes of the members that answer, at the latest revision that all of them have. */
export async function storeHashes(roster: Roster): Promise<readonly StoreHash[]> {
  const revisions = (await storeStatuses(roster)).flatMap((status) => ('revision' in status ? status.revision : []));
  if (revisions.length === 0) {
    return [];
  }
  const revision = Math.min(...revisions);
  const hashOf = async (member: ProgramMember): Promise<StoreHash> => {
    type Answer = { HashKV: { hash: number; compact_revision?: number } };
    const [{ HashKV: found }] = await ask<[Answer]>(roster, member, ['endpoint', 'hashkv', `--rev=${revision}`]);
    return { endpoint: member.name, hash: found.hash, compactRevision: found.compact_revision ?? 0, revision };
  };
  const results = await Promise.allSettled((await membersOfStore(roster)).map(hashOf));
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}

/**
 * The names, revisions and data of ConfigMaps, from the first member that can read them with a quorum.
 * @param path such as `configmaps/default`
 */
export async function storedConfigMaps(roster: Roster, path: string): Promise<readonly ConfigMap[]> {
  const prefix = `/registry/${path}/`;
  type Answer = { kvs?: readonly { key: string; value: string; mod_revision: number }[] };
  const asked = (await membersOfStore(roster)).map((member) =>
    ask<Answer>(roster, member, ['get', '--prefix', prefix]),
  );
  const { kvs = [] } = await Promise.any(asked).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  return kvs.map(({ key, value, mod_revision: revision }) => ({
    metadata: { name: atob(key).slice(prefix.length), resourceVersion: String(revision) },
    data: dataOf(Buffer.from(value, 'base64')),
  }));
}

const PROTOBUF_MAGIC = 'k8s\0';

/** Upstream: k8s.io/apimachinery/pkg/runtime/generated.proto, Unknown; k8s.io/api/core/v1/generated.proto, ConfigMap. */
function dataOf(stored: Buffer): Record<string, string> {
  if (stored.toString('latin1', 0, 1) === '{') {
    return JSON.parse(String(stored)).data ?? {};
  }
  if (stored.toString('latin1', 0, PROTOBUF_MAGIC.length) !== PROTOBUF_MAGIC) {
    throw new Error('the lab needs the objects of the store without encryption');
  }
  const entries = fieldsOf(stored.subarray(PROTOBUF_MAGIC.length), 2).flatMap((raw) => fieldsOf(raw, 2));
  return Object.fromEntries(entries.map((entry) => [fieldsOf(entry, 1).join(), fieldsOf(entry, 2).join()]));
}

function fieldsOf(message: Buffer, wanted: number): readonly Buffer[] {
  const reader = new ByteReader(message);
  const found: Buffer[] = [];
  readFields(reader, (number) => {
    if (number === wanted) {
      found.push(reader.sizedBytes());
    }
    return number === wanted;
  });
  return found;
}
