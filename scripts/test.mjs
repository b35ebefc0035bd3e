// npm test, test:system, test:full, test:long and test:release, from a fresh clone: see runner/main.ts.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { ensureInstalled } from './install.mjs';
import { chosenNode, root } from './node.mjs';

// Whatever is fetched or compiled stays in the checkout.
const cache = join(root, '.cache');
process.env.npm_config_cache = join(cache, 'npm');
process.env.XDG_CACHE_HOME = join(cache, 'user');
process.env.NODE_COMPILE_CACHE = join(cache, 'compile');

ensureInstalled();
const runner = spawn(chosenNode(), ['scripts/runner/main.ts', ...process.argv.slice(2)], {
  cwd: root,
  stdio: 'inherit',
});
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.on(signal, () => runner.kill(signal));
}
runner.on('exit', (code) => process.exit(code ?? 1));
