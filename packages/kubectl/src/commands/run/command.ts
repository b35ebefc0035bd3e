import type { CommandDefinition } from '../../command-line/context.ts';
import type { OverrideFlags } from '../../command-line/flags.ts';
import {
  type ConnectionFlags,
  collect,
  collectArray,
  type WriteFlags,
  withConnectionFlags,
  withOverrides,
  withRecord,
  withSaveConfig,
  withWrite,
} from '../../command-line/flags.ts';

export interface RunFlags extends ConnectionFlags, WriteFlags, OverrideFlags {
  readonly leaveStdinOpen?: boolean;
  readonly image: string;
  readonly port?: string;
  readonly env?: readonly string[];
  readonly labels?: readonly string[];
  readonly annotations?: readonly string[];
  readonly command?: boolean;
  readonly restart: string;
  readonly expose?: boolean;
  readonly stdin?: boolean;
  readonly tty?: boolean;
  readonly attach?: boolean;
  readonly rm?: boolean;
  readonly quiet?: boolean;
  readonly imagePullPolicy?: string;
  readonly privileged?: boolean;

  readonly podRunningTimeout: string;
}

export const runCommand: CommandDefinition = (parent, context) => {
  withRecord(withOverrides(withSaveConfig(withWrite(withConnectionFlags(parent.command('run'))))))
    .description('Run one pod: wherry run web --image=example/web:1, run -it --rm shell --image=busybox -- sh')
    .argument('<name>', 'name of the pod')
    .argument('[args...]', 'arguments of the container, after --')
    .requiredOption('--image <image>', 'image to run')
    .option('--port <port>', 'port that the container listens on')
    .option('--env <name=value>', 'environment variable; may be repeated', collectArray)
    .option('-l, --labels <labels>', 'labels, for example app=web (default: run=NAME)', collect)
    .option('--annotations <annotations>', 'annotations; may be repeated', collectArray)
    .option('--command', 'use the arguments after -- as the command')
    .option('--restart <policy>', 'Always, OnFailure or Never', 'Always')
    .option('--image-pull-policy <policy>', 'Always, IfNotPresent or Never')
    .option('--privileged', 'run the container privileged')

    .option('--expose', 'also create a service for --port')
    .option('-i, --stdin', 'pass standard input to the container')
    .option('-t, --tty', 'allocate a TTY')
    .option(
      '--detach-keys <keys>',
      'keys that end the session and leave the container running (default: ctrl-p,ctrl-q)',
    )
    .option('--attach', 'wait for the pod and attach to it (default with -i)')
    .option('--no-attach', 'do not attach, even with --stdin')
    .option('--leave-stdin-open', 'keep the container’s standard input open after the first attach')
    .option('--rm', 'delete the pod at the end, with --attach or -i')
    .option('-q, --quiet', 'print only the container’s output')
    .option('--pod-running-timeout <duration>', 'how long to wait for the pod to run', '1m')
    .action(async (name: string, args: readonly string[], flags: RunFlags) =>
      (await import('./run.ts')).run(context, name, args, flags),
    );
};
