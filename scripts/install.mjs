// Installs the dependencies when node_modules is missing or belongs to another package-lock.json. Needs nothing but Node.
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import './platform.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
/** A copy of the lock that the installed modules belong to. The script `wherry` reads it too. */
const stamp = join(root, 'node_modules', '.wherry-lock');

export function ensureInstalled() {
  const wanted = readFileSync(join(root, 'package-lock.json'), 'utf8');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) {
    return;
  }
  if (isInstalled()) {
    // The stamp only saves time, so a user who cannot write to the checkout does without it.
    if (isWritable(existsSync(stamp) ? stamp : dirname(stamp))) {
      writeFileSync(stamp, wanted);
    }
    return;
  }
  if (!isWritable(root)) {
    process.stderr.write(`Cannot install the dependencies: ${root} is read-only. Run "npm ci" there as its owner.\n`);
    process.exit(1);
  }
  process.stderr.write('Installing dependencies (npm ci) …\n');
  // Below `npm pack` or `npm install`, that command's flags are in the environment: these must not be inherited.
  const ownFlags = ['--global=false', '--location=project', '--dry-run=false', '--include=dev', '--include=optional'];
  const done = spawnSync(
    'npm',
    ['ci', ...ownFlags, '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'],
    {
      cwd: root,
      // npm refuses --allow-scripts in a project, and `npm install --global <git URL>` may have been given it.
      env: { ...process.env, npm_config_allow_scripts: undefined },
      stdio: ['ignore', 2, 2],
    },
  );
  if (done.error !== undefined) {
    process.stderr.write(
      `npm is needed to install: it comes with Node.js, see https://nodejs.org (${done.error.message})\n`,
    );
    process.exit(1);
  }
  if (done.status !== 0) {
    process.stderr.write('npm ci failed: see above. Is the npm registry in reach?\n');
    process.exit(1);
  }
  writeFileSync(stamp, wanted);
}

function isWritable(path) {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch (error) {
    if (['EACCES', 'EPERM', 'EROFS'].includes(error.code)) {
      return false;
    }
    throw error;
  }
}

/** Whether npm's record of node_modules matches the lock file, as it does after a manual `npm install`. */
function isInstalled() {
  const noted = join(root, 'node_modules', '.package-lock.json');
  if (!existsSync(noted)) {
    return false;
  }
  const wanted = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
  const installed = JSON.parse(readFileSync(noted, 'utf8')).packages;
  return Object.entries(wanted).every(([path, { version, optional, link }]) => {
    if (!path.startsWith('node_modules/')) {
      return true;
    }
    const found = installed[path];
    return found === undefined ? optional === true : link === true || found.version === version;
  });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  ensureInstalled();
}
