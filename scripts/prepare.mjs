// npm's "prepare" script: builds lib/ for `npm pack` and for an installation from a git URL. Runs under Node 20.
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { ensureInstalled } from './install.mjs';
import { node24, root } from './node24.mjs';

// npm also runs this after installing a checkout's own dependencies. A checkout does not use lib/.
const { npm_command: command, INIT_CWD: calledIn = root } = process.env;
const isOwnInstall = !['pack', 'publish', 'run', 'run-script'].includes(command) && realpathSync(calledIn) === root;

if (!isOwnInstall) {
  ensureInstalled();
  // Standard output is npm's: scripts read the tarball's name from it.
  const done = spawnSync(node24(), [join(root, 'scripts/build-lib.ts')], { stdio: ['ignore', 2, 2] });
  process.exit(done.status ?? 1);
}
