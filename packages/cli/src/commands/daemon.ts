import { MANIFESTS, USE_USUAL_TOOLS } from '../clusters/on-machines.ts';
import { reachDaemons } from '../clusters/open.ts';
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
  const daemons = () => import('../operations/daemon.ts');
  clusterCommand(group, 'list', 'list daemons').action(async ({ name }, command) => {
    await reachDaemons(context, command, 'run "ps ax" or "kubectl get pods -n kube-system"');
    await (await daemons()).list(context, name);
  });
  clusterCommand(group, 'logs <daemon>', "print a daemon's log, one JSON object per line")
    .option('-f, --follow', 'keep printing new lines')
    .option('--tail <lines>', 'start with the last <lines> lines')
    .option('--text', "print the lines in the form of upstream's program: klog's, or etcd's for the store")
    .action(async (daemon: string, flags: LogFlags, command) => {
      const instead = 'read "journalctl -u kubelet", "kubectl logs -n kube-system POD" or the files in /var/log/pods';
      await reachDaemons(context, command, instead, { acceptsAnyFolder: true, worksWhenDown: true });
      const tail = flags.tail === undefined ? {} : { tail: Number(flags.tail) };
      const options = { follow: flags.follow === true, text: flags.text === true, ...tail };
      await (await import('../operations/daemon-logs.ts')).showLog(context, flags.name, daemon, options);
    });
  clusterCommand(group, 'kill <daemon>', 'kill a daemon with SIGKILL; it is not restarted automatically')
    .option('--lose-data', 'for a store member: also simulate a lost disk by renaming its data directory')
    .action(async (daemon: string, { name, loseData = false }, command) => {
      await reachDaemons(context, command, `run "systemctl stop kubelet", or move a manifest out of ${MANIFESTS}`);
      await (await daemons()).kill(context, name, daemon, loseData);
    });
  const signalAdvice = (signal: string) =>
    `run "pkill -${signal}" with the name of the program, such as kube-scheduler`;
  for (const [verb, description, instead] of [
    ['pause', 'freeze a daemon with SIGSTOP; its connections stay open', signalAdvice('STOP')],
    ['resume', 'resume a paused daemon', signalAdvice('CONT')],
    [
      'start',
      'start a stopped daemon with its previous flags',
      `run "systemctl start kubelet", or put the manifest back into ${MANIFESTS}`,
    ],
  ] as const) {
    clusterCommand(group, `${verb} <daemon>`, description).action(async (daemon: string, { name }, command) => {
      await reachDaemons(context, command, instead);
      await (await daemons())[verb](context, name, daemon);
    });
  }
  clusterCommand(group, 'exited <daemon> <code>', 'restart a daemon that has exited, after its back-off', {
    hidden: true,
  }).action(async (daemon: string, code: string, { name }, command) => {
    await reachDaemons(context, command, USE_USUAL_TOOLS);
    const { restartExited } = await import('../lifecycle/restart-exited.ts');
    await restartExited(context, name, daemon, Number(code));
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
