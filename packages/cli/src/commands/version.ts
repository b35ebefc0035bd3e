import type { CommandDefinition } from '@wherry/clusters/home';
import { withConnectionFlags } from '@wherry/kubectl';
import type { VersionFlags } from '../operations/version.ts';

export const versionCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('version'))
    .description('Show the versions of wherry and of the server')
    .option('--client', 'show only the version of wherry')
    .option('-o, --output <format>', 'output format: yaml or json')
    .action(async (flags: VersionFlags) => (await import('../operations/version.ts')).version(context, flags));
};
