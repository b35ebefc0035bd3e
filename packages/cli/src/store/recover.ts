import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { type Context, clusterLayout, withLockInTurn } from '@wherry/clusters/home';
import { renameDurably } from '@wherry/daemon';
import { counted } from '@wherry/formats';
import {
  confirmRecovery,
  inspectDataDir,
  type MemberHealth,
  type RecoverFlags,
  reportRecovery,
  type StoreAccess,
  type Survivor,
} from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { SAFE_BUMP_REVISIONS } from '@wherry/presets';
import { operate } from '../daemons/operate.ts';
import { observeDaemons } from '../daemons/records.ts';
import { killOrphans, stopDaemon } from '../daemons/stop.ts';
import { restartDaemon } from '../lifecycle/restart-daemon.ts';
import { waitForStarted } from '../lifecycle/wait-for-started.ts';
import { refuseOnOfficialEtcd } from '../official/refusals.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { knownSpecs } from '../specs/joined-node.ts';
import { flagValue } from '../state/daemon-spec.ts';
import { finishDataSwitch, switchData } from '../state/data-switch.ts';
import { requireConfig } from '../state/stored-config.ts';
import { type StoreConnection, storeConnection } from './connection.ts';
import { readSlots, storeSlots } from './membership.ts';

/**
 * `wherry store recover`: shows what survived a loss of quorum and what may be lost, then forces a one-member cluster.
 */
export async function recoverStore(context: Context, access: StoreAccess, flags: RecoverFlags): Promise<void> {
  if (flags.dataDir !== undefined) {
    await recoverDirectory(context, access, flags, resolve(flags.dataDir));
  } else {
    await recoverCluster(context, access, flags);
  }
}

/** Recovers a cluster on this machine, where all data directories can be inspected and wherry manages the processes. */
async function recoverCluster(context: Context, access: StoreAccess, flags: RecoverFlags): Promise<void> {
  const layout = clusterLayout(context.home, flags.name);
  await withLockInTurn(context, layout, () => finishDataSwitch(layout));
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
    specs.map((spec) =>
      inspectDataDir(access, flagValue(spec, 'name'), flagValue(spec, 'data-dir'), flags.acceptDataLoss),
    ),
  );
  const statuses = await fetchStatuses(context, storeConnection(context, flags));
  const newest = await confirmRecovery(access, flags, dataDirs, statuses, true);
  await withLockInTurn(context, layout, async () => {
    for (const daemon of observeDaemons(layout)) {
      if (daemon.record.spec.kind === 'store') {
        await stopDaemon(context, daemon);
      }
    }
    await killOrphans(context, layout);
    await forceNewCluster(context, newest, flags.bumpRevision ?? SAFE_BUMP_REVISIONS, (draft, suffix) => {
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
    if (alone !== undefined) {
      await restartDaemon(context, layout, alone);
    }
  });
  for (const problem of await waitForStarted(context, layout, [newest.name], true)) {
    context.terminal.err(`  ! ${problem}`);
  }
  reportRecovery(access, readSlots(layout), newest.name);
}

/**
 * Recovers one member of a hand-assembled cluster. The others are queried over the network; the operator restarts the
 * member.
 */
async function recoverDirectory(
  context: Context,
  access: StoreAccess,
  flags: RecoverFlags,
  dataDir: string,
): Promise<void> {
  const { cacert, cert, key } = flags;
  if (cacert === undefined || cert === undefined || key === undefined) {
    throw new Failure('With --data-dir give --cacert, --cert and --key too: the other members are asked first');
  }
  if (!existsSync(dataDir) && existsSync(draftOf(dataDir))) {
    await renameDurably(draftOf(dataDir), dataDir);
    return context.terminal.out('Finished an interrupted recovery. Start its member with the flags it had');
  }
  const own = await inspectDataDir(access, '', dataDir, flags.acceptDataLoss);
  const urls = own.held.kind === 'data' ? own.held.members.flatMap(({ clientUrls }) => clientUrls) : [];
  const endpoints = flags.endpoints?.split(',') ?? urls;
  const statuses = endpoints.length === 0 ? [] : await fetchStatuses(context, { endpoints, ca: cacert, cert, key });
  const newest = await confirmRecovery(access, flags, [own], statuses, false);
  await forceNewCluster(context, newest, flags.bumpRevision ?? SAFE_BUMP_REVISIONS, async (draft, suffix) => {
    await renameDurably(dataDir, dataDir + suffix);
    await renameDurably(draft, dataDir);
  });
  context.terminal.out(
    'Start its member with the flags it had: it is the only one now. Then, for each other: "wherry store member add ' +
      '<peer-url>", and start it with an empty --data-dir and --initial-cluster-state=existing',
  );
}

export async function fetchStatuses(context: Context, connection: StoreConnection): Promise<readonly MemberHealth[]> {
  return (await operate<{ members: readonly MemberHealth[] }>(context, { kind: 'status', connection })).members;
}

/** @param replace puts the new directory in place, and renames the old one with the suffix */
export async function forceNewCluster(
  context: Context,
  { name, dataDir, held }: Survivor,
  bumpRevisions: number,
  replace: (draft: string, suffix: string) => Promise<void>,
): Promise<void> {
  const draft = draftOf(dataDir);
  const suffix = `.before-recover-${context.clock.now()}`;
  const request = { kind: 'recover', dataDir, bumpRevisions, draft, acceptsDataLoss: held.damage !== undefined };
  const { revision, keys } = await operate<{ revision: number; keys: number }>(context, request);
  await replace(draft, suffix);
  context.terminal.out(
    `${name} continues with ${counted(keys, 'key')} at revision ${revision}; its previous data is in ${dataDir}${suffix}`,
  );
}

const draftOf = (dataDir: string): string => `${dataDir}.recovered`;
