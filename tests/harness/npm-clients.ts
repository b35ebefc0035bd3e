import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder } from './cached-folder.ts';
import { succeed } from './run.ts';

/** JavaScript operator frameworks. They are not dependencies of this repository, since only one test uses them. */
const packages = { '@dot-i/k8s-operator': '1.3.9', 'kubernetes-fluent-client': '3.11.6' };

/** A folder below `.cache` in which scripts can import them. */
export function npmClients(): Promise<string> {
  return cachedFolder('npm-clients', async (tree) => {
    mkdirSync(tree);
    writeFileSync(join(tree, 'package.json'), JSON.stringify({ private: true, dependencies: packages }));
    await succeed('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts'], { cwd: tree, timeoutMs: 900_000 });
  });
}
