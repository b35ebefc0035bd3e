import { type CommandDefinition, parsePort } from '@wherry/clusters/home';
import { Option } from 'commander';
import type { LinkFlags } from '../course/actions.ts';
import type { PlaygroundFlags } from '../course/run-playground.ts';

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
        ? (await import('../course/run-playground.ts')).runPlayground(context, folder, flags)
        : (await import('../course/replay-link.ts')).replayLink(context, replay, folder),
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
    .description('run each experiment and each command that is offered, and see that a solution repairs its challenge')
    .argument('<folder>', 'the course')
    .action(async (folder: string) => (await actions()).check(context, folder));
  course
    .command('publish')
    .description('check the course, and write the playground with it as a static site')
    .argument('<folder>', 'the course')
    .argument('<site>', 'a new or empty folder, or an earlier site')
    .action(async (folder: string, site: string) => (await actions()).publish(context, folder, site));
  course
    .command('link')
    .description('check one lesson or challenge, and print a link that holds it with the files that it names')
    .argument('<file>', 'the lesson or challenge')
    .requiredOption('--playground <url>', 'the address of a playground that your students can reach')
    .option('--course <folder>', "the course's folder (default: that of the file)")
    .action(async (file: string, flags: LinkFlags) => (await actions()).link(context, file, flags));
};
