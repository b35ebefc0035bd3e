// However a run ends, it leaves a cluster as it found it, and removes one that it made.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../harness/cluster.ts';
import { repository } from '../harness/repository.ts';

const cluster = new Cluster({ name: 'lab-guest', nodes: 0, port: 17_597, flags: ['--hollow-nodes', '1'] });
beforeAll(() => cluster.up());
afterAll(() => cluster.down());

const intrusive = `
  - run: create secret generic lab-a --from-literal=a=b
  - run: cordon hollow-node-1
  - run: label node hollow-node-1 lab=a
  - apply:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: lab-guard }
        webhooks:
          - name: guard.lab.example
            clientConfig: { url: "https://127.0.0.1:1/" }
            rules: [{ apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [secrets] }]
            sideEffects: None
            admissionReviewVersions: [v1]`;
const onDaemons = `
  - run: up --kube-scheduler-arg kube-api-burst=101
  - run: store snapshot save {{folder}}/backup.db
  - run: daemon kill controller-manager
  - { fault: pause, target: scheduler, for: 10m }`;
const ticking = '\n  - wait: 1s'.repeat(100);

function experiment(steps) {
  const path = join(cluster.home, 'guest.yaml');
  writeFileSync(path, `title: A guest\nsteps:${steps}\n`);
  return path;
}

/** Resolves when the run has come to its first `wait`. */
async function begin(steps, ...flags) {
  const child = spawn('sh', [join(repository, 'wherry'), 'lab', 'run', experiment(steps + ticking), ...flags], {
    env: { ...process.env, WHERRY_HOME: cluster.home },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  // The watcher of a killed run has this pipe too, so the run is closed only when that has ended.
  child.stderr.on('data', (text) => process.stderr.write(text));
  const closed = once(child, 'close');
  await new Promise((resolve, reject) => {
    child.stdout.on('data', (text) => String(text).includes('wait 1s') && resolve(undefined));
    closed.then(() => reject(new Error('The run has ended early')));
  });
  return { child, closed };
}

async function state() {
  const kinds = 'secrets,validatingwebhookconfigurations,namespaces,nodes';
  const objects = await cluster.wherryOk([
    'get',
    kinds,
    '-o',
    'jsonpath={range .items[*]}{.metadata.name} {.metadata.labels} {.spec}{"\\n"}{end}',
  ]);
  const listed = await cluster.wherryOk(['daemon', 'list', '--name', cluster.name]);
  const daemons = [...listed.matchAll(/^(\S+) .*?\b(running|paused|gone)\b/gm)].map(([, name, is]) => `${name} ${is}`);
  const { extraFlags = {} } = JSON.parse(cluster.read('cluster.json'));
  return { objects, daemons, extraFlags, hasBackup: existsSync(cluster.path('backup.db')) };
}

const endings = {
  'Ctrl-C': (child) => child.kill('SIGINT'),
  'a closed terminal': (child) => child.kill('SIGHUP'),
  'a broken pipe': (child) => child.stdout.destroy(),
  SIGKILL: (child) => child.kill('SIGKILL'),
};

async function end({ child, closed }, ending) {
  endings[ending](child);
  await closed;
}

test.each([
  ['reaches beyond its own objects', intrusive, 'lab-guard'],
  [
    "takes a user's object for its own",
    '\n  - run: create serviceaccount default',
    'ServiceAccount default/default exists',
  ],
])('without consent, a run or a study that %s changes nothing', async (_, steps, said) => {
  const before = await state();
  for (const flags of [[], ['--seeds', '2']]) {
    const { code, stderr } = await cluster.wherry([
      'lab',
      'run',
      experiment(steps),
      '--cluster',
      cluster.name,
      ...flags,
    ]);
    expect([code, stderr]).toEqual([1, expect.stringMatching(new RegExp(`${said}.*--yes`, 's'))]);
  }
  expect(await state()).toEqual(before);
});

test('a run that fails leaves the cluster as it found it', async () => {
  const before = await state();
  const path = experiment(`${intrusive}\n  - run: get pod none`);
  const { code, stderr } = await cluster.wherry(['lab', 'run', path, '--kubeconfig', cluster.kubeconfig, '--yes']);
  expect(code, stderr).toBe(2);
  expect(await state()).toEqual(before);
});

test.each(['Ctrl-C', 'SIGKILL'])('after %s, objects, daemons, flags and files are as before', async (ending) => {
  const before = await state();
  const run = await begin(intrusive + onDaemons, '--cluster', cluster.name, '--yes');
  for (const flags of [
    ['--cluster', cluster.name],
    ['--kubeconfig', cluster.kubeconfig],
  ]) {
    const second = await cluster.wherry(['lab', 'run', experiment('\n  - wait: 1s'), ...flags]);
    expect(second.stderr).toContain('Another run of the lab is using');
  }
  await end(run, ending);
  expect(await state()).toEqual(before);
});

test('"down" lets a run put the cluster back first', async () => {
  const before = await state();
  const run = await begin(intrusive, '--cluster', cluster.name, '--yes');
  await cluster.wherryOk(['down', '--name', cluster.name]);
  await run.closed;
  await cluster.wherryOk(['up', '--name', cluster.name]);
  expect(await state()).toEqual(before);
});

test('what a run has left whose watcher was killed too is named, and only "lab tidy" takes it back', async () => {
  const before = await state();
  const { child, closed } = await begin(intrusive, '--cluster', cluster.name, '--yes');
  const children = execFileSync('ps', ['-ww', '-o', 'pid,args', '--ppid', String(child.pid)], { encoding: 'utf8' });
  process.kill(Number(/^ *(\d+) .* lab tidy /m.exec(children)[1]), 'SIGKILL');
  child.kill('SIGKILL');
  await closed;
  const left = await state();
  const tidy = `lab tidy --cluster ${cluster.name}`;
  const next = ['lab', 'run', experiment('\n  - wait: 1s'), '--cluster', cluster.name];
  for (const words of [['status', '--name', cluster.name], ['up', '--name', cluster.name], next]) {
    expect((await cluster.wherry(words)).stderr).toContain(tidy);
  }
  await cluster.wherryOk(['lab', 'list']);
  expect(await state()).toEqual(left);
  expect(left).not.toEqual(before);
  await cluster.wherryOk(tidy.split(' '));
  expect(await state()).toEqual(before);
});

test("the end of a run leaves alone what the cluster's user has done to a daemon", async () => {
  const run = await begin('\n  - run: daemon kill controller-manager', '--cluster', cluster.name, '--yes');
  await cluster.wherryOk(['daemon', 'kill', 'scheduler', '--name', cluster.name]);
  await end(run, 'Ctrl-C');
  const stopped = (await state()).daemons.filter((line) => !line.endsWith(' running'));
  await cluster.wherryOk(['daemon', 'start', 'scheduler', '--name', cluster.name]);
  expect(stopped).toEqual([expect.stringMatching(/^scheduler/)]);
});

test.each(['a closed terminal', 'a broken pipe', 'SIGKILL'])(
  'after %s, the cluster of the run is gone',
  async (ending) => {
    const before = readdirSync(cluster.home);
    const run = await begin('');
    expect(readdirSync(cluster.home)).toContain('lab-guest-2');
    await end(run, ending);
    expect(readdirSync(cluster.home)).toEqual(before);
  },
);
