import type { PlaygroundFlags } from '../console/run-playground.ts';
import type { CommandDefinition } from '../context/context.ts';
import { parsePort } from './options.ts';

export const playgroundCommand: CommandDefinition = (parent, context) => {
  parent
    .command('playground')
    .description('serve a page that runs a simulated cluster in the browser, with the course and the manual')
    .option('--port <port>', "the page's port on 127.0.0.1 (default: 8470, or a free one)", parsePort)
    .option('--open', 'open the page in a browser')
    .action(async (flags: PlaygroundFlags) =>
      (await import('../console/run-playground.ts')).runPlayground(context, flags),
    );
};
