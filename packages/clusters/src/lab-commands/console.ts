import type { Command } from 'commander';
import type { ConsoleFlags } from '../console/run-console.ts';
import type { Context } from '../context/context.ts';
import { withClusterFlags } from '../flags/cluster-flags.ts';
import { parsePort } from '../flags/options.ts';
import type { InnerCommand } from '../lab-host/lab-context.ts';
import type { LabHost } from './host.ts';

export function consoleCommand(parent: Command, host: LabHost): void {
  withClusterFlags(parent.command('console'))
    .description('serve a page that shows a cluster live and in the past, and can break it')
    .option('--port <port>', "the page's port on 127.0.0.1 (default: a free one)", parsePort)
    .option('--open', 'open the page in a browser')
    .addHelpText('after', "\nThe printed link gives an administrator's rights until the command ends.")
    .action(async (flags: ConsoleFlags, command) => {
      const { kind, open } = await host.choose(command, inContainer(host.context, flags));
      await (await import('../console/run-console.ts')).runConsole(await host.labContext(), open, kind, flags);
    });
}

function inContainer(context: Context, { name, port = 0, open }: ConsoleFlags): InnerCommand {
  // The link is all that the command prints to stdout.
  const onOutput = async (bytes: Buffer) => {
    await context.terminal.write(bytes);
    const [link] = /^http:\/\/127\.0\.0\.1:\d+\/\w+\/$/m.exec(String(bytes)) ?? [];
    if (link !== undefined && open) {
      await (await import('../console/run-console.ts')).showLink(context, link);
    }
  };
  return { words: ['console', '--name', name], pagePort: port, changes: 'runs', onOutput };
}
