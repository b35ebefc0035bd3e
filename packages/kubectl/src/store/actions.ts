import { Failure } from '../errors/failure.ts';
import { table } from '../terminal/table.ts';
import type { Slot, StoreAccess } from './access.ts';

interface Member {
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

interface Members {
  readonly members: readonly Member[];
}

interface MemberStatus {
  readonly endpoint: string;
  readonly member: string;
  readonly version: string;
  readonly dbSizeBytes: number;
  readonly leader: boolean;
  readonly isLearner: boolean;
  readonly revision: number;
  readonly raftTerm: number;
  readonly raftIndex: number;
  readonly raftAppliedIndex: number;
  readonly errors: readonly string[];
  /** Set if the member did not respond; the other fields are then absent. */
  readonly error?: string;
}

export async function showStatus(access: StoreAccess, output?: 'json'): Promise<void> {
  const result = await access.operateOnStore<{ members: readonly MemberStatus[] }>({ kind: 'status' });
  if (output === 'json') {
    access.terminal.out(JSON.stringify(result, undefined, 2));
  } else {
    access.terminal.out(storeStatusText(result.members));
  }
  if (result.members.every(({ error }) => error !== undefined)) {
    throw new Failure('No member of the store answers');
  }
}

type StatusOrError = MemberStatus | { readonly endpoint: string; readonly error: string };

function storeStatusText(members: readonly StatusOrError[]): string {
  const header = ['MEMBER', 'ENDPOINT', 'ROLE', 'REVISION', 'TERM', 'INDEX', 'APPLIED', 'SIZE', 'VERSION', 'ERRORS'];
  return table(header, members.map(statusRow));
}

function statusRow(member: StatusOrError): readonly string[] {
  const { endpoint } = member;
  if (!('member' in member) || member.error !== undefined) {
    return ['', endpoint, '', '', '', '', '', '', '', member.error ?? ''];
  }
  const { revision, raftTerm, raftIndex, raftAppliedIndex, dbSizeBytes, version, errors } = member;
  const role = roleOf(member);
  const numbers = [revision, raftTerm, raftIndex, raftAppliedIndex].map(String);
  return [member.member, endpoint, role, ...numbers, formatSize(dbSizeBytes), version, errors.join(', ')];
}

function roleOf({ leader, isLearner }: MemberStatus): string {
  if (leader) {
    return 'leader';
  }
  return isLearner ? 'learner' : 'follower';
}

function formatSize(bytes: number): string {
  return bytes < 2 ** 20 ? `${Math.ceil(bytes / 1024)} KiB` : `${(bytes / 2 ** 20).toFixed(1)} MiB`;
}

export async function moveLeader(access: StoreAccess, member: string): Promise<void> {
  const { leader } = await access.operateOnStore<{ leader: string }>({ kind: 'moveLeader', member });
  access.terminal.out(`${leader} leads the store`);
}

export async function compactStore(access: StoreAccess, wanted?: number): Promise<void> {
  const request = { kind: 'compact', revision: wanted };
  const { revision } = await access.operateOnStore<{ revision: number }>(request);
  access.terminal.out(`Compacted the history before revision ${revision}`);
}

type Defragmented = { readonly endpoint: string } & (
  | { readonly beforeBytes: number; readonly afterBytes: number }
  | { readonly error: string }
);

/** @throws Failure if a member could not be defragmented, after trying all */
export async function defragmentStore(access: StoreAccess): Promise<void> {
  const { members } = await access.operateOnStore<{ members: readonly Defragmented[] }>({ kind: 'defragment' });
  const problems: string[] = [];
  for (const member of members) {
    if ('error' in member) {
      problems.push(`Cannot defragment ${member.endpoint}: ${member.error}`);
      continue;
    }
    const { endpoint, beforeBytes, afterBytes } = member;
    access.terminal.out(`Defragmented ${endpoint} from ${formatSize(beforeBytes)} to ${formatSize(afterBytes)}`);
  }
  if (problems.length > 0) {
    throw new Failure(problems.join('\n'));
  }
}

interface Alarms {
  readonly alarms: readonly { readonly member: string; readonly alarm: string }[];
}

export async function listAlarms(access: StoreAccess): Promise<void> {
  const { alarms } = await access.operateOnStore<Alarms>({ kind: 'alarmList' });
  const rows = alarms.map(({ member, alarm }) => [member, alarm]);
  access.terminal.out(rows.length === 0 ? 'No alarm is on' : table(['MEMBER', 'ALARM'], rows));
}

export async function disarmAlarms(access: StoreAccess): Promise<void> {
  const { alarms } = await access.operateOnStore<Alarms>({ kind: 'alarmDisarm' });
  for (const { member, alarm } of alarms) {
    access.terminal.out(`Lifted ${alarm} of ${member}`);
  }
  if (alarms.length === 0) {
    access.terminal.out('No alarm was on');
  }
}

export async function listMembers(access: StoreAccess, output?: 'json'): Promise<void> {
  const result = await access.operateOnStore<Members>({ kind: 'memberList' });
  if (output === 'json') {
    access.terminal.out(JSON.stringify(result, undefined, 2));
  } else {
    showMembers(access, result);
  }
}

export async function addMember(access: StoreAccess, peerUrl: string, isLearner: boolean): Promise<void> {
  const add = () =>
    access.operateOnStore<Members & { readonly added: string }>({
      kind: 'memberAdd',
      peerUrls: [peerUrl],
      isLearner,
    });
  const slot = access.slots().find((each) => each.peerUrl === peerUrl);
  if (slot !== undefined) {
    return access.withLock(async () => {
      const before = await access.operateOnStore<Members>({ kind: 'memberList' });
      // etcdctl or an interrupted run may have told the store already.
      const unstarted = findUnstarted(before, slot);
      if (unstarted !== undefined && unstarted.isLearner !== isLearner) {
        const role = unstarted.isLearner ? 'a learner: repeat this with --learner' : 'a voter: leave out --learner';
        throw new Failure(`Member ${unstarted.id} at ${peerUrl} has been added already, as ${role}`);
      }
      const result = unstarted === undefined ? await add() : { ...before, added: unstarted.id };
      showMembers(access, result);
      await prepareSlot(access, slot, result.added);
      access.terminal.err(`Start it with: ${access.commandFor(`daemon start ${slot.name}`)}`);
    });
  }
  const result = await add();
  showMembers(access, result);
  const known = result.members.map(({ id, name, peerUrls }) => `${id === result.added ? 'NAME' : name}=${peerUrls[0]}`);
  access.terminal.err(
    `Start it with: wherry daemon exec store --name=NAME --initial-advertise-peer-urls=${peerUrl} --initial-cluster-state=existing --initial-cluster=${known.join(',')} …`,
  );
}

/**
 * Lets a slot's daemon start as the member that another tool has added at its URL. The caller holds the lock.
 * @returns whether the store has such a member, a started one, or none
 */
export async function adoptAddedMember(access: StoreAccess, slot: Slot): Promise<'adopted' | 'started' | 'no-member'> {
  // The store may have no quorum until this member runs.
  const list = await access.operateOnStore<Members>({ kind: 'memberList', isSerializable: true });
  const unstarted = findUnstarted(list, slot);
  if (unstarted !== undefined) {
    await prepareSlot(access, slot, unstarted.id);
    return 'adopted';
  }
  const isOwn = ({ name, peerUrls }: Member): boolean => name === slot.name || peerUrls.includes(slot.peerUrl);
  return list.members.some(isOwn) ? 'started' : 'no-member';
}

function findUnstarted({ members }: Members, { peerUrl }: Slot): Member | undefined {
  return members.find(({ name, peerUrls }) => name === '' && peerUrls.includes(peerUrl));
}

async function prepareSlot(access: StoreAccess, slot: Slot, memberId: string): Promise<void> {
  const aside = await access.clearSlot(slot.name, memberId);
  if (aside !== undefined) {
    access.terminal.err(`The removed member's data is now in ${aside}`);
  }
  await access.recordMembers((each) => each.isMember || each.name === slot.name);
}

export async function removeMember(access: StoreAccess, member: string): Promise<void> {
  const remove = () => access.operateOnStore<Members>({ kind: 'memberRemove', member });
  const slots = access.slots();
  if (slots.length === 0) {
    return showMembers(access, await remove());
  }
  // Members are matched by URL, since an unstarted member has no name.
  const isIn = ({ members }: Members, { peerUrl }: Slot) => members.some(({ peerUrls }) => peerUrls.includes(peerUrl));
  await access.withLock(async () => {
    const before = await access.operateOnStore<Members>({ kind: 'memberList' });
    // An interrupted run has told the store, but not cluster.json.
    const isHalfRemoved =
      !before.members.some(({ name }) => name === member) &&
      slots.some((slot) => slot.name === member && slot.isMember && !isIn(before, slot));
    const after = isHalfRemoved ? before : await remove();
    showMembers(access, after);
    await access.recordMembers((slot) => slot.isMember && isIn(after, slot));
  });
}

export async function updateMember(access: StoreAccess, member: string, peerUrl: string): Promise<void> {
  const request = { kind: 'memberUpdate', member, peerUrls: [peerUrl] };
  showMembers(access, await access.operateOnStore<Members>(request));
}

export async function promoteMember(access: StoreAccess, member: string): Promise<void> {
  showMembers(access, await access.operateOnStore<Members>({ kind: 'memberPromote', member }));
}

function showMembers(access: StoreAccess, { members }: Members): void {
  const rows = members.map(({ id, name, peerUrls, clientUrls, isLearner }) => [
    id,
    name,
    // As in etcdctl: an added member has no name until it starts.
    name === '' ? 'unstarted' : 'started',
    isLearner ? 'learner' : 'voter',
    peerUrls.join(','),
    clientUrls.join(','),
  ]);
  access.terminal.out(table(['ID', 'NAME', 'STATUS', 'ROLE', 'PEER URLS', 'CLIENT URLS'], rows));
}

interface SavedSnapshot {
  readonly revision: number;
  readonly sizeBytes: number;
  readonly mayBeStale: boolean;
}

export async function saveSnapshot(access: StoreAccess, file: string, keysFile: string | undefined): Promise<void> {
  const keys = await access.saveKeys(keysFile);
  const request = { kind: 'snapshotSave', file: access.pathOf(file) };
  const saved = await access.operateOnStore<SavedSnapshot>(request);
  access.terminal.out(`Saved revision ${saved.revision} in ${file} (${formatSize(saved.sizeBytes)})`);
  if (saved.mayBeStale) {
    access.terminal.err('Warning: no majority of the store confirmed this revision: the backup may lack recent writes');
  }
  if (keys !== undefined) {
    access.terminal.out(keys);
  }
}

interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKey: number;
  readonly totalSize: number;
}

export async function showSnapshot(
  access: StoreAccess,
  file: string,
  skipHashCheck: boolean,
  output?: 'json',
): Promise<void> {
  const request = { kind: 'snapshotStatus', file: access.pathOf(file), skipHashCheck };
  const status = await access.operate<SnapshotStatus>(request);
  if (output === 'json') {
    return access.terminal.out(JSON.stringify(status));
  }
  const { hash, revision, totalKey, totalSize } = status;
  const row = [hash.toString(16), String(revision), String(totalKey), formatSize(totalSize)];
  access.terminal.out(table(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], [row]));
}

type HashResult = { readonly endpoint: string } & (
  | { readonly hash: number; readonly compactRevision: number; readonly revision: number }
  | { readonly error: string }
);

export async function showHashes(access: StoreAccess): Promise<void> {
  const { members: results } = await access.operateOnStore<{ members: readonly HashResult[] }>({ kind: 'hashKv' });
  const rows = results.map((each) =>
    'error' in each
      ? [each.endpoint, '', '', '', each.error]
      : [each.endpoint, each.hash, each.compactRevision, each.revision, ''].map(String),
  );
  access.terminal.out(table(['ENDPOINT', 'HASH', 'COMPACTED', 'REVISION', 'ERROR'], rows));
  if (results.every((each) => 'error' in each)) {
    throw new Failure('No member of the store returned a hash');
  }
}
