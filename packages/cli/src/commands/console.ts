import { Option } from 'commander';
import type { Entry } from '../clusters/provider.ts';
import { chooseCluster, withClusterFlags } from '../clusters/select.ts';
import type { ConsoleFlags } from '../console/run-console.ts';
import type { PlaygroundFlags } from '../console/run-playground.ts';
import type { CommandDefinition, Context } from '../context/context.ts';
import type { LinkFlags } from '../course/actions.ts';
import { parsePort } from './options.ts';

export const consoleCommand: CommandDefinition = (parent, context) => {
  withClusterFlags(parent.command('console'))
    .description('serve a page that shows a cluster live and in the past, and can break it')
    .option('--port <port>', "the page's port on 127.0.0.1 (default: a free one)", parsePort)
    .option('--open', 'open the page in a browser')
    .addHelpText('after', "\nThe printed link gives an administrator's rights until the command ends.")
    .action(async (flags: ConsoleFlags, command) => {
      const { kind, open } = await chooseCluster(context, command, inContainer(context, flags));
      await (await import('../console/run-console.ts')).runConsole(context, open, kind, flags);
    });
};

function inContainer(context: Context, { name, port = 0, open }: ConsoleFlags): Entry {
  // The link is all that the command prints to stdout.
  const onOutput = async (bytes: Buffer) => {
    await context.terminal.write(bytes);
    const [link] = /^http:\/\/127\.0\.0\.1:\d+\/\w+\/$/m.exec(String(bytes)) ?? [];
    if (link !== undefined && open) await (await import('../console/run-console.ts')).showLink(context, link);
  };
  return { words: ['console', '--name', name], pagePort: port, changes: 'runs', onOutput };
}

export const playgroundCommand: CommandDefinition = (parent, context) => {
  parent
    .command('playground')
    .description('serve a page that runs a simulated cluster in the browser, with the course and the manual')
    .argument('[folder]', 'a course of your own, in the place of the built-in one; a reload shows an edit')
    .option('--port <port>', "the page's port on 127.0.0.1 (default: 8470, or a free one)", parsePort)
    .option('--open', 'open the page in a browser')
    .addOption(
      new Option('--replay <link>', "play a link's run in this process, and print its terminal and trace").conflicts([
        'port',
        'open',
      ]),
    )
    .action(async (folder: string | undefined, { replay, ...flags }: PlaygroundFlags & { readonly replay?: string }) =>
      replay === undefined
        ? (await import('../console/run-playground.ts')).runPlayground(context, folder, flags)
        : (await import('../console/replay-link.ts')).replayLink(context, replay, folder),
    );
};

export const courseCommand: CommandDefinition = (parent, context) => {
  const actions = () => import('../course/actions.ts');
  const course = parent
    .command('course')
    .description('check, publish or link a folder of your own lessons and challenges')
    .addHelpText('after', '\n"wherry playground <folder>" plays it.');
  course
    .command('check')
    .description('run each experiment, and see that each challenge fails before its solution and passes after it')
    .argument('<folder>', 'the course')
    .action(async (folder: string) => (await actions()).check(context, folder));
  course
    .command('publish')
    .description('write the playground with this course as a static site')
    .argument('<folder>', 'the course')
    .argument('<site>', 'a new or empty folder, or an earlier site')
    .action(async (folder: string, site: string) => (await actions()).publish(context, folder, site));
  course
    .command('link')
    .description('print a link that holds one lesson or challenge, with the files that it names')
    .argument('<file>', 'the lesson or challenge')
    .requiredOption('--playground <url>', 'the address of a playground that your students can reach')
    .option('--course <folder>', "the course's folder (default: that of the file)")
    .action(async (file: string, flags: LinkFlags) => (await actions()).link(context, file, flags));
};
