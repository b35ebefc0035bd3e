import { type Command, InvalidArgumentError } from 'commander';
import type { CommandDefinition } from '../context/context.ts';
import type { ConnectionFlags } from '../store/connection.ts';
import type { RecoverFlags } from '../store/recover.ts';
import type { RestoreFlags } from '../store/restore.ts';
import { clusterOption } from './options.ts';

interface OutputFlag {
  readonly output?: 'json';
}

/** `wherry store`: the operations of etcdctl for the store, and the environment for etcdctl itself. */
export const storeCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('store').description("manage a cluster's store: members, leadership, backups");
  const actions = () => import('../store/actions.ts');
  withStoreConnection(group.command('env'))
    .description('print the environment variables for etcdctl: eval "$(wherry store env)"')
    .action(async (flags: ConnectionFlags) => (await actions()).printEnvironment(context, flags));
  withOutput(withStoreConnection(group.command('status')))
    .description("show each member's role, revision, Raft log position, size and alarms")
    .action(async (flags: ConnectionFlags & OutputFlag) => (await actions()).showStatus(context, flags, flags.output));
  withStoreConnection(group.command('hashkv'))
    .description("show each member's hash of its key history at one revision; all must be equal")
    .action(async (flags: ConnectionFlags) => (await import('../store/hashes.ts')).showHashes(context, flags));
  withStoreConnection(group.command('move-leader <member>'))
    .description('transfer leadership to a member, given by name or ID')
    .action(async (member: string, flags: ConnectionFlags) => (await actions()).moveLeader(context, flags, member));
  withStoreConnection(group.command('compact [revision]'))
    .description('discard the history before a revision (default: the current one) and free its space')
    .action(async (revision: string | undefined, flags: ConnectionFlags) =>
      (await actions()).compactStore(context, flags, revision === undefined ? undefined : parseRevisions(revision)),
    );
  defineAlarm(group, context);
  defineMember(group, context);
  defineSnapshot(group, context);
  defineRecover(group, context);
};

const defineAlarm: CommandDefinition = (group, context) => {
  const alarm = group.command('alarm').description('list and disarm alarms, which block writes');
  const actions = () => import('../store/actions.ts');
  withStoreConnection(alarm.command('list'))
    .description('list active alarms')
    .action(async (flags: ConnectionFlags) => (await actions()).listAlarms(context, flags));
  withStoreConnection(alarm.command('disarm'))
    .description('disarm all alarms, after space has been freed')
    .action(async (flags: ConnectionFlags) => (await actions()).disarmAlarms(context, flags));
};

const defineMember: CommandDefinition = (group, context) => {
  const member = group.command('member').description('list, add and remove members');
  const actions = () => import('../store/actions.ts');
  withOutput(withStoreConnection(member.command('list')))
    .description('list members')
    .action(async (flags: ConnectionFlags & OutputFlag) => (await actions()).listMembers(context, flags, flags.output));
  withStoreConnection(member.command('add <peer-url>'))
    .description('add a member, to be started afterwards at this peer URL')
    .option('--learner', 'add it as a learner, which does not vote until promoted')
    .action(async (peerUrl: string, flags: ConnectionFlags & { readonly learner?: true }) =>
      (await actions()).addMember(context, flags, peerUrl, flags.learner === true),
    );
  withStoreConnection(member.command('remove <member>'))
    .description('remove a member, given by name or ID')
    .action(async (name: string, flags: ConnectionFlags) => (await actions()).removeMember(context, flags, name));
  withStoreConnection(member.command('update <member> <peer-url>'))
    .description("change a member's peer URL")
    .action(async (name: string, peerUrl: string, flags: ConnectionFlags) =>
      (await actions()).updateMember(context, flags, name, peerUrl),
    );
  withStoreConnection(member.command('promote <member>'))
    .description('promote a learner to a voting member')
    .action(async (name: string, flags: ConnectionFlags) => (await actions()).promoteMember(context, flags, name));
};

const defineRecover: CommandDefinition = (group, context) => {
  withBump(withStoreConnection(group.command('recover')))
    .description('after a permanent loss of quorum, make the most up-to-date survivor a one-member cluster')
    .option('--data-dir <folder>', "the survivor's data directory, for a store that was not started by wherry up")
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (flags: RecoverFlags) => (await import('../store/recover.ts')).recoverStore(context, flags));
};

const defineSnapshot: CommandDefinition = (group, context) => {
  const snapshot = group.command('snapshot').description("save and restore backups, in etcd's own format");
  withStoreConnection(snapshot.command('save <file>'))
    .description("save the store's state in a file")
    .option(
      '--keys-file <file>',
      'write the keys of its encrypted Secrets there (default for a cluster inside a container: <file>.keys.json)',
    )
    .action(async (file: string, flags: ConnectionFlags) =>
      (await import('../store/actions.ts')).saveSnapshot(context, flags, file),
    );
  withOutput(snapshot.command('status <file>'))
    .description('show the hash, revision, key count and size of a backup')
    .option('--skip-hash-check', 'accept a file without a checksum, such as a copy of an etcd data directory')
    .action(async (file: string, flags: OutputFlag & { readonly skipHashCheck?: true }) =>
      (await import('../store/actions.ts')).showSnapshot(context, file, flags.skipHashCheck === true, flags.output),
    );
  withBump(snapshot.command('restore <file>'))
    .description("restore a backup into a cluster on this machine, or into one member's data directory")
    .addOption(clusterOption())
    .option('--restart', 'if the cluster runs, stop it and start it again with the restored data')
    .option(
      '--keys-file <file>',
      "the keys of the backup's Secrets, if this machine has not kept them (default: <file>.keys.json)",
    )
    .option('--data-dir <folder>', 'restore into this data directory instead; needs --member and --initial-cluster')
    .option('--member <member>', "with --data-dir: the member's name")
    .option('--initial-cluster <members>', 'with --data-dir: all members, name=peer-url,…')
    .option(
      '--initial-cluster-token <token>',
      'with --data-dir: distinguishes clusters with the same members',
      'etcd-cluster',
    )
    .option('--skip-hash-check', 'accept a file without a checksum, such as a copy of an etcd data directory')
    .action(async (file: string, flags: RestoreFlags) =>
      (await import('../store/restore.ts')).restoreSnapshot(context, file, flags),
    );
};

/**
 * More revisions than a store writes between a backup and its loss: a month at 385 writes a second, as etcd advises.
 */
const SAFE_BUMP_REVISIONS = 1_000_000_000;

function parseRevisions(text: string): number {
  if (!/^\d{1,12}$/.test(text)) throw new InvalidArgumentError('It must be a whole number.');
  return Number(text);
}

function withStoreConnection(command: Command): Command {
  return command
    .addOption(clusterOption())
    .option('--endpoints <urls>', "client URLs of the members, comma separated (default: the cluster's)")
    .option('--cacert <file>', "the store's certificate authority (default: the cluster's)")
    .option('--cert <file>', "client certificate (default: the cluster's)")
    .option('--key <file>', "client key (default: the cluster's)");
}

function withBump(command: Command): Command {
  return command.option(
    '--bump-revision <revisions>',
    'raise the revision by this much, so that no client sees a revision twice',
    parseRevisions,
    SAFE_BUMP_REVISIONS,
  );
}

function withOutput(command: Command): Command {
  return command.option('-o, --output <format>', 'output format: json', (format: string) => {
    if (format !== 'json') throw new InvalidArgumentError('Allowed: json.');
    return format;
  });
}
