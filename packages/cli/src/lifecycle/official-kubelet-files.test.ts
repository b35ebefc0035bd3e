import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { expect, onTestFinished, test } from 'vitest';
import { checkOfficialMounts, usersKubeletPaths } from './official-kubelet-files.ts';

function layoutWith(folders: readonly string[]) {
  const home = mkdtempSync(join(tmpdir(), 'wherry-official-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const layout = clusterLayout(home, 'a');
  for (const folder of folders) {
    mkdirSync(join(layout.folder, folder), { recursive: true });
  }
  return layout;
}

const configWith = (path?: string) => ({
  name: 'a',
  nodes: 1,
  official: { kubelet: {} },
  ...(path !== undefined && { mounts: [{ folder: path, path }] }),
});

const earlier = ['data/node-1/log'];
const own = [...earlier, 'data/node-1/host-paths'];
const running = 'containerd/node-1/state';

function check(
  folders: readonly string[],
  before: string | undefined,
  after: string | undefined,
  changes: readonly string[],
) {
  checkOfficialMounts(layoutWith(folders), configWith(after), configWith(before), changes);
}

test.each([
  [
    'nodes without files of their own ask',
    earlier,
    undefined,
    undefined,
    [],
    '"wherry up --mount / --name a" keeps that',
  ],
  ['they ask also if a folder is added', earlier, undefined, '/src', ['/src'], '"--mount /-" gives each node'],
  ['they get none while they run', [...earlier, running], undefined, undefined, ['/-'], 'run "wherry down --name a"'],
  ['running nodes get no folder', [...own, running], undefined, '/src', ['/src'], 'run "wherry down --name a"'],
  ["the kubelet's folder stays its own", own, undefined, '/var/lib/kubelet/x', [], 'keeps its own files there'],
])('under the official kubelet, %s', (_, folders, before, after, changes, message) => {
  expect(() => check(folders, before, after, changes)).toThrow(message);
});

test.each([
  ['keep all files while they run', [...earlier, running], undefined, '/', ['/']],
  ['are asked only once', [...earlier, running], '/', '/', []],
  ['get files of their own when they are down', earlier, undefined, undefined, ['/-']],
  ['keep their folders', [...own, running], '/src', '/src', []],
  ['get a folder when they are down', own, undefined, '/src', ['/src']],
])('under the official kubelet, nodes %s', (_, folders, before, after, changes) => {
  expect(() => check(folders, before, after, changes)).not.toThrow();
});

test('the kubelet gets the files that its flags and configuration name', async () => {
  const { folder } = layoutWith(['.']);
  const file = join(folder, 'kubelet.yaml');
  writeFileSync(file, 'staticPodPath: pods\ncgroupRoot: /own\nauthentication: { x509: { clientCAFile: /ca.crt } }\n');
  const kubelet = { config: file, 'resolv-conf': '/resolv.conf', 'max-pods': '5' };
  const expected = [file, '/resolv.conf', join(folder, 'pods'), '/ca.crt'];
  expect(await usersKubeletPaths({ extraFlags: { kubelet } })).toEqual(expected);
});
