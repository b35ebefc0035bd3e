import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { renameDurably } from '@wherry/daemon';
import { table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { observeDaemons } from '../daemons/records.ts';
import { killOrphans, stopDaemon } from '../daemons/stop.ts';
import { restartDaemon } from '../lifecycle/restart-daemon.ts';
import { waitForStarted } from '../lifecycle/wait-for-started.ts';
import { refuseOnOfficialEtcd } from '../official/refusals.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { knownSpecs } from '../specs/joined-node.ts';
import { flagValue } from '../state/daemon-spec.ts';
import { finishDataSwitch, switchData } from '../state/data-switch.ts';
import { clusterLayout } from '../state/layout.ts';
import { withLock } from '../state/lock.ts';
import { requireConfig } from '../state/stored-config.ts';
import { type ConnectionFlags, type StoreConnection, storeConnection } from './connection.ts';
import { storeSlots } from './membership.ts';
import { operate } from './operate.ts';
import {
  type DataDirState,
  describeDataLoss,
  findSurvivors,
  hasLeader,
  type MemberData,
  type MemberHealth,
  newestSurvivor,
  type Survivor,
  whyNotRecover,
} from './survivors.ts';

export interface RecoverFlags extends ConnectionFlags {
  readonly dataDir?: string;
  readonly bumpRevision: number;
  readonly yes?: true;
}

/**
 * `wherry store recover`: shows what survived a loss of quorum and what may be lost, then forces a one-member cluster.
 */
export async function recoverStore(context: Context, flags: RecoverFlags): Promise<void> {
  if (flags.dataDir !== undefined) await recoverDirectory(context, flags, resolve(flags.dataDir));
  else await recoverCluster(context, flags);
}

/** For a cluster on this machine, where all data directories can be inspected and wherry manages the processes. */
async function recoverCluster(context: Context, flags: RecoverFlags): Promise<void> {
  const layout = clusterLayout(context.home, flags.name);
  await withLock(layout, context.pid, () => finishDataSwitch(layout));
  const config = requireConfig(layout);
  refuseOnOfficialEtcd(config, 'recover');
  const { etcd } = config;
  if (etcd !== undefined) {
    throw new Failure(
      `Cluster "${flags.name}" keeps its objects in the etcd at ${etcd.servers.join(', ')}: recover that`,
    );
  }
  const specs = storeSlots(layout);
  const dataDirs = await Promise.all(
    specs.map((spec) => inspectDataDir(context, flagValue(spec, 'name'), flagValue(spec, 'data-dir'))),
  );
  const statuses = await fetchStatuses(context, storeConnection(context, flags));
  const newest = await confirmRecovery(context, flags, dataDirs, statuses, true);
  await withLock(layout, context.pid, async () => {
    for (const daemon of observeDaemons(layout)) {
      if (daemon.record.spec.kind === 'store' && daemon.state !== 'gone') await stopDaemon(context, daemon);
    }
    await killOrphans(context, layout);
    await forceNewCluster(context, newest, flags.bumpRevision, (draft, suffix) => {
      // Re-added members must start empty. Their old data is kept in case it is needed.
      const present = dataDirs.filter(({ dataDir }) => existsSync(dataDir)).map(({ dataDir }) => basename(dataDir));
      return switchData(layout, {
        renames: [
          ...present.map((from) => ({ from, to: from + suffix })),
          { from: basename(draft), to: basename(newest.dataDir) },
        ],
        config: { ...requireConfig(layout), storeMembers: [newest.name] },
      });
    });
    const [alone] = knownSpecs(layout, readHostInfo(context)).filter(({ kind }) => kind === 'store');
    if (alone !== undefined) await restartDaemon(context, layout, alone);
  });
  await waitForStarted(context, layout, [newest.name], true);
  context.terminal.out(
    `${newest.name} runs alone, and API servers continue with it. One member tolerates no failure. To add the others back:`,
  );
  const named = flags.name === 'default' ? '' : ` --name ${flags.name}`;
  for (const spec of specs) {
    if (spec.name === newest.name) continue;
    const peerUrl = flagValue(spec, 'initial-advertise-peer-urls');
    context.terminal.out(`  wherry store member add ${peerUrl}${named} && wherry daemon start ${spec.name}${named}`);
  }
}

/**
 * For one member of a hand-assembled cluster. The others are queried over the network; the operator restarts the
 * member.
 */
async function recoverDirectory(context: Context, flags: RecoverFlags, dataDir: string): Promise<void> {
  const { cacert, cert, key } = flags;
  if (cacert === undefined || cert === undefined || key === undefined) {
    throw new Failure('With --data-dir give --cacert, --cert and --key too: the other members are asked first');
  }
  if (!existsSync(dataDir) && existsSync(draftOf(dataDir))) {
    await renameDurably(draftOf(dataDir), dataDir);
    return context.terminal.out('Finished an interrupted recovery. Start its member with the flags it had');
  }
  const own = await inspectDataDir(context, '', dataDir);
  const urls = own.held.kind === 'data' ? own.held.members.flatMap(({ clientUrls }) => clientUrls) : [];
  const endpoints = flags.endpoints?.split(',') ?? urls;
  const statuses = endpoints.length === 0 ? [] : await fetchStatuses(context, { endpoints, ca: cacert, cert, key });
  const newest = await confirmRecovery(context, flags, [own], statuses, false);
  await forceNewCluster(context, newest, flags.bumpRevision, async (draft, suffix) => {
    await renameDurably(dataDir, dataDir + suffix);
    await renameDurably(draft, dataDir);
  });
  context.terminal.out(
    'Start its member with the flags it had: it is the only one now. Then, for each other: "wherry store member add ' +
      '<peer-url>", and start it with an empty --data-dir and --initial-cluster-state=existing',
  );
}

/** Prints the members' state and asks for confirmation. @throws Failure if recovery is not needed, or is declined */
async function confirmRecovery(
  context: Context,
  flags: RecoverFlags,
  dataDirs: readonly MemberData[],
  statuses: readonly MemberHealth[],
  complete: boolean,
): Promise<Survivor> {
  const { terminal } = context;
  terminal.out(table(['MEMBER', 'DATA', 'TERM', 'INDEX', 'REVISION', 'KEYS'], dataDirs.map(tableRow)));
  for (const each of statuses) {
    terminal.out(`${each.endpoint}: ${each.error ?? `answers, and has ${hasLeader(each) ? 'a' : 'no'} leader`}`);
  }
  const why = whyNotRecover(dataDirs, statuses, complete);
  const survivors = findSurvivors(dataDirs);
  const newest = newestSurvivor(survivors);
  if (why !== undefined || newest === undefined) throw new Failure(`Nothing to recover: ${why}`);
  terminal.out(`\n${newest.name} has the newest data, up to revision ${newest.held.revision}.`);
  terminal.out(`${describeDataLoss(newest, survivors)}.`);
  terminal.out(
    'The other members can never rejoin with their current data: do this only if they are permanently lost.\n',
  );
  if (flags.yes === true) return newest;
  const answer = await terminal.ask(`Make ${newest.name} the only member of a new cluster? (yes/no) `);
  if (answer?.trim().toLowerCase() === 'yes') return newest;
  throw new Failure(answer === undefined ? 'No terminal to confirm on: add --yes' : 'Nothing was changed');
}

async function inspectDataDir(context: Context, name: string, dataDir: string): Promise<MemberData> {
  try {
    const found = await operate<{ empty?: true; member: string }>(context, { kind: 'inspect', dataDir });
    if (found.empty === true) return { name: name || dataDir, dataDir, held: { kind: 'nothing' } };
    const held = { ...(found as unknown as Extract<DataDirState, { kind: 'data' }>), kind: 'data' } as const;
    return { name: found.member || name, dataDir, held };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { name: name || dataDir, dataDir, held: { kind: 'damaged', problem: error.message } };
  }
}

async function fetchStatuses(context: Context, connection: StoreConnection): Promise<readonly MemberHealth[]> {
  return (await operate<{ members: readonly MemberHealth[] }>(context, { kind: 'status', connection })).members;
}

/** @param replace puts the new directory in place, and renames the old one with the suffix */
async function forceNewCluster(
  context: Context,
  { name, dataDir }: Survivor,
  bumpRevisions: number,
  replace: (draft: string, suffix: string) => Promise<void>,
): Promise<void> {
  const [draft, suffix] = [draftOf(dataDir), `.before-recover-${context.clock.now()}`];
  const request = { kind: 'recover', dataDir, bumpRevisions, draft };
  const { revision, keys } = await operate<{ revision: number; keys: number }>(context, request);
  await replace(draft, suffix);
  context.terminal.out(
    `${name} continues with ${keys} keys at revision ${revision}; its previous data is in ${dataDir}${suffix}`,
  );
}

const draftOf = (dataDir: string): string => `${dataDir}.recovered`;

function tableRow({ name, held }: MemberData): readonly string[] {
  if (held.kind === 'nothing') return [name, 'gone', '', '', '', ''];
  if (held.kind === 'damaged') return [name, held.problem, '', '', '', ''];
  return [name, 'there', ...[held.term, held.index, held.revision, held.keys].map(String)];
}
