import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, cpSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, inject, onTestFinished, test } from 'vitest';
import { eventually } from '../../../harness/eventually.ts';
import { repository } from '../../../harness/repository.ts';
import { run, succeed } from '../../../harness/run.ts';
import { processesOf } from '../installed-package.ts';
import { newUser, usersNode } from '../user.ts';

const { root } = inject('installed');
const prelude = "import assert from 'node:assert/strict';\nimport { startCluster } from 'wherry';\n";

/** Runs a user's script, whose own assertions must hold. */
const script = (user, text: string) => succeed(usersNode, [user.write('script.mjs', prelude + text)], user);

const runs = (program: string) => processesOf(root).filter(({ command }) => command.join(' ').includes(program));

const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
};

test('the example passes', async () => {
  const user = newUser();
  for (const name of ['vitest', '@kubernetes/client-node']) {
    user.link(name);
  }
  copyFileSync(join(root, 'examples/vitest/cluster.test.ts'), join(user.cwd, 'cluster.test.ts'));
  const vitest = [
    join(repository, 'node_modules/vitest/vitest.mjs'),
    'run',
    '--reporter=json',
    '--outputFile=out.json',
  ];
  await succeed(process.execPath, vitest, user);
  expect(JSON.parse(readFileSync(join(user.cwd, 'out.json'), 'utf8'))).toMatchObject({
    numPassedTests: 2,
    success: true,
  });
  expect(runs('')).toEqual([]);
});

const bugs = ['a stale cache', 'a crash between two writes', 'a missed state'];

test.each([
  [{}, []],
  [{ FAULTS: 'on' }, bugs],
  [{ FAULTS: 'on', REPAIRED: 'on' }, []],
  [{ FAULTS: 'on', CLOCK: 'virtual' }, bugs],
  [{ FAULTS: 'on', CLOCK: 'virtual', REPAIRED: 'on' }, []],
])("with %j, the example controller's tests find %j", async (settings, found) => {
  const user = newUser();
  for (const name of ['vitest', '@kubernetes/client-node']) {
    user.link(name);
  }
  cpSync(join(root, 'examples/controller'), user.cwd, { recursive: true });
  const vitest = [
    join(repository, 'node_modules/vitest/vitest.mjs'),
    'run',
    '--reporter=json',
    '--outputFile=out.json',
  ];
  await run(process.execPath, vitest, { ...user, environment: { ...user.environment, ...settings } });
  const [{ assertionResults }] = JSON.parse(readFileSync(join(user.cwd, 'out.json'), 'utf8')).testResults;
  expect(assertionResults.flatMap(({ failureMessages }) => failureMessages)).toEqual(
    found.map((bug) => expect.stringContaining(`AssertionError: ${bug}: `)),
  );
  expect(assertionResults.filter(({ status }) => status === 'passed')).toHaveLength(3 - found.length);
});

test('two clusters at once: manifests in any order, faults, no Docker, and nothing left after stop()', async () => {
  const user = newUser();
  let connections = 0;
  const engine = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(join(user.home, 'docker.sock'));
  onTestFinished(() => void engine.close());
  user.write('config/a.yaml', 'apiVersion: example.com/v1\nkind: Widget\nmetadata: { name: first, namespace: shop }\n');
  user.write('config/b.json', JSON.stringify(definition));
  user.write('config/notes.txt', 'no manifest');
  user.write('shop.yml', 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n');
  await script(
    user,
    `const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { generateName: 'p-', namespace: 'shop' }, spec: { containers: [{ name: 'c', image: 'i' }] } };
    const [one, two] = await Promise.all([
      startCluster({ manifests: [pod, 'config', new URL('shop.yml', import.meta.url)] }),
      // Otherwise a write that is forwarded to the killed leader is lost, as in etcd.
      startCluster({ stores: 3, failures: 'mitigated' }),
    ]);
    assert.match(await one.wherry('get', 'widgets,pods', '-n', 'shop', '-o', 'name'), /^widget.example.com\\/first\\npod\\/p-/);
    await assert.rejects(two.wherry('get', 'namespace', 'shop'), /NotFound/);

    const killed = await two.fault('kill', 'store-leader');
    assert.match(await two.wherry('fault', 'list'), new RegExp(killed.id));
    await two.wherry('create', 'namespace', 'survivor');
    await killed.clear();
    await killed.clear();
    await assert.rejects(two.fault('delay', ['apiserver', 'store']), /needs --delay/);
    await two.fault('slow-disk', 'store-1', { delay: 5 });
    await two.clearFaults();
    assert.equal(await two.wherry('fault', 'list'), 'No faults\\n');

    const paused = await one.fault('pause', 'store');
    await Promise.all([one.stop(), one.stop(), two[Symbol.asyncDispose]()]);
    await one.stop();
    await paused.clear();
    await assert.rejects(one.wherry('get', 'pods'), /The cluster was stopped/);`,
  );
  expect(user.leftovers()).toEqual([]);
  expect(connections).toBe(0);
});

test('bad options, bad manifests and a cancelled start give clear errors and leave nothing', async () => {
  const user = newUser();
  user.write('broken.yaml', 'kind: [');
  await script(
    user,
    `await assert.rejects(startCluster({ hollownodes: 1 }), { name: 'TypeError', message: /no option "hollownodes"/ });
    await assert.rejects(startCluster({ stores: 2 }), /a store has 1, 3, 5 or 7 members/);
    await assert.rejects(startCluster({ manifests: ['missing.yaml'] }), /missing.yaml" does not exist/);
    await assert.rejects(startCluster({ manifests: ['broken.yaml'] }), /error parsing .*broken.yaml/);
    await assert.rejects(startCluster({ manifests: [{ kind: 'Pod' }] }), /manifests\\[0\\].*apiVersion not set/);
    const typo = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' }, date: {} };
    await assert.rejects(startCluster({ manifests: [typo] }), /Cannot apply ConfigMap "c" of manifests\\[0\\]: .*date/);
    const cancel = new AbortController();
    const starting = startCluster({ signal: cancel.signal });
    cancel.abort(new Error('enough'));
    await assert.rejects(starting, /enough/);
    // A folder that not even root can make.
    (await import('node:fs')).symlinkSync('missing/target', 'dangling');
    process.env.WHERRY_HOME = 'dangling';
    await assert.rejects(startCluster(), /set WHERRY_HOME to a folder that you can write to/);`,
  );
  expect(user.leftovers()).toEqual([]);
});

test.each([
  { when: 'while the cluster starts', isDue: () => runs('programs/store/').length > 0 },
  { when: 'under a fault', isDue: (user) => existsSync(join(user.cwd, 'ready')) },
])('nothing is left when the process group of the test is killed $when', async ({ isDue }) => {
  const user = newUser();
  const text = `const cluster = await startCluster({ hollowNodes: 1 });
    await cluster.fault('pause', 'apiserver');
    (await import('node:fs')).writeFileSync('ready', '');
    setInterval(() => {}, 1000);`;
  const child = spawn(usersNode, [user.write('script.mjs', prelude + text)], {
    cwd: user.cwd,
    env: { ...process.env, ...user.environment },
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  await eventually('the moment', () => expect(isDue(user)).toBe(true), { everyMs: 50 });
  expect(user.leftovers()).not.toEqual([]);
  process.kill(-Number(child.pid), 'SIGKILL');
  await once(child, 'exit');
  await eventually('the removal', () => expect(user.leftovers()).toEqual([]));
});

test('require() works, a forgotten cluster does not hold the process, and stop() outlives the supervisor', async () => {
  const user = newUser();
  const text = `const { startCluster } = require('wherry');
    Promise.all([startCluster(), startCluster()]).then(([cluster]) => {
      console.log(cluster.name);
      process.stdin.resume().on('end', () => cluster.stop());
    });`;
  const child = spawn(usersNode, [user.write('script.cjs', text)], {
    cwd: user.cwd,
    env: { ...process.env, ...user.environment },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const [name] = await once(child.stdout, 'data');
  const supervisors = runs(`supervise --name ${String(name).trim()}`);
  expect(supervisors).toHaveLength(1);
  process.kill(supervisors[0].pid, 'SIGKILL');
  child.stdin.end();
  expect(await once(child, 'exit')).toEqual([0, null]);
  await eventually('the removal', () => expect(user.leftovers()).toEqual([]));
});

test.each([
  { file: 'use.mts', options: { module: 'nodenext', target: 'es2022' } },
  { file: 'use.ts', options: { module: 'esnext', moduleResolution: 'bundler', target: 'es2022', lib: ['es2022'] } },
])('the types check in a project with module $options.module and no other types', async ({ file, options }) => {
  const user = newUser();
  user.write(
    'tsconfig.json',
    JSON.stringify({ compilerOptions: { ...options, strict: true, noEmit: true, types: [] } }),
  );
  user.write(
    file,
    `import { type Cluster, startCluster } from 'wherry';
    await using cluster: Cluster = await startCluster({ hollowNodes: 1, manifests: ['a.yaml', { kind: 'Pod' }] });
    await using fault = await cluster.fault('partition', ['apiserver', 'store'], { for: '5s' });
    export const path: string = cluster.kubeconfig;
    await startCluster({ hollowNodes: 'many' });`,
  );
  const { stdout } = await run(join(repository, 'node_modules/.bin/tsc'), ['-p', '.', '--pretty', 'false'], user);
  expect(stdout.match(/^\S.*/gm)).toEqual([expect.stringMatching(/^use\.m?ts\(5,\d+\): error /)]);
  expect(stdout).toContain("Type 'string' is not assignable to type 'number'");
});
