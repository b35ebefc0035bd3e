import type { CommandDefinition } from '../../command-line/context.ts';
import type { FileFlags } from '../../command-line/flags.ts';
import { type ConnectionFlags, collect, withConnectionFlags, withPodTimeout } from '../../command-line/flags.ts';

export interface ExecFlags extends ConnectionFlags {
  readonly container?: string;
  readonly stdin?: boolean;
  readonly tty?: boolean;
  readonly quiet?: boolean;
  readonly detachKeys?: string;
}

export interface TargetedExecFlags extends ExecFlags, FileFlags {
  readonly podRunningTimeout: string;
}

export const execCommand: CommandDefinition = (parent, context) => {
  withPodTimeout(withConnectionFlags(parent.command('exec')), '1m')
    .description('Run a command in a container: wherry exec -it web-1 -- sh')
    .argument('<target>', 'pod, or type/name of a workload or service')
    .argument('[command...]', 'the command, after --')
    .option('-f, --filename <path>', 'a manifest that names the target', collect)
    .option('-c, --container <name>', 'container name')
    .option('-i, --stdin', 'pass standard input to the container')
    .option('-t, --tty', 'allocate a TTY')
    .option('-q, --quiet', 'print only the command’s output')
    .action(async (target: string, command: readonly string[], flags: TargetedExecFlags) =>
      (await import('./exec.ts')).exec(context, [target, ...command], flags),
    );
};

export const attachCommand: CommandDefinition = (parent, context) => {
  withPodTimeout(withConnectionFlags(parent.command('attach')), '1m')
    .description('Attach to a running container')
    .argument('<target>', 'pod, or type/name of a workload or service')
    .argument('[name]', 'name, if the target is a type')
    .option('-c, --container <name>', 'container name')
    .option('-i, --stdin', 'pass standard input to the container')
    .option('-t, --tty', 'use the container’s TTY')
    .option('-q, --quiet', 'print only the container’s output')
    .option(
      '--detach-keys <keys>',
      'keys that end the session and leave the container running (default: ctrl-p,ctrl-q)',
    )
    .action(async (target: string, name: string | undefined, flags: TargetedExecFlags) =>
      (await import('./exec.ts')).attach(context, name === undefined ? [target] : [target, name], flags),
    );
};
