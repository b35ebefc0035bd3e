import type { CommandDefinition } from '../context/context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

interface LogFlags extends ClusterFlag {
  readonly follow?: true;
  readonly tail?: string;
  readonly text?: true;
}

/**
 * `wherry daemon`: operations on single daemons. Each takes a daemon's name, or its kind if only one of that kind runs.
 */
export const daemonCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('daemon').description('list, kill, pause and start daemons, and show their logs');
  const actions = () => import('../operations/daemon.ts');
  clusterCommand(group, 'list', 'list daemons').action(async (flags: ClusterFlag) =>
    (await actions()).list(context, flags.name),
  );
  clusterCommand(group, 'logs <daemon>', "print a daemon's log, one JSON object per line")
    .option('-f, --follow', 'keep printing new lines')
    .option('--tail <lines>', 'start with the last <lines> lines')
    .option('--text', "print the lines in the form of upstream's program: klog's, or etcd's for the store")
    .action(async (daemon: string, flags: LogFlags) => {
      const { showLog } = await import('../operations/daemon-logs.ts');
      const tail = flags.tail === undefined ? {} : { tail: Number(flags.tail) };
      await showLog(context, flags.name, daemon, { follow: flags.follow === true, text: flags.text === true, ...tail });
    });
  clusterCommand(group, 'kill <daemon>', 'kill a daemon with SIGKILL; it is not restarted automatically')
    .option('--lose-data', 'for a store member: also simulate a lost disk by renaming its data directory')
    .action(async (daemon: string, flags: ClusterFlag & { readonly loseData?: true }) =>
      (await actions()).kill(context, flags.name, daemon, flags.loseData),
    );
  clusterCommand(group, 'pause <daemon>', 'freeze a daemon with SIGSTOP; its connections stay open').action(
    async (daemon: string, flags: ClusterFlag) => (await actions()).pause(context, flags.name, daemon),
  );
  clusterCommand(group, 'resume <daemon>', 'resume a paused daemon').action(
    async (daemon: string, flags: ClusterFlag) => (await actions()).resume(context, flags.name, daemon),
  );
  clusterCommand(group, 'start <daemon>', 'start a stopped daemon with its previous flags').action(
    async (daemon: string, flags: ClusterFlag) => (await actions()).start(context, flags.name, daemon),
  );
  clusterCommand(group, 'exited <daemon> <code>', 'restart a daemon that has exited, after its back-off', {
    hidden: true,
  }).action(async (daemon: string, code: string, flags: ClusterFlag) => {
    const { restartExited } = await import('../lifecycle/restart-exited.ts');
    if (!(await restartExited(context, flags.name, daemon, Number(code)))) return;
    await (await import('../lab/fault-actions.ts')).resume(context, flags.name, daemon);
  });
  group
    .command('exec <kind> [flags...]')
    .description("run a daemon in the foreground with upstream's flags, for systemd, containers and manual setups")
    .helpOption(false)
    .allowUnknownOption()
    .action(async (kind: string, flags: readonly string[]) =>
      (await import('../daemons/exec.ts')).execDaemon(context, kind, flags),
    );
};
