import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import { clusterCommand } from './options.ts';

interface LogFlags {
  readonly follow?: true;
  readonly tail?: string;
  readonly text?: true;
}

/**
 * `wherry daemon`: operations on single daemons. Each takes a daemon's name, or its kind if only one of that kind runs.
 */
export const daemonCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('daemon').description('list, kill, pause and start daemons, and show their logs');
  clusterCommand(group, 'list', 'list daemons').action((_, command) => openCluster(context, command).listDaemons());
  clusterCommand(group, 'logs <daemon>', "print a daemon's log, one JSON object per line")
    .option('-f, --follow', 'keep printing new lines')
    .option('--tail <lines>', 'start with the last <lines> lines')
    .option('--text', "print the lines in the form of upstream's program: klog's, or etcd's for the store")
    .action((daemon: string, flags: LogFlags, command) => {
      const tail = flags.tail === undefined ? {} : { tail: Number(flags.tail) };
      const options = { follow: flags.follow === true, text: flags.text === true, ...tail };
      return openCluster(context, command, { acceptsAnyFolder: true }).showLog(daemon, options);
    });
  clusterCommand(group, 'kill <daemon>', 'kill a daemon with SIGKILL; it is not restarted automatically')
    .option('--lose-data', 'for a store member: also simulate a lost disk by renaming its data directory')
    .action((daemon: string, flags: { readonly loseData?: true }, command) =>
      openCluster(context, command).killDaemon(daemon, flags.loseData === true),
    );
  clusterCommand(group, 'pause <daemon>', 'freeze a daemon with SIGSTOP; its connections stay open').action(
    (daemon: string, _, command) => openCluster(context, command).pauseDaemon(daemon),
  );
  clusterCommand(group, 'resume <daemon>', 'resume a paused daemon').action((daemon: string, _, command) =>
    openCluster(context, command).resumeDaemon(daemon),
  );
  clusterCommand(group, 'start <daemon>', 'start a stopped daemon with its previous flags').action(
    (daemon: string, _, command) => openCluster(context, command).startDaemon(daemon),
  );
  clusterCommand(group, 'exited <daemon> <code>', 'restart a daemon that has exited, after its back-off', {
    hidden: true,
  }).action((daemon: string, code: string, _, command) =>
    openCluster(context, command).restartExited(daemon, Number(code)),
  );
  group
    .command('exec <kind> [flags...]')
    .description("run a daemon in the foreground with upstream's flags, for systemd, containers and manual setups")
    .helpOption(false)
    .allowUnknownOption()
    .action(async (kind: string, flags: readonly string[]) =>
      (await import('../daemons/exec.ts')).execDaemon(context, kind, flags),
    );
};
