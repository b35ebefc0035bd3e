// Types the commands of a page of the manual as its reader does.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEADLINE_MS } from './deadline.ts';
import { repository } from './repository.ts';
import { type Finished, run } from './run.ts';

/** The lines of the shell blocks in one section, with their comments. */
export function linesOf(page: string, heading: string): readonly string[] {
  const sections = readFileSync(join(repository, page), 'utf8').split(/^## /m);
  const section = sections.find((each) => each.startsWith(`${heading}\n`));
  if (section === undefined) {
    throw new Error(`${page} has no section "${heading}"`);
  }
  return [...section.matchAll(/^```sh\n(.*?)\n```/gms)].flatMap(([, block = '']) => block.split('\n'));
}

export const tourLines = (): readonly string[] => linesOf('README.md', 'A tour of five minutes');

/**
 * A new terminal in the checkout. What one line exports, and its working directory, hold for the next.
 * @param home the folder for the clusters, which must exist
 */
export function newShell(
  home: string,
  settings: Readonly<Record<string, string>> = {},
): (line: string) => Promise<Finished> {
  const state = join(home, '.shell-state');
  const environment = { WHERRY_HOME: home, WHERRY_CLUSTER: undefined, KUBECONFIG: undefined, ...settings };
  let restore = '';
  return (line) => {
    const script = `${restore}\n${line}\ncode=$?\nexport -p >"$0"\nexit $code`;
    restore = '. "$0" && cd "$PWD"';
    return run('sh', ['-c', script, state], { environment, cwd: repository, timeoutMs: 3 * DEADLINE_MS });
  };
}
