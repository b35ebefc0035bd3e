import { parseDuration } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '@wherry/kubectl/portable';
import type { Command } from 'commander';
import { createProgram } from '../commands/program.ts';
import type { CommandSite, Definitions } from '../commands/site.ts';
import { curlCommand } from './curl.ts';

/** The commands that a terminal has besides those of `wherry`. */
export const builtins: Definitions = {
  curl: curlCommand,
  sleep: (parent, { clock, signal }) =>
    parent
      .command('sleep <time>')
      .description('Wait in virtual time: sleep 5, sleep 2m')
      .action((time: string) => {
        const ms = parseDuration(/^[\d.]+$/.test(time) ? `${time}s` : time) ?? -1;
        if (ms < 0) throw new Failure(`Cannot sleep for "${time}": want seconds, or a duration such as 2m`);
        return clock.sleep(ms, signal);
      }),
  echo: (parent, { terminal }) =>
    parent
      .command('echo [text...]')
      .description("Print text: echo '{…}' | kubectl apply -f -")
      .allowUnknownOption()
      .action((words: readonly string[]) => terminal.write(`${words.join(' ')}\n`)),
  cat: (parent, { terminal, machine }) =>
    parent
      .command('cat <files...>')
      .description('Print files')
      .action(async (paths: readonly string[]) => {
        for (const path of paths) await terminal.write(machine.readFile(path));
      }),
};

let tree: Command | undefined;

/** All commands, to look at. They cannot run, since they have no context and no cluster. */
export function commandTree(): Command {
  tree ??= createProgram(undefined, {} as Context, { cluster: {} } as CommandSite, { write() {}, more: builtins });
  return tree;
}
