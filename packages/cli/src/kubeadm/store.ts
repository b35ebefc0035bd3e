// The members of the store, as etcdctl sees them on their machines.
import { describeError } from '@wherry/kubectl/failure';
import type { StoreHash } from '@wherry/lab';
import type { ProgramMember } from './members.ts';
import type { Roster } from './roster.ts';

/** A host that Wherry has not prepared has etcdctl only in etcd's image. */
const ETCDCTL = `
program=$(command -v etcdctl) || program=/proc/$1/root/usr/local/bin/etcdctl
shift
cd /etc/kubernetes/pki/etcd
$program --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key --write-out json endpoint "$@"`;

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

async function ask<T>(roster: Roster, { name, machine, pid, state }: ProgramMember, words: string[]): Promise<T> {
  if (state !== 'running') {
    throw new Error(`${name} is ${state}`);
  }
  const text = await roster.host(machine).shells.text(ETCDCTL, [String(pid), ...words]);
  // The IDs of members have 64 bits.
  const [answer] = JSON.parse(text.replace(/("(?:member_id|leader)":)(\d+)/g, '$1"$2"')) as [T];
  return answer;
}

const membersOfStore = async (roster: Roster) => (await roster.programs()).filter(({ program }) => program === 'etcd');

/** With the fields of `wherry store status -o json`. */
export async function storeStatuses(roster: Roster) {
  const statusOf = async (member: ProgramMember) => {
    const endpoint = `https://${member.addresses[0]}`;
    try {
      const { Status: status } = await ask<{ Status: Status }>(roster, member, ['status']);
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

/** Of the members that answer, at the latest revision that all of them have. */
export async function storeHashes(roster: Roster): Promise<readonly StoreHash[]> {
  const revisions = (await storeStatuses(roster)).flatMap((status) => ('revision' in status ? status.revision : []));
  if (revisions.length === 0) {
    return [];
  }
  const revision = Math.min(...revisions);
  const hashOf = async (member: ProgramMember): Promise<StoreHash> => {
    type Answer = { HashKV: { hash: number; compact_revision?: number } };
    const { HashKV: found } = await ask<Answer>(roster, member, ['hashkv', `--rev=${revision}`]);
    return { endpoint: member.name, hash: found.hash, compactRevision: found.compact_revision ?? 0, revision };
  };
  const results = await Promise.allSettled((await membersOfStore(roster)).map(hashOf));
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}
