import type { Command } from 'commander';
import { type CommandHost, withCluster } from './host.ts';

const verbs = [
  ['kill', "kill a node's kubelet, proxy and containers, like a power failure", 'killNode'],
  ['start', 'restart a killed node with the same name and address', 'startNode'],
] as const;

/**
 * `wherry node`: operations on whole nodes.
 * @returns the group
 */
export function nodeCommands(parent: Command, host: CommandHost): Command {
  const group = parent.command('node').description('kill and start whole nodes');
  for (const [verb, description, action] of verbs) {
    host
      .withClusterFlags(group.command(`${verb} <node>`).description(description))
      .action((node: string, _, command) =>
        withCluster(host, command, 'operate', (actions, cluster) => actions[action](host.context, cluster, node)),
      );
  }
  return group;
}
