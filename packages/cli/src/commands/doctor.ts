import { Option } from 'commander';
import type { CommandDefinition } from '../context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

export interface DoctorFlags extends ClusterFlag {
  readonly output?: 'json';
}

export const doctorCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'doctor', 'check this machine and a running cluster, and tell the cure for what is wrong')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .addHelpText('after', outcome)
    .action(async (flags: DoctorFlags) => (await import('../doctor/doctor.ts')).doctor(context, flags));
};

const outcome = `
Marks: ✓ good, ! works with less, ✗ does not work, - nothing to look at. Exit code: 2 with any ✗, else 0.
In a cluster with real nodes it runs one pod in kube-system, and deletes it.`;
