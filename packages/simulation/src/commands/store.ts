// `wherry store` for a simulated cluster.

import { counted, messageOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import * as kubectl from '@wherry/kubectl/portable';
import { SAFE_BUMP_REVISIONS } from '@wherry/presets';
import { type Command, Option } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import type { SimulatedProcess } from '../process/process.ts';
import { CLUSTER_TOKEN } from '../store/store.ts';
import type { Context } from './definition.ts';

/** A real command starts two programs first. Without that time it would meet the election that the step before it caused. */
const START_MS = 200;

interface Written {
  readonly revision: number;
  readonly keys: number;
}

export function storeCommand(parent: Command, { terminal, cluster }: Context): void {
  kubectl.storeCommands(parent, {
    clusterOption: () => new Option('--name <cluster>').hideHelp(),
    open: (flags) => cluster.world.clock.sleep(START_MS).then(() => simulatedSite(cluster, terminal, flags)),
  });
}

function simulatedSite(
  cluster: SimulatedCluster,
  terminal: kubectl.StoreSite['terminal'],
  flags: kubectl.StoreFlags,
): kubectl.StoreSite {
  const { store } = cluster;
  const realOnly = ['cacert', 'cert', 'key', 'keysFile', 'dataDir'].find((name) => name in flags);
  if (realOnly !== undefined) {
    throw new Failure(
      `Cannot use --${realOnly.replace(/[A-Z]/, '-$&').toLowerCase()}: a simulated store has no real files`,
    );
  }
  const operate: kubectl.StoreSite['operate'] = <T extends object>(request: { readonly kind: string }) =>
    store.operate<T>(request, flags.endpoints?.split(',')).catch((error: unknown) => {
      throw new Failure(messageOf(error));
    });
  const site: kubectl.StoreSite = {
    terminal,
    operate,
    operateOnStore: operate,
    pathOf: (file) => file,
    commandFor: (words) => `wherry ${words}`,
    slots: () => store.slots,
    withLock: (work) => work(),
    recordMembers: async (isMember) => store.setMembers(isMember),
    async clearSlot(name) {
      if (!runningMembers(cluster).some((process) => process.name === name)) {
        store.loseData(name);
      }
      return undefined;
    },
    saveKeys: async () => undefined,
    printEnvironment() {
      throw new Failure('etcdctl cannot reach a simulated store: use the other commands of "wherry store"');
    },
    recover: (all) => recover(cluster, site, all),
    restore: (file, all) => restore(cluster, site, file, all),
  };
  return site;
}

const runningMembers = ({ processes }: SimulatedCluster): readonly SimulatedProcess[] =>
  [...processes.values()].filter(
    ({ spec, state, restarts }) => spec.kind === 'store' && (state !== 'gone' || restarts.backingOff),
  );

async function recover(cluster: SimulatedCluster, site: kubectl.StoreSite, flags: kubectl.RecoverFlags): Promise<void> {
  const { store } = cluster;
  const dataDirs = await Promise.all(
    store.slots.map(({ name }) => kubectl.inspectDataDir(site, name, name, flags.acceptDataLoss)),
  );
  const { members } = await site.operate<{ members: readonly kubectl.MemberHealth[] }>({ kind: 'status' });
  const { name, held } = await kubectl.confirmRecovery(site, flags, dataDirs, members, true);
  for (const process of runningMembers(cluster)) {
    await process.stop();
  }
  const request = {
    kind: 'recover',
    dataDir: name,
    draft: name,
    bumpRevisions: flags.bumpRevision ?? SAFE_BUMP_REVISIONS,
    acceptsDataLoss: held.damage !== undefined,
  };
  const { revision, keys } = await site.operate<Written>(request);
  store.switchToDrafts(revision);
  site.terminal.out(`${name} continues with ${counted(keys, 'key')} at revision ${revision}`);
  cluster.process(name).start();
  await cluster.untilReady([cluster.process(name)]);
  kubectl.reportRecovery(site, store.slots, name);
}

async function restore(
  cluster: SimulatedCluster,
  site: kubectl.StoreSite,
  file: string,
  flags: kubectl.RestoreFlags,
): Promise<void> {
  const { store } = cluster;
  const isRunning = runningMembers(cluster).length > 0;
  if (isRunning && flags.restart !== true) {
    throw new Failure('Cannot restore the store while it runs: add --restart, or stop it first with "wherry down"');
  }
  const restored = await site.operate<Written>({
    kind: 'snapshotRestore',
    file,
    skipHashCheck: flags.skipHashCheck === true,
    bumpRevisions: flags.bumpRevision ?? SAFE_BUMP_REVISIONS,
    initialCluster: store.initialCluster,
    initialClusterToken: CLUSTER_TOKEN,
    members: store.slots.map(({ name }) => ({ name, dataDir: name })),
  });
  if (isRunning) {
    await cluster.down();
  }
  store.switchToDrafts(restored.revision);
  kubectl.reportRestore(site.terminal, file, restored);
  if (isRunning) {
    await cluster.up();
  } else {
    site.terminal.out('"wherry up" starts the cluster');
  }
}
