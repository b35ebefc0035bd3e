import type { CommandDefinition } from '../context/context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

/** `wherry node`: operations on whole nodes. */
export const nodeCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('node').description('kill and start whole nodes');
  const actions = () => import('../operations/node.ts');
  clusterCommand(group, 'kill <node>', "kill a node's kubelet, proxy and containers, like a power failure").action(
    async (node: string, flags: ClusterFlag) => (await actions()).killNode(context, flags.name, node),
  );
  clusterCommand(group, 'start <node>', 'restart a killed node with the same name and address').action(
    async (node: string, flags: ClusterFlag) => (await actions()).startNodeAndWait(context, flags.name, node),
  );
};
