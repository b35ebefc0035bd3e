import type { Command } from 'commander';
import type { LogFlags } from '../actions/daemon-log.ts';
import { type CommandHost, withCluster } from './host.ts';

const simpleVerbs = [
  ['pause', 'freeze a daemon with SIGSTOP; its connections stay open', 'pauseDaemon'],
  ['resume', 'resume a paused daemon', 'resumeDaemon'],
  ['start', 'start a stopped daemon with its previous flags', 'startDaemon'],
] as const;

/**
 * `wherry daemon`: operations on single daemons. Each takes a daemon's name, or its kind if only one of that kind runs.
 * @returns the group
 */
export function daemonCommands(parent: Command, host: CommandHost): Command {
  const { context } = host;
  const group = parent.command('daemon').description('list, kill, pause and start daemons, and show their logs');
  const add = (usage: string, description: string): Command =>
    host.withClusterFlags(group.command(usage).description(description));

  add('list', 'list daemons').action((_, command) =>
    withCluster(host, command, 'operate', ({ listDaemons }, cluster) => listDaemons(context, cluster)),
  );
  add('logs <daemon>', "print a daemon's log, one JSON object per line")
    .option('-f, --follow', 'keep printing new lines')
    .option('--tail <lines>', 'start with the last <lines> lines')
    .option('--text', "print the lines in the form of upstream's program: klog's, or etcd's for the store")
    .action((name: string, flags: LogFlags, command) =>
      withCluster(host, command, 'logs', ({ showLog }, cluster) => showLog(context, cluster, name, flags)),
    );
  add('kill <daemon>', 'kill a daemon with SIGKILL; it is not restarted automatically')
    .option('--lose-data', 'for a store member: also simulate a lost disk by renaming its data directory')
    .action((name: string, { loseData = false }, command) =>
      withCluster(host, command, 'operate', ({ killDaemon }, cluster) => killDaemon(context, cluster, name, loseData)),
    );
  for (const [verb, description, action] of simpleVerbs) {
    add(`${verb} <daemon>`, description).action((name: string, _, command) =>
      withCluster(host, command, 'operate', (actions, cluster) => actions[action](context, cluster, name)),
    );
  }
  return group;
}
