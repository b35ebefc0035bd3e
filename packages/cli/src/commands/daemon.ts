import { daemonCommands as defineDaemon } from '@wherry/clusters/commands';
import type { CommandDefinition } from '@wherry/clusters/home';
import { USE_USUAL_TOOLS } from '../clusters/on-machines.ts';
import { reachDaemons } from '../clusters/open.ts';
import { commandHost } from '../clusters/select.ts';
import { clusterCommand } from './options.ts';

/** `wherry daemon`, with the subcommands that only processes of this computer have. */
export const daemonCommands: CommandDefinition = (parent, context) => {
  const group = defineDaemon(parent, commandHost(context));
  clusterCommand(group, 'exited <daemon> <code>', 'restart a daemon that has exited, after its back-off', {
    hidden: true,
  }).action(async (daemon: string, code: string, { name }, command) => {
    await reachDaemons(context, command, USE_USUAL_TOOLS);
    const { restartExited } = await import('../lifecycle/restart-exited.ts');
    await restartExited(context, name, daemon, Number(code));
  });
  group
    .command('exec <kind> [flags...]')
    .description("run a daemon in the foreground with upstream's flags, for systemd, containers and manual setups")
    .helpOption(false)
    .allowUnknownOption()
    .action(async (kind: string, flags: readonly string[]) =>
      (await import('../daemons/exec.ts')).execDaemon(context, kind, flags),
    );
};
