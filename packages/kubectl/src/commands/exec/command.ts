import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export interface ExecFlags extends ConnectionFlags {
  readonly container?: string;
  readonly stdin?: boolean;
  readonly tty?: boolean;
  readonly quiet?: boolean;
}

export const execCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('exec'))
    .description('Run a command in a container: wherry exec -it web-1 -- sh')
    .argument('<target>', 'pod, or type/name of a workload or service')
    .argument('[command...]', 'the command, after --')
    .option('-c, --container <name>', 'container name')
    .option('-i, --stdin', 'pass standard input to the container')
    .option('-t, --tty', 'allocate a TTY')
    .option('-q, --quiet', 'print only the command’s output')
    .action(async (target: string, command: readonly string[], flags: ExecFlags) =>
      (await import('./exec.ts')).exec(context, target, command, flags),
    );
};

export const attachCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('attach'))
    .description('Attach to a running container')
    .argument('<target>', 'pod, or type/name of a workload or service')
    .option('-c, --container <name>', 'container name')
    .option('-i, --stdin', 'pass standard input to the container')
    .option('-t, --tty', 'use the container’s TTY')
    .option('-q, --quiet', 'print only the container’s output')
    .action(async (target: string, flags: ExecFlags) => (await import('./exec.ts')).attach(context, target, flags));
};
