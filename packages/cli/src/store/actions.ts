import { resolve } from 'node:path';
import { table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { clusterLayout, commandFor } from '../state/layout.ts';
import { withLock } from '../state/lock.ts';
import { saveBackupKeys } from './backup-keys.ts';
import { type ConnectionFlags, storeConnection } from './connection.ts';
import { readSlots, recordMembers, type Slot, setAsideData } from './membership.ts';
import { operate, operateOnStore } from './operate.ts';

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

export function printEnvironment(context: Context, flags: ConnectionFlags): void {
  const { endpoints, ca, cert, key } = storeConnection(context, flags);
  const values = {
    ETCDCTL_API: '3',
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ETCDCTL_CACERT: ca,
    ETCDCTL_CERT: cert,
    ETCDCTL_KEY: key,
  };
  for (const [name, value] of Object.entries(values)) context.terminal.out(`export ${name}=${quoted(value)}`);
}

/** Quotes for a POSIX shell, where only the quote itself is special inside single quotes. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

export async function showStatus(context: Context, flags: ConnectionFlags, output?: 'json'): Promise<void> {
  const result = await operateOnStore<{ members: readonly MemberStatus[] }>(context, flags, { kind: 'status' });
  if (output === 'json') context.terminal.out(JSON.stringify(result, undefined, 2));
  else {
    const header = ['MEMBER', 'ENDPOINT', 'ROLE', 'REVISION', 'TERM', 'INDEX', 'APPLIED', 'SIZE', 'VERSION', 'ERRORS'];
    context.terminal.out(table(header, result.members.map(statusRow)));
  }
  if (result.members.every(({ error }) => error !== undefined)) throw new Failure('No member of the store answers');
}

function statusRow(member: MemberStatus): readonly string[] {
  const { endpoint, error } = member;
  if (error !== undefined) return ['', endpoint, '', '', '', '', '', '', '', error];
  const { revision, raftTerm, raftIndex, raftAppliedIndex, dbSizeBytes, version, errors } = member;
  const role = member.leader ? 'leader' : member.isLearner ? 'learner' : 'follower';
  const numbers = [revision, raftTerm, raftIndex, raftAppliedIndex].map(String);
  return [member.member, endpoint, role, ...numbers, formatSize(dbSizeBytes), version, errors.join(', ')];
}

function formatSize(bytes: number): string {
  return bytes < 2 ** 20 ? `${Math.ceil(bytes / 1024)} KiB` : `${(bytes / 2 ** 20).toFixed(1)} MiB`;
}

export async function moveLeader(context: Context, flags: ConnectionFlags, member: string): Promise<void> {
  const { leader } = await operateOnStore<{ leader: string }>(context, flags, { kind: 'moveLeader', member });
  context.terminal.out(`${leader} leads the store`);
}

export async function compactStore(context: Context, flags: ConnectionFlags, wanted?: number): Promise<void> {
  const request = { kind: 'compact', revision: wanted };
  const { revision } = await operateOnStore<{ revision: number }>(context, flags, request);
  context.terminal.out(`Compacted the history before revision ${revision}`);
}

interface Alarms {
  readonly alarms: readonly { readonly member: string; readonly alarm: string }[];
}

export async function listAlarms(context: Context, flags: ConnectionFlags): Promise<void> {
  const { alarms } = await operateOnStore<Alarms>(context, flags, { kind: 'alarmList' });
  const rows = alarms.map(({ member, alarm }) => [member, alarm]);
  context.terminal.out(rows.length === 0 ? 'No alarm is on' : table(['MEMBER', 'ALARM'], rows));
}

export async function disarmAlarms(context: Context, flags: ConnectionFlags): Promise<void> {
  const { alarms } = await operateOnStore<Alarms>(context, flags, { kind: 'alarmDisarm' });
  for (const { member, alarm } of alarms) context.terminal.out(`Lifted ${alarm} of ${member}`);
  if (alarms.length === 0) context.terminal.out('No alarm was on');
}

export async function listMembers(context: Context, flags: ConnectionFlags, output?: 'json'): Promise<void> {
  const result = await operateOnStore<Members>(context, flags, { kind: 'memberList' });
  if (output === 'json') context.terminal.out(JSON.stringify(result, undefined, 2));
  else showMembers(context, result);
}

export async function addMember(
  context: Context,
  flags: ConnectionFlags,
  peerUrl: string,
  isLearner: boolean,
): Promise<void> {
  const add = () =>
    operateOnStore<Members & { readonly added: string }>(context, flags, {
      kind: 'memberAdd',
      peerUrls: [peerUrl],
      isLearner,
    });
  const slot = ownSlots(context, flags).find((each) => each.peerUrl === peerUrl);
  if (slot !== undefined) {
    const layout = clusterLayout(context.home, flags.name);
    return withLock(layout, context.pid, async () => {
      const before = await operateOnStore<Members>(context, flags, { kind: 'memberList' });
      // An interrupted run has told the store, but not cluster.json.
      const isHalfAdded =
        !slot.isMember && before.members.some(({ name, peerUrls }) => name === '' && peerUrls.includes(peerUrl));
      showMembers(context, isHalfAdded ? before : await add());
      const aside = await setAsideData(context, flags.name, slot.name);
      if (aside !== undefined) context.terminal.err(`The removed member's data is now in ${aside}`);
      await recordMembers(layout, (each) => each.isMember || each.name === slot.name);
      context.terminal.err(`Start it with: ${commandFor(layout, `daemon start ${slot.name}`)}`);
    });
  }
  const result = await add();
  showMembers(context, result);
  const known = result.members.map(({ id, name, peerUrls }) => `${id === result.added ? 'NAME' : name}=${peerUrls[0]}`);
  context.terminal.err(
    `Start it with: wherry daemon exec store --name=NAME --initial-advertise-peer-urls=${peerUrl} --initial-cluster-state=existing --initial-cluster=${known.join(',')} …`,
  );
}

export async function removeMember(context: Context, flags: ConnectionFlags, member: string): Promise<void> {
  const remove = () => operateOnStore<Members>(context, flags, { kind: 'memberRemove', member });
  const slots = ownSlots(context, flags);
  if (slots.length === 0) return showMembers(context, await remove());
  // By URL, since an unstarted member has no name.
  const isIn = ({ members }: Members, { peerUrl }: Slot) => members.some(({ peerUrls }) => peerUrls.includes(peerUrl));
  const layout = clusterLayout(context.home, flags.name);
  await withLock(layout, context.pid, async () => {
    const before = await operateOnStore<Members>(context, flags, { kind: 'memberList' });
    // An interrupted run has told the store, but not cluster.json.
    const isHalfRemoved =
      !before.members.some(({ name }) => name === member) &&
      slots.some((slot) => slot.name === member && slot.isMember && !isIn(before, slot));
    const after = isHalfRemoved ? before : await remove();
    showMembers(context, after);
    await recordMembers(layout, (slot) => slot.isMember && isIn(after, slot));
  });
}

/** None if the store is not the own one of a cluster on this machine. */
function ownSlots({ home }: Context, { name, endpoints }: ConnectionFlags): readonly Slot[] {
  return endpoints === undefined ? readSlots(clusterLayout(home, name)) : [];
}

export async function updateMember(
  context: Context,
  flags: ConnectionFlags,
  member: string,
  peerUrl: string,
): Promise<void> {
  const request = { kind: 'memberUpdate', member, peerUrls: [peerUrl] };
  showMembers(context, await operateOnStore<Members>(context, flags, request));
}

export async function promoteMember(context: Context, flags: ConnectionFlags, member: string): Promise<void> {
  showMembers(context, await operateOnStore<Members>(context, flags, { kind: 'memberPromote', member }));
}

function showMembers(context: Context, { members }: Members): void {
  const rows = members.map(({ id, name, peerUrls, clientUrls, isLearner }) => [
    id,
    name,
    // As in etcdctl: an added member has no name until it starts.
    name === '' ? 'unstarted' : 'started',
    isLearner ? 'learner' : 'voter',
    peerUrls.join(','),
    clientUrls.join(','),
  ]);
  context.terminal.out(table(['ID', 'NAME', 'STATUS', 'ROLE', 'PEER URLS', 'CLIENT URLS'], rows));
}

interface SavedSnapshot {
  readonly revision: number;
  readonly sizeBytes: number;
  readonly mayBeStale: boolean;
}

export async function saveSnapshot(
  context: Context,
  flags: ConnectionFlags & { readonly keysFile?: string },
  file: string,
): Promise<void> {
  if (flags.keysFile !== undefined && (flags.endpoints !== undefined || resolve(flags.keysFile) === resolve(file)))
    throw new Failure("Cannot use --keys-file with --endpoints, or with the backup's own name");
  const layout = flags.endpoints === undefined ? clusterLayout(context.home, flags.name) : undefined;
  const keys = layout && (await saveBackupKeys(layout, flags.keysFile));
  const request = { kind: 'snapshotSave', file: resolve(file) };
  const saved = await operateOnStore<SavedSnapshot>(context, flags, request);
  context.terminal.out(`Saved revision ${saved.revision} in ${file} (${formatSize(saved.sizeBytes)})`);
  if (saved.mayBeStale)
    context.terminal.err(
      'Warning: no majority of the store confirmed this revision: the backup may lack recent writes',
    );
  if (keys !== undefined) context.terminal.out(keys);
}

interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKey: number;
  readonly totalSize: number;
}

export async function showSnapshot(
  context: Context,
  file: string,
  skipHashCheck: boolean,
  output?: 'json',
): Promise<void> {
  const request = { kind: 'snapshotStatus', file: resolve(file), skipHashCheck };
  const status = await operate<SnapshotStatus>(context, request);
  if (output === 'json') return context.terminal.out(JSON.stringify(status));
  const { hash, revision, totalKey, totalSize } = status;
  const row = [hash.toString(16), String(revision), String(totalKey), formatSize(totalSize)];
  context.terminal.out(table(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], [row]));
}
