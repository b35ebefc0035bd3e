import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { succeed } from '../../harness/run.ts';
import { newUser, usersNode } from './user.ts';

const { root } = inject('installed');

const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  schedule: '*/2 * * * *'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{ name: report, image: report }]
`;

const script = `import assert from 'node:assert/strict';
import { BatchV1Api, CoreV1Api, KubeConfig, Watch } from '@kubernetes/client-node';
import { startCluster } from 'wherry';

await assert.rejects(startCluster({ seed: 1 }), { name: 'TypeError', message: "seed needs clock: 'virtual'" });
const options = { clock: 'virtual', seed: 7, hollowNodes: 1, manifests: 'cronjob.yaml' };
const [cluster, twin] = await Promise.all([startCluster(options), startCluster(options)]);
for (const each of [cluster, twin]) await each.advance('5m');
const pods = (each) => each.wherry('get', 'pods', '-o', 'json');
assert.equal(await pods(cluster), await pods(twin));
assert.match((await cluster.now()).toISOString(), /^2025-01-01T00:05/);

const config = new KubeConfig();
config.loadFromFile(cluster.kubeconfig);
const { items } = await config.makeApiClient(BatchV1Api).listNamespacedJob({ namespace: 'default' });
assert.equal(items.length, 2);

// A write from outside reaches a watch from outside without advance().
let onSecret;
const seen = new Promise((resolve) => (onSecret = resolve));
const watch = await new Watch(config).watch('/api/v1/namespaces/default/secrets', {}, (_, secret) => onSecret(secret.metadata.name), () => {});
const core = config.makeApiClient(CoreV1Api);
await core.createNamespacedSecret({ namespace: 'default', body: { metadata: { name: 'outside' } } });
assert.equal(await seen, 'outside');
// So does a write of the test's own.
const nextSecret = () => new Promise((resolve) => (onSecret = resolve));
const applied = nextSecret();
await cluster.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'applied' } });
assert.equal(await applied, 'applied');
const created = nextSecret();
await cluster.wherry('create', 'secret', 'generic', 'created');
assert.equal(await created, 'created');
watch.abort();

const fault = await cluster.fault('kill', 'apiserver');
await assert.rejects(core.listNamespace());
await fault.clear();
await core.listNamespace();

await assert.rejects(cluster.advance('soon'), /Cannot advance by "soon"/);
const interrupted = assert.rejects(twin.advance('1000h'), /The cluster was stopped/);
await Promise.all([cluster.stop(), twin.stop(), interrupted]);
`;

test('a cluster on a virtual clock serves a real client, repeats itself, and leaves nothing', async () => {
  const user = newUser();
  user.link('@kubernetes/client-node');
  user.write('cronjob.yaml', cronJob);
  await succeed(usersNode, [user.write('script.mjs', script)], user);
  expect(user.leftovers()).toEqual([]);
});

const checked = `import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from 'wherry';

const [clock, ...upArgs] = process.argv.slice(2);
const cluster = await startCluster({ clock, upArgs, invariants: true });
await cluster.fault('kill', 'scheduler');
await cluster.wherry('create', 'configmap', 'mine');
const { problems, invariants, report } = await cluster.check();
await assert.rejects(cluster.check(), /can be called once/);
await cluster.stop();
assert(existsSync(report));
rmSync(join(report, '../..'), { recursive: true });
assert.equal(invariants.find(({ id }) => id === 'no-lost-write').verdict, 'held');
console.log(JSON.stringify([...new Set(problems.map((problem) => problem.split(':')[0]))]));
`;

test.each([
  [['virtual'], []],
  [['real'], []],
  [['virtual', '--bug=rebind-pods'], ['one-node-per-pod']],
])('check() judges the invariants and writes a report: %j', async (args, violated) => {
  const user = newUser();
  expect(JSON.parse(await succeed(usersNode, [user.write('script.mjs', checked), ...args], user))).toEqual(violated);
  expect(user.leftovers()).toEqual([]);
});

test('an experiment is simulated from the package, and a seed repeats it', async () => {
  const user = newUser();
  const simulate = async (seed) => {
    const words = ['lab', 'run', 'second-binding', '--simulate', '--seed', seed, '-o', 'json'];
    const { run: _, report: __, ...result } = JSON.parse(await succeed('sh', [join(root, 'wherry'), ...words], user));
    return result;
  };
  const [first, again, other] = await Promise.all(['1', '1', '2'].map(simulate));
  expect(first).toMatchObject({ simulated: true, verdict: 'passed', seed: 1 });
  expect(again).toEqual(first);
  expect(other.trace).not.toBe(first.trace);
});
