// npm's "prepare" script: builds lib/ for `npm pack` and for an installation from a git URL. Runs under Node 20.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { ensureInstalled } from './install.mjs';
import { node24, root } from './node24.mjs';

const { npm_command: command, INIT_CWD: calledIn = root, npm_config_global_prefix: prefix = '' } = process.env;

// npm also runs this after installing a checkout's own dependencies. A checkout does not use lib/.
const isForOthers =
  ['pack', 'publish', 'link', 'run', 'run-script'].includes(command) || process.env.npm_config_install_links === 'true';
const isOwnInstall = !isForOthers && realpathSync(calledIn) === root;

if (!isOwnInstall) {
  const destination = restoreGlobalDestination();
  ensureInstalled();
  // Standard output is npm's: scripts read the tarball's name from it.
  const done = spawnSync(node24(), [join(root, 'scripts/build-lib.ts')], { stdio: ['ignore', 2, 2] });
  if (done.error !== undefined) throw done.error;
  if (done.status !== 0) process.exit(done.status ?? 1);
  const node = relative(root, dirname(dirname(node24())));
  if (destination !== undefined && node.startsWith('node_modules'))
    cpSync(join(root, node), join(destination, node), { recursive: true });
}

/**
 * For `npm install --global <git URL>`, npm (10 and 11) runs `npm install` in a temporary clone and lets it inherit
 * --global. That replaces the package's folder, with the Node that was unpacked into it, by a link to the clone, which
 * is deleted in the end. This puts a folder there again.
 * @returns the folder; undefined for every other kind of installation
 */
function restoreGlobalDestination() {
  const destination = join(prefix, 'lib/node_modules/wherry');
  const isTemporaryClone = /\/_cacache\/tmp\/git-clone[^/]*$/.test(root);
  if (!isTemporaryClone || !existsSync(destination)) return undefined;
  if (!lstatSync(destination).isSymbolicLink() || realpathSync(destination) !== root) return undefined;
  unlinkSync(destination);
  mkdirSync(destination);
  return destination;
}
