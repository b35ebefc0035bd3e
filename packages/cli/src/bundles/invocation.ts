import { realpathSync } from 'node:fs';
import { delimiter, join, relative, sep } from 'node:path';
import { type Context, shellWord } from '@wherry/clusters/home';
import { findProgram } from '@wherry/daemon';

type Installation = Pick<Context, 'root' | 'environment'>;

/**
 * The keys are the folders in which package managers keep a project's packages. npx refuses to work in a pnpm project.
 */
const runners: Readonly<Record<string, string>> = {
  '.yarn/unplugged': 'yarn',
  'node_modules/.pnpm': 'pnpm',
  node_modules: 'npx',
};

/** What the user types to run this installation: `wherry`, `./wherry`, `npx wherry`, the like of pnpm and Yarn, or its path. */
export function typedCommand({ root, environment }: Installation, cwd = process.cwd()): string {
  const launcher = join(root, 'wherry');
  if (cwd === root) {
    return './wherry';
  }
  // npm puts `.bin` folders on PATH only for the command that it runs.
  const folders = (environment['PATH'] ?? '').split(delimiter).filter((folder) => !folder.endsWith('/.bin'));
  const onPath = findProgram('wherry', { PATH: folders.join(delimiter) });
  if (onPath !== undefined && realpathSync(onPath) === launcher) {
    return 'wherry';
  }
  const [, project, folder = ''] = /^(.*?)\/(\.yarn\/unplugged|node_modules\/\.pnpm|node_modules)\//.exec(root) ?? [];
  if (project !== undefined && `${cwd}/`.startsWith(`${project}/`)) {
    return `${runners[folder]} wherry`;
  }
  return shellWord(launcher);
}

/**
 * The path of a file that ships with Wherry, quoted for a shell.
 * @param path relative to the root, for example `examples/echo.yaml` or `docs/operate/etcd.md`
 */
export function shippedPath({ root }: Pick<Context, 'root'>, path: string, cwd = process.cwd()): string {
  const absolute = join(root, path);
  return shellWord(absolute.startsWith(cwd + sep) ? relative(cwd, absolute) : absolute);
}
