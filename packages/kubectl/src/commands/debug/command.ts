import type { CommandDefinition } from '../../command-line/context.ts';
import { collect, withConnectionFlags } from '../../command-line/flags.ts';
import type { ExecFlags } from '../exec/command.ts';

type Kept = `keep${'Labels' | 'Annotations' | 'Liveness' | 'Readiness' | 'Startup' | 'InitContainers'}`;

export interface DebugFlags
  extends ExecFlags,
    Readonly<Partial<Record<'image' | 'imagePullPolicy' | 'target' | 'copyTo' | 'custom', string>>>,
    Readonly<Partial<Record<Kept | 'attach' | 'argumentsOnly' | 'replace' | 'sameNode' | 'shareProcesses', boolean>>> {
  readonly profile: string;
  readonly env?: readonly string[];
  readonly setImage?: readonly string[];
}

export const debugCommand: CommandDefinition = (parent, context) => {
  const command = withConnectionFlags(parent.command('debug'))
    .description('Debug a pod with an ephemeral container or a copy, or a node: wherry debug -it web-1 --image=busybox')
    .argument('<target>', 'pod, pod/name or node/name')
    .argument('[command...]', 'the command, after --')
    .option('--image <image>', 'image of the debug container')
    .option('--image-pull-policy <policy>', 'Always, IfNotPresent or Never')
    .option('-c, --container <name>', 'name of the debug container')
    .option('--env <name=value>', 'environment variables; may be repeated', collect)
    .option('--arguments-only', 'pass what follows -- as arguments, not as the command')
    .option('-i, --stdin', 'keep standard input open, and attach')
    .option('-t, --tty', 'allocate a TTY')
    .option('--attach', 'wait for the container and attach to it')
    .option('--no-attach', 'do not attach, even with --stdin')
    .option('-q, --quiet', 'print only the container’s output')
    .option('--target <container>', 'share the processes of this container')
    .option('--profile <name>', 'general, baseline, restricted, netadmin, sysadmin or legacy', 'general')
    .option('--custom <file>', 'a partial container to merge into the debug container')
    .option('--copy-to <name>', 'debug a copy of the pod with this name')
    .option('--set-image <name=image>', 'in the copy: change images; * means all containers', collect)
    .option('--replace', 'with --copy-to: delete the original')
    .option('--same-node', 'run the copy on the node of the original')
    .option('--share-processes', 'in the copy: one process namespace for all containers')
    .option('--no-share-processes', 'in the copy: a process namespace for each container')
    .option('--keep-init-containers', 'in the copy: keep the init containers, which is the default')
    .option('--no-keep-init-containers', 'in the copy: drop the init containers');
  for (const kept of ['labels', 'annotations']) {
    command.option(`--keep-${kept}`, `in the copy: keep the ${kept}`);
  }
  for (const kept of ['liveness', 'readiness', 'startup']) {
    command.option(`--keep-${kept}`, `in the copy: keep ${kept} probes`);
  }
  command.action(async (target: string, args: readonly string[], flags: DebugFlags) =>
    (await import('./debug.ts')).debug(context, target, args, flags),
  );
};
