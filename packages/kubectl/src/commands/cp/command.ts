import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export interface CopyFlags extends ConnectionFlags {
  readonly container?: string;
  readonly preserve: boolean;
}

export const copyCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('cp'))
    .description(
      'Copy files to and from containers (which need tar): wherry cp ./site web-1:/srv, cp web-1:/var/log ./log',
    )
    .argument('<from>', 'local path, or [NAMESPACE/]POD:PATH')
    .argument('<to>', 'local path, or [NAMESPACE/]POD:PATH')
    .option('-c, --container <name>', 'container name')
    .option('--no-preserve', 'do not preserve ownership and permissions in the container')
    .action(async (from: string, to: string, flags: CopyFlags) =>
      (await import('./cp.ts')).copy(context, from, to, flags),
    );
};
