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
    open: (flags) => cluster.world.clock.sleep(START_MS).then(() => simulatedAccess(cluster, terminal, flags)),
  });
}

function simulatedAccess(
  cluster: SimulatedCluster,
  terminal: kubectl.StoreAccess['terminal'],
  flags: kubectl.StoreFlags,
): kubectl.StoreAccess {
  const { store } = cluster;
  const realOnly = ['cacert', 'cert', 'key', 'keysFile', 'dataDir'].find((name) => name in flags);
  if (realOnly !== undefined) {
    throw new Failure(
      `Cannot use --${realOnly.replace(/[A-Z]/, '-$&').toLowerCase()}: a simulated store has no real files`,
    );
  }
  const operate: kubectl.StoreAccess['operate'] = <T extends object>(request: { readonly kind: string }) =>
    store.operate<T>(request, flags.endpoints?.split(',')).catch((error: unknown) => {
      throw new Failure(messageOf(error));
    });
  const access: kubectl.StoreAccess = {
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
    recover: (all) => recover(cluster, access, all),
    restore: (file, all) => restore(cluster, access, file, all),
  };
  return access;
}

const runningMembers = ({ processes }: SimulatedCluster): readonly SimulatedProcess[] =>
  [...processes.values()].filter(
    ({ spec, state, restarts }) => spec.kind === 'store' && (state !== 'gone' || restarts.backingOff),
  );

async function recover(
  cluster: SimulatedCluster,
  access: kubectl.StoreAccess,
  flags: kubectl.RecoverFlags,
): Promise<void> {
  const { store } = cluster;
  const dataDirs = await Promise.all(
    store.slots.map(({ name }) => kubectl.inspectDataDir(access, name, name, flags.acceptDataLoss)),
  );
  const { members } = await access.operate<{ members: readonly kubectl.MemberHealth[] }>({ kind: 'status' });
  const { name, held } = await kubectl.confirmRecovery(access, flags, dataDirs, members, true);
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
  const { revision, keys } = await access.operate<Written>(request);
  store.switchToDrafts(revision);
  access.terminal.out(`${name} continues with ${counted(keys, 'key')} at revision ${revision}`);
  cluster.process(name).start();
  await cluster.untilReady([cluster.process(name)]);
  kubectl.reportRecovery(access, store.slots, name);
}

async function restore(
  cluster: SimulatedCluster,
  access: kubectl.StoreAccess,
  file: string,
  flags: kubectl.RestoreFlags,
): Promise<void> {
  const { store } = cluster;
  const isRunning = runningMembers(cluster).length > 0;
  if (isRunning && flags.restart !== true) {
    throw new Failure('Cannot restore the store while it runs: add --restart, or stop it first with "wherry down"');
  }
  const restored = await access.operate<Written>({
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
  kubectl.reportRestore(access.terminal, file, restored);
  if (isRunning) {
    await cluster.up();
  } else {
    access.terminal.out('"wherry up" starts the cluster');
  }
}
