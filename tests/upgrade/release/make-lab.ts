// Makes <name>-lab.tar.gz with the code of a release: a saved run, two studies and a search.
//   node scripts/node24.mjs tests/upgrade/release/make-lab.ts <checkout of the release> <name>
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { succeed } from '../../harness/run.ts';

const [path, fixture] = process.argv.slice(2);
if (fixture === undefined) throw new Error('Give the checkout of the release, and a name for the fixture');
const home = '/tmp/wherry-release';
if (existsSync(home)) throw new Error(`${home} exists: remove it`);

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
  ['--seed', '1'],
  ['--set', 'outage=2s,20s', '--seeds', '2'],
  ['--set', 'outage=2s,20s', '--seeds', '3'],
  ['--set', 'outage=2s..20s', '--find', 'scheduler exited', '--seeds', '2'],
];

mkdirSync(home, { mode: 0o700 });
try {
  writeFileSync(join(home, 'away.yaml'), experiment);
  for (const flags of runs) {
    const command = [join(resolve(path), 'wherry'), 'lab', 'run', 'away.yaml', '--simulate', ...flags];
    await succeed('sh', command, { environment: { WHERRY_HOME: home }, cwd: home, timeoutMs: 600_000 });
  }
  await succeed('tar', ['-czf', join(import.meta.dirname, `${fixture}-lab.tar.gz`), '-C', home, '.lab']);
} finally {
  rmSync(home, { recursive: true, force: true });
}
