// `wherry store` on a project that the lab has made. Its members' ports are published, and their data are in its folder.
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { renameDurably } from '@wherry/daemon';
import {
  confirmRecovery,
  inspectDataDir,
  Progress,
  type RecoverFlags,
  type RestoreFlags,
  reportRecovery,
  reportRestore,
  type StoreAccess,
  type StoreFlags,
} from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor, SAFE_BUMP_REVISIONS } from '@wherry/presets';
import { LOOPBACK } from '../../specs/addresses.ts';
import { storeAccess } from '../../store/access.ts';
import { storeConnection } from '../../store/connection.ts';
import { ownerOf } from '../../store/membership.ts';
import { fetchStatuses, forceNewCluster } from '../../store/recover.ts';
import { restoreInto } from '../../store/restore.ts';
import { writeFlags } from './files.ts';
import { madeCluster, projectOf } from './made-cluster.ts';
import { initialCluster, namesOf, peerUrl } from './plan.ts';
import { readRecord, writeRecord } from './record.ts';
import { down, stopDaemon, up } from './up.ts';

/** The default of the store's --initial-cluster-token. */
const TOKEN = 'etcd-cluster';

export function madeStoreAccess(context: Context, layout: ClusterLayout, given: StoreFlags): StoreAccess {
  const { terminal, clock } = context;
  const record = readRecord(layout);
  const cluster = madeCluster(context, layout);
  const members = namesOf(record, 'store').map((name) => ({ name, dataDir: join(layout.data, name) }));
  const flags = {
    cacert: join(layout.pki, 'etcd/ca.crt'),
    cert: join(layout.pki, 'etcd/healthcheck-client.crt'),
    key: join(layout.pki, 'etcd/healthcheck-client.key'),
    ...given,
    endpoints: record.storePorts.map((port) => `https://${LOOPBACK}:${port}`).join(),
  };
  async function saveMembers(storeMembers: readonly string[] | undefined): Promise<void> {
    const changed = { ...readRecord(layout), storeMembers };
    await writeRecord(layout, changed);
    await writeFlags(layout, changed);
  }
  async function setAllAside(suffix: string): Promise<void> {
    for (const { dataDir } of members.filter((member) => existsSync(member.dataDir))) {
      await renameDurably(dataDir, dataDir + suffix);
    }
  }

  async function recover(all: RecoverFlags): Promise<void> {
    const found = await Promise.all(
      members.map(({ name, dataDir }) => inspectDataDir(access, name, dataDir, all.acceptDataLoss)),
    );
    const statuses = await fetchStatuses(context, storeConnection(context, flags));
    const newest = await confirmRecovery(access, all, found, statuses, true);
    await access.withLock(async () => {
      await Promise.all(members.map(({ name }) => stopDaemon(projectOf(context, layout, record), name)));
      await forceNewCluster(context, newest, all.bumpRevision ?? SAFE_BUMP_REVISIONS, async (draft, suffix) => {
        // First, so that no member starts a new, empty store after an interruption.
        await saveMembers([newest.name]);
        await setAllAside(suffix);
        await renameDurably(draft, newest.dataDir);
      });
      await cluster.start(newest.name);
    });
    await cluster.untilHealthy([newest.name], true);
    reportRecovery(access, access.slots(), newest.name);
  }

  /** Nothing is stopped or renamed until every member's new data is on disk. */
  async function restore(file: string, all: RestoreFlags): Promise<void> {
    const isRunning = (await cluster.daemons()).some(({ kind, state }) => kind === 'store' && state !== 'gone');
    if (isRunning && all.restart !== true) {
      throw new Failure(
        `Cannot restore the store of cluster "${layout.name}" while it runs: add --restart, or stop it first with ${hintFor(layout, 'down')}`,
      );
    }
    const staged = members.map(({ name, dataDir }) => ({ name, dataDir: `${dataDir}.restored` }));
    await Promise.all(staged.map(({ dataDir }) => rm(dataDir, { recursive: true, force: true })));
    const target = { initialCluster: initialCluster(record), initialClusterToken: TOKEN, members: staged };
    const restored = await restoreInto(context, file, all, target, {});
    if (isRunning) {
      await down(context, layout);
    }
    await setAllAside(`.before-restore-${clock.now()}`);
    for (const { dataDir } of members) {
      await renameDurably(`${dataDir}.restored`, dataDir);
    }
    await saveMembers(undefined);
    reportRestore(terminal, file, restored);
    if (isRunning) {
      await up(context, layout, new Progress(terminal, clock));
    }
  }

  const base = storeAccess(context, flags);
  const access: StoreAccess = {
    ...base,
    slots() {
      const { storeMembers } = readRecord(layout);
      return members.map(({ name }) => ({
        name,
        peerUrl: peerUrl(name),
        isMember: storeMembers?.includes(name) ?? true,
      }));
    },
    recordMembers: (isMember) => saveMembers(access.slots().flatMap((slot) => (isMember(slot) ? slot.name : []))),
    async clearSlot(name, memberId) {
      await cluster.kill(name);
      return (await ownerOf(context, join(layout.data, name))) === memberId ? undefined : cluster.loseData?.(name);
    },
    recover: (all) => (all.dataDir === undefined ? recover(all) : base.recover(all)),
    restore: (file, all) =>
      all.dataDir === undefined ? access.withLock(() => restore(file, all)) : base.restore(file, all),
  };
  return access;
}
