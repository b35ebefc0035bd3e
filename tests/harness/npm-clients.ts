import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder } from './cached-folder.ts';
import { succeed } from './run.ts';

/** JavaScript operator frameworks. They are not dependencies of this repository, since only one test uses them. */
const packages = { '@dot-i/k8s-operator': '1.3.9', 'kubernetes-fluent-client': '3.11.6' };

/** A folder below `.cache` in which scripts can import them. */
export const npmClients = (): Promise<string> => npmPackages('npm-clients', packages);

/** A folder of this name below `.cache`, in which these packages are installed. */
export function npmPackages(name: string, dependencies: Readonly<Record<string, string>>): Promise<string> {
  return cachedFolder(name, async (tree) => {
    mkdirSync(tree);
    writeFileSync(join(tree, 'package.json'), JSON.stringify({ private: true, dependencies }));
    await succeed('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts'], { cwd: tree, timeoutMs: 900_000 });
  });
}
