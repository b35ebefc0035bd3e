import { resolve } from 'node:path';
import { type Context, clusterLayout, quoted, withLockInTurn } from '@wherry/clusters/home';
import type { StoreAccess, StoreFlags } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { commandFor } from '@wherry/presets';
import { operate } from '../daemons/operate.ts';
import { saveBackupKeys } from './backup-keys.ts';
import { storeConnection } from './connection.ts';
import { clearSlot, readSlots, recordMembers } from './membership.ts';
import { operateOnStore } from './operate.ts';

/** The store of a cluster on this machine, or the one at `--endpoints`. */
export function storeAccess(context: Context, flags: StoreFlags): StoreAccess {
  const layout = () => clusterLayout(context.home, flags.name);
  const isOwn = flags.endpoints === undefined;
  const access: StoreAccess = {
    terminal: context.terminal,
    operate: (request) => operate(context, request),
    operateOnStore: (request) => operateOnStore(context, flags, request),
    pathOf: (file) => resolve(file),
    commandFor: (words) => commandFor(layout(), words),
    slots: () => (isOwn ? readSlots(layout()) : []),
    withLock: (work) => withLockInTurn(context, layout(), work),
    recordMembers: (isMember) => recordMembers(layout(), isMember),
    clearSlot: (name, memberId) => clearSlot(context, layout(), name, memberId),
    async saveKeys(keysFile) {
      if (keysFile !== undefined && !isOwn) {
        throw new Failure('Cannot use --keys-file with --endpoints');
      }
      return isOwn ? saveBackupKeys(layout(), keysFile) : undefined;
    },
    printEnvironment: () => printEnvironment(context, flags),
    recover: async (all) => (await import('./recover.ts')).recoverStore(context, access, all),
    restore: async (file, all) => (await import('./restore.ts')).restoreSnapshot(context, file, all),
  };
  return access;
}

function printEnvironment(context: Context, flags: StoreFlags): void {
  const { endpoints, ca, cert, key } = storeConnection(context, flags);
  const values = {
    ETCDCTL_API: '3',
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ETCDCTL_CACERT: ca,
    ETCDCTL_CERT: cert,
    ETCDCTL_KEY: key,
  };
  for (const [name, value] of Object.entries(values)) {
    context.terminal.out(`export ${name}=${quoted(value)}`);
  }
}
