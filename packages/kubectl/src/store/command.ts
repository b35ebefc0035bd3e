import { type Command, InvalidArgumentError, type Option } from 'commander';
import type { RecoverFlags, RestoreFlags, StoreAccess, StoreFlags, StoreOperations } from './access.ts';
import * as actions from './actions.ts';

export interface StoreCommandParts {
  /** Makes the option `--name`. */
  readonly clusterOption: () => Option;
  readonly open: (flags: StoreFlags) => Promise<StoreAccess>;
  /** The operations of the cluster that the flags select. Without it, `here` performs them in this process. */
  readonly locate?: (flags: TargetFlags, command: Command, here: StoreOperations) => StoreOperations;
}

type TargetFlags = Pick<RecoverFlags, 'name' | 'endpoints' | 'dataDir'>;

type Definition = (parent: Command, parts: StoreCommandParts) => void;

interface OutputFlag {
  readonly output?: 'json';
}

/** `wherry store`: the operations of etcdctl for the store, and the environment for etcdctl itself. */
export const storeCommands: Definition = (parent, parts) => {
  const group = parent.command('store').description("manage a cluster's store: members, leadership, backups");
  withStoreConnection(group.command('env'), parts)
    .description('print the environment variables for etcdctl: eval "$(wherry store env)"')
    .action((flags: StoreFlags, command) => storeOf(parts, flags, command).printEnvironment());
  withOutput(withStoreConnection(group.command('status'), parts))
    .description("show each member's role, revision, Raft log position, size and alarms")
    .action((flags: StoreFlags & OutputFlag, command) =>
      storeOf(parts, flags, command).request('endpoint status --cluster -w table', (access) =>
        actions.showStatus(access, flags.output),
      ),
    );
  withStoreConnection(group.command('hashkv'), parts)
    .description("show each member's hash of its key history at one revision; all must be equal")
    .action((flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('endpoint hashkv --cluster', actions.showHashes),
    );
  withStoreConnection(group.command('move-leader <member>'), parts)
    .description('transfer leadership to a member, given by name or ID')
    .action((member: string, flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('move-leader', (access) => actions.moveLeader(access, member)),
    );
  withStoreConnection(group.command('compact [revision]'), parts)
    .description('discard the history before a revision (default: the current one)')
    .action((revision: string | undefined, flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('compaction REVISION', (access) =>
        actions.compactStore(access, revision === undefined ? undefined : parseRevisions(revision)),
      ),
    );
  withStoreConnection(group.command('defrag'), parts)
    .description('return the space that compactions have freed to the quota, one member after the other')
    .action((flags: StoreFlags, command) => storeOf(parts, flags, command).request('defrag', actions.defragmentStore));
  defineAlarm(group, parts);
  defineMember(group, parts);
  defineSnapshot(group, parts);
  defineRecover(group, parts);
};

const defineAlarm: Definition = (group, parts) => {
  const alarm = group.command('alarm').description('list and disarm alarms, which block writes');
  withStoreConnection(alarm.command('list'), parts)
    .description('list active alarms')
    .action((flags: StoreFlags, command) => storeOf(parts, flags, command).request('alarm list', actions.listAlarms));
  withStoreConnection(alarm.command('disarm'), parts)
    .description('disarm all alarms, after space has been freed')
    .action((flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('alarm disarm', actions.disarmAlarms),
    );
};

const defineMember: Definition = (group, parts) => {
  const member = group.command('member').description('list, add and remove members');
  withOutput(withStoreConnection(member.command('list'), parts))
    .description('list members')
    .action((flags: StoreFlags & OutputFlag, command) =>
      storeOf(parts, flags, command).request('member list', (access) => actions.listMembers(access, flags.output)),
    );
  withStoreConnection(member.command('add <peer-url>'), parts)
    .description('add a member, to be started afterwards at this peer URL')
    .option('--learner', 'add it as a learner, which does not vote until promoted')
    .action((peerUrl: string, flags: StoreFlags & { readonly learner?: true }, command) =>
      storeOf(parts, flags, command).request('member add', (access) =>
        actions.addMember(access, peerUrl, flags.learner === true),
      ),
    );
  withStoreConnection(member.command('remove <member>'), parts)
    .description('remove a member, given by name or ID')
    .action((name: string, flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('member remove', (access) => actions.removeMember(access, name)),
    );
  withStoreConnection(member.command('update <member> <peer-url>'), parts)
    .description("change a member's peer URL")
    .action((name: string, peerUrl: string, flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('member update', (access) => actions.updateMember(access, name, peerUrl)),
    );
  withStoreConnection(member.command('promote <member>'), parts)
    .description('promote a learner to a voting member')
    .action((name: string, flags: StoreFlags, command) =>
      storeOf(parts, flags, command).request('member promote', (access) => actions.promoteMember(access, name)),
    );
};

const defineRecover: Definition = (group, parts) => {
  withBump(withStoreConnection(group.command('recover'), parts))
    .description('after a permanent loss of quorum, make the most up-to-date survivor a one-member cluster')
    .option('--data-dir <folder>', "the survivor's data directory, for a store that was not started by wherry up")
    .option('--accept-data-loss', 'also use a damaged data directory, without the writes after its first damage')
    .option('-y, --yes', 'do not ask for confirmation')
    .action((flags: RecoverFlags, command) => storeOf(parts, flags, command).recover(flags));
};

const defineSnapshot: Definition = (group, parts) => {
  const snapshot = group.command('snapshot').description("save and restore backups, in etcd's own format");
  withStoreConnection(snapshot.command('save <file>'), parts)
    .description("save the store's state in a file")
    .option(
      '--keys-file <file>',
      'write the keys of its encrypted Secrets there (default for a cluster inside a container: <file>.keys.json)',
    )
    .action((file: string, flags: StoreFlags & { readonly keysFile?: string }, command) =>
      storeOf(parts, flags, command).save(file, flags.keysFile),
    );
  withOutput(snapshot.command('status <file>'))
    .description('show the hash, revision, key count and size of a backup')
    .option('--skip-hash-check', 'accept a file without a checksum, such as a copy of an etcd data directory')
    .action(async (file: string, flags: StoreFlags & OutputFlag & { readonly skipHashCheck?: true }) =>
      actions.showSnapshot(await parts.open(flags), file, flags.skipHashCheck === true, flags.output),
    );
  withBump(snapshot.command('restore <file>'))
    .description("restore a backup into a cluster on this machine, or into one member's data directory")
    .addOption(parts.clusterOption())
    .option('--restart', 'if the cluster runs, stop it and start it again with the restored data')
    .option(
      '--keys-file <file>',
      "the keys of the backup's Secrets, if this machine has not kept them (default: <file>.keys.json)",
    )
    .option('--skip-key-check', 'restore although a key is missing; the objects that it encrypted cannot be read')
    .option('--data-dir <folder>', 'restore into this data directory instead; needs --member and --initial-cluster')
    .option('--member <member>', "with --data-dir: the member's name")
    .option('--initial-cluster <members>', 'with --data-dir: all members, name=peer-url,…')
    .option(
      '--initial-cluster-token <token>',
      'with --data-dir: distinguishes clusters with the same members',
      'etcd-cluster',
    )
    .option('--skip-hash-check', 'accept a file without a checksum, such as a copy of an etcd data directory')
    .action((file: string, flags: RestoreFlags, command) => storeOf(parts, flags, command).restore(file, flags));
};

function storeOf({ open, locate }: StoreCommandParts, flags: TargetFlags, command: Command): StoreOperations {
  const here: StoreOperations = {
    request: async (_, send) => send(await open(flags)),
    printEnvironment: async () => (await open(flags)).printEnvironment(),
    save: async (file, keysFile) => actions.saveSnapshot(await open(flags), file, keysFile),
    restore: async (file, all) => (await open(flags)).restore(file, all),
    recover: async (all) => (await open(flags)).recover(all),
  };
  return locate?.(flags, command, here) ?? here;
}

function parseRevisions(text: string): number {
  if (!/^\d{1,12}$/.test(text)) {
    throw new InvalidArgumentError('It must be a whole number.');
  }
  return Number(text);
}

function withStoreConnection(command: Command, parts: StoreCommandParts): Command {
  return command
    .addOption(parts.clusterOption())
    .option('--endpoints <urls>', "client URLs of the members, comma separated (default: the cluster's)")
    .option('--cacert <file>', "the store's certificate authority (default: the cluster's)")
    .option('--cert <file>', "client certificate (default: the cluster's)")
    .option('--key <file>', "client key (default: the cluster's)");
}

function withBump(command: Command): Command {
  return command.option(
    '--bump-revision <revisions>',
    "raise the revision by this much, so that no client sees a revision twice (default: 1000000000; etcd's is 0)",
    parseRevisions,
  );
}

function withOutput(command: Command): Command {
  return command.option('-o, --output <format>', 'output format: json', (format: string) => {
    if (format !== 'json') {
      throw new InvalidArgumentError('Allowed: json.');
    }
    return format;
  });
}
