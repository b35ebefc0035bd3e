// npm's "prepack", "postpack", "postpublish" and "prepare" scripts. They build lib/ for `npm pack` and for an
// installation from a git URL.
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { ensureInstalled } from './install.mjs';
import { chosenNode, root } from './node.mjs';

const { npm_command: command, npm_lifecycle_event: event, INIT_CWD: calledIn = root } = process.env;
const isTemporaryClone = /\/_cacache\/tmp\/git-clone[^/]*$/.test(root);

// npm also runs "prepare" after installing a checkout's own dependencies. A checkout does not use lib/.
const isForOthers =
  ['pack', 'publish', 'link', 'run', 'run-script'].includes(command) || process.env.npm_config_install_links === 'true';
const isOwnInstall = !isForOthers && realpathSync(calledIn) === root;

if (event === 'postpack' || event === 'postpublish') {
  // After packing, `npm publish` reads package.json once more, for the registry's manifest.
  if (event === 'postpublish' || command !== 'publish') {
    markPrepare('');
  }
} else if (!isOwnInstall) {
  if (isTemporaryClone) {
    restoreGlobalDestination();
  }
  ensureInstalled();
  // Standard output is npm's: scripts read the tarball's name from it.
  const done = spawnSync(chosenNode(), [join(root, 'scripts/build-lib.ts')], { stdio: ['ignore', 2, 2] });
  if (done.error !== undefined) {
    throw done.error;
  }
  if (done.status !== 0) {
    process.exit(done.status ?? 1);
  }
  // In a clone this also saves the second build that npm would start.
  if (event === 'prepack' || isTemporaryClone) {
    markPrepare('//');
  }
}

/**
 * Only a git URL needs this script of package.json, so the packed file has it as a comment ("//prepare").
 * Otherwise npm would ask whoever installs the tarball to allow a script that it never runs.
 */
function markPrepare(mark) {
  const path = join(root, 'package.json');
  const text = readFileSync(path, 'utf8').replace(/"(?:\/\/)?(prepare)":/g, `"${mark}$1":`);
  writeFileSync(`${path}.tmp`, text);
  renameSync(`${path}.tmp`, path);
}

/**
 * For `npm install --global <git URL>`, npm 10 and 11 run `npm install` in a temporary clone and let it inherit --global.
 * That replaces the package's folder by a link to the clone, which is deleted in the end. This puts a folder there again.
 */
function restoreGlobalDestination() {
  const destination = join(process.env.npm_config_global_prefix ?? '', 'lib/node_modules/wherry');
  if (!existsSync(destination) || !lstatSync(destination).isSymbolicLink() || realpathSync(destination) !== root) {
    return;
  }
  unlinkSync(destination);
  mkdirSync(destination);
}
