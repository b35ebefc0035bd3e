// Makes <name>-lab.tar.gz with the code of a release: a saved run, two studies and a search of a file that names
// its mode, and then a run and a study of one that names none.
//   node scripts/node.mjs tests/upgrade/release/make-lab.ts <checkout of the release> <name>
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { succeed } from '../../harness/run.ts';

const [path, fixture] = process.argv.slice(2);
if (fixture === undefined) {
  throw new Error('Give the checkout of the release, and a name for the fixture');
}
const home = '/tmp/wherry-release';
if (existsSync(home)) {
  throw new Error(`${home} exists: remove it`);
}

const experiment = `title: How long may the store be away?
parameters: { outage: 20s }
cluster: { failures: upstream }
steps:
  - { fault: kill, target: store, for: '{{outage}}', name: killed }
  - { until: { fact: scheduler exited }, within: 20s, optional: true, name: exited }
expect:
  - { name: exit, from: killed, to: exited }
`;
const runs = [
  ['away.yaml', '--seed', '1'],
  ['away.yaml', '--set', 'outage=2s,20s', '--seeds', '2'],
  ['away.yaml', '--set', 'outage=2s,20s', '--seeds', '3'],
  ['away.yaml', '--set', 'outage=2s..20s', '--find', 'scheduler exited', '--seeds', '2'],
  ['no-mode.yaml', '--seed', '1'],
  ['no-mode.yaml', '--set', 'outage=2s,20s', '--seeds', '2'],
];

mkdirSync(home, { mode: 0o700 });
try {
  writeFileSync(join(home, 'away.yaml'), experiment);
  writeFileSync(join(home, 'no-mode.yaml'), experiment.replace(/^cluster:.*\n/m, ''));
  for (const words of runs) {
    const command = [join(resolve(path), 'wherry'), 'lab', 'run', ...words, '--simulate'];
    await succeed('sh', command, { environment: { WHERRY_HOME: home }, cwd: home, timeoutMs: 600_000 });
  }
  await succeed('tar', ['-czf', join(import.meta.dirname, `${fixture}-lab.tar.gz`), '-C', home, '.lab']);
} finally {
  rmSync(home, { recursive: true, force: true });
}
