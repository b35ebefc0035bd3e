// Runs the given script under the Node.js that the script `wherry` chooses.
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = dirname(dirname(fileURLToPath(import.meta.url)));

/**
 * The Node.js that npm installed, or the user's if that is a later 26.x. Falls back to a running one that is new enough.
 */
export function chosenNode() {
  const pinned = pinnedNode();
  if (pinned !== undefined) {
    const users = firstOtherNode(pinned);
    return users !== undefined && isLater26(versionOf(users), versionOf(pinned)) ? users : pinned;
  }
  if (Number.parseInt(process.versions.node, 10) >= 26) {
    return process.execPath;
  }
  throw new Error(
    `No Node.js 26 for ${process.platform}-${process.arch}: run "npm ci" in ${root}, or install Node.js 26 or newer`,
  );
}

/** The Node that npm installed for this platform, if it runs here. */
function pinnedNode() {
  const names = [`node-${process.platform}-${process.arch}`, `node-bin-${process.platform}-${process.arch}`];
  const paths = names.map((name) => join(root, 'node_modules', name, 'bin', 'node'));
  // On Alpine npm installs the binary for glibc, which exists and cannot run.
  return paths.find((path) => versionOf(path) !== '');
}

/** Leaves out the folders of PATH that depend on the working directory, as those that npm adds do. */
function firstOtherNode(pinned) {
  return (process.env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => isAbsolute(folder) && !folder.endsWith('/node_modules/.bin'))
    .map((folder) => join(folder, 'node'))
    .find((path) => existsSync(path) && realpathSync(path) !== realpathSync(pinned));
}

/** For example `v26.15.1`. It is empty if the program does not run. */
function versionOf(node) {
  if (node === process.execPath) {
    return process.version;
  }
  const { status, stdout } = spawnSync(node, ['--version'], { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : '';
}

function isLater26(version, other) {
  return /^v26\.\d+\.\d+$/.test(version) && version.localeCompare(other, 'en', { numeric: true }) > 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const env = { ...process.env, WHERRY_PINNED_NODE: pinnedNode() };
  const done = spawnSync(chosenNode(), process.argv.slice(2), { stdio: 'inherit', cwd: root, env });
  process.exit(done.status ?? 1);
}
