import type { CommandDefinition } from '@wherry/clusters/home';
import { Option } from 'commander';
import { openCluster } from '../clusters/open.ts';
import { clusterCommand } from './options.ts';

export const doctorCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'doctor', 'check this computer and a running cluster, and suggest fixes')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .addHelpText('after', outcome)
    .action(({ output }, command) => openCluster(context, command).doctor(output));
};

const outcome = `
Marks: ✓ passed, ! works with limitations, ✗ failed, - skipped. Exit code: 2 if any check failed, otherwise 0.
In a cluster with real nodes it runs one pod in kube-system, and deletes it.`;
