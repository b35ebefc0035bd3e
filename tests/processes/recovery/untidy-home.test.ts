// A cluster whose home has the odd characters that people's paths have, and stray files in each folder. The tests run in order.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { renew } from '@wherry/pki';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';

const parent = testFolder('untidy');
const home = join(parent, `O'Neil, "Zoë" $HOME #1 100%: (a&b) [c]*`);
const flags = ['--bind-address=127.0.0.1', '--runtime', 'hollow', '--secrets-encryption', '--enable-fault-injection'];
// As upstream's, the kubelet logs an error for a folder among its static pods.
const expectedErrors = ['Provided manifest path is a directory, not recursing into manifest path'];
const cluster = new Cluster({ name: 'untidy', nodes: 1, port: 17_848, flags, home, expectedErrors });
const withoutVariables = { environment: { KUBECONFIG: undefined, WHERRY_CLUSTER: undefined } };
const named = (line) => cluster.wherry([...line.split(' '), '--name=untidy'], withoutVariables);
const listed = async () => JSON.parse(await cluster.wherryOk(['clusters', '-o', 'json'])).clusters;
let summary = '';

/** What the Finder leaves, also on a disk without extended attributes, and a folder that was made by mistake. */
function addStrayFiles(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory() && entry.name !== 'untitled folder') {
      addStrayFiles(join(folder, entry.name));
    } else if (entry.isFile() && !entry.name.startsWith('.')) {
      writeFileSync(join(folder, `._${entry.name}`), '\0\x05\x16\x07');
    }
  }
  writeFileSync(join(folder, '.DS_Store'), '\0\0\0\x01Bud1');
  mkdirSync(join(folder, 'untitled folder'), { recursive: true });
}

beforeAll(async () => {
  summary = await cluster.up();
});
afterAll(async () => {
  await cluster.down();
  rmSync(parent, { recursive: true, force: true });
});

test('the lines for a shell work', async () => {
  const [line] = /kubectl --kubeconfig .*/.exec(summary);
  expect(await succeed('sh', ['-c', `kubectl() { printf %s "$2"; }\n${line}`])).toBe(cluster.kubeconfig);
  const { stdout } = await named('store env');
  await succeed('sh', ['-c', `${stdout}\ntest -f "$ETCDCTL_KEY"`]);
  expect(await cluster.wherryOk(['get', 'nodes'])).toContain('node-1');
});

test('every command passes over stray files', async () => {
  mkdirSync(cluster.path('faults'), { recursive: true });
  mkdirSync(join(home, 'empty'), { recursive: true });
  addStrayFiles(home);
  const lines = `status | daemon list | daemon logs apiserver-1 | pki expiration | pki renew | secrets-encrypt rotate-keys
    fault add pause scheduler --for 1m | fault list | fault clear --all | store status | down | up | status`;
  for (const line of lines.split(/\s*[|\n]\s*/)) {
    const { code, stderr } = await named(line);
    expect({ line, code, stderr }).toEqual({ line, code: 0, stderr: expect.not.stringContaining('Warning') });
  }
  const server = 'https://127.0.0.1:17848';
  expect(await listed()).toEqual([
    { name: 'untidy', kind: 'host', folder: cluster.path(), state: 'running', nodes: 1, server },
  ]);
});

test('no command writes a kubeconfig whose lock another program holds', async () => {
  const before = cluster.read('kubeconfig');
  writeFileSync(cluster.path('kubeconfig.lock'), '');
  const results = await Promise.all([
    cluster.wherry(['config', 'set-context', '--current', '--namespace=other']),
    cluster.wherry([
      'pki',
      'kubeconfig',
      'admin',
      '--name=untidy',
      '--server=https://a',
      `--file=${cluster.kubeconfig}`,
    ]),
  ]);
  rmSync(cluster.path('kubeconfig.lock'));
  for (const result of results) {
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('kubeconfig.lock: file exists') });
  }
  expect(cluster.read('kubeconfig')).toBe(before);
});

test('status and doctor name an expired certificate and the command that repairs it', async () => {
  await renew(cluster.path('pki'), 'apiserver', 60_000, Date.now() - 3_600_000);
  const wanted = /certificate apiserver expired at .*"wherry up --name untidy" renews it/;
  expect(await named('status')).toMatchObject({ code: 2, stdout: expect.stringMatching(wanted) });
  expect(await named('doctor')).toMatchObject({ code: 2, stdout: expect.stringMatching(wanted) });
  await cluster.wherryOk(['up']);
  expect((await named('status')).code).toBe(0);
});

test('the hints for a cluster that is down name it', async () => {
  expect((await named('down')).stderr).toContain('"wherry up --name untidy"');
  expect((await named('status')).stdout).toContain('"wherry up --name untidy"');
  expect((await cluster.wherry(['get', 'pods'])).stderr).toContain('"wherry status --name untidy"');
  expect((await named('get pods')).stderr).toContain('WHERRY_CLUSTER=untidy');
  expect(await listed()).toMatchObject([{ state: 'down' }]);
});
