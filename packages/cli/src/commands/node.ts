import { nodeCommands as defineNode } from '@wherry/clusters/commands';
import { type CommandDefinition, officialOptions } from '@wherry/clusters/home';
import { type Command, Option } from 'commander';
import { openCluster } from '../clusters/open.ts';
import { commandHost } from '../clusters/select.ts';
import type { InstallFlags } from '../machines/installer/install.ts';
import type { ImageFlags } from '../machines/nodes.ts';
import { clusterCommand } from './options.ts';

/** `wherry node`, with the subcommands that only real machines have. */
export const nodeCommands: CommandDefinition = (parent, context) => {
  const group = defineNode(parent, commandHost(context));
  group.description('kill and start whole nodes; open a shell on a machine, or prepare one');
  clusterCommand(
    group,
    'shell <node> [command...]',
    'open a root shell on a machine of "up --kubeadm", or run the command after --',
  ).action((node: string, words: string[], _, command) => openCluster(context, command).shell(node, words));
  withPrograms(group.command('install'))
    .description('prepare this Debian or Ubuntu host for "kubeadm init" and "kubeadm join"')
    .option(
      '--node-ip <address>',
      'IPv4 address at which the other nodes reach this one (default: by the default route)',
    )
    .option('--interface <name>', 'take that address from this network interface')
    .addOption(
      new Option('--cni <plugin>', 'ptp connects the pods of hosts on one link; none leaves that to a network add-on')
        .choices(['ptp', 'none'])
        .default('ptp'),
    )
    .addOption(new Option('--for-image').hideHelp())
    .addOption(new Option('--upgradable').hideHelp())
    .action(async (flags: InstallFlags) =>
      (await import('../machines/installer/install.ts')).installMachine(context, flags),
    );
  withPrograms(group.command('image'))
    .description('build the image of a machine, for deploy/kubeadm/compose.yaml')
    .option('--tag <name>', 'name of the image', 'wherry/machine:latest')
    .action(async (flags: ImageFlags) => (await import('../machines/nodes.ts')).buildImage(context, flags));
};

/** Adds the options that choose and find the programs of a machine. */
export function withPrograms(command: Command): Command {
  const [official, officialDir] = officialOptions();
  official.description =
    "take upstream's programs in the place of Wherry's: some of etcd,apiserver,scheduler,controller-manager,proxy,kubelet, or all";
  officialDir.description =
    'look for those, kubeadm and the other outside programs here first, then on PATH, then fetch them';
  return command.addOption(official).addOption(officialDir).option('-y, --yes', 'install without asking');
}
