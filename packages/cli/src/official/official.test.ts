import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { chosenComponents, officialComponents } from '../state/official.ts';
import { findOfficialPrograms } from './find-programs.ts';
import { checkOfficialFlags } from './refusals.ts';

const root = mkdtempSync(join(tmpdir(), 'wherry-official-'));
afterAll(() => rmSync(root, { recursive: true }));

/** A folder with one shell script. */
function folderWith(program, script) {
  const folder = mkdtempSync(join(root, 'bin'));
  writeFileSync(join(folder, program), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return folder;
}
const etcd = (version) => folderWith('etcd', `echo etcd Version: ${version}`);

function find(flags, PATH, { recorded, answer, cache = join(root, 'empty'), said = [] } = {}) {
  const terminal = { canAsk: answer !== undefined, ask: async () => answer };
  const context = { environment: { PATH, XDG_CACHE_HOME: cache }, signal: new AbortController().signal, terminal };
  return findOfficialPrograms(context, flags, recorded, { say: (text) => said.push(text) });
}

test('a named folder comes before the recorded program, and that before PATH', async () => {
  const onPath = etcd('3.6.1');
  const named = etcd('3.10.0');
  const recorded = await find({ official: 'etcd', officialDir: named }, onPath);
  expect(recorded).toEqual({ etcd: { path: join(named, 'etcd'), version: '3.10.0' } });
  expect(await find({}, onPath, { recorded })).toEqual(recorded);
  expect(await find({ official: 'none' }, onPath, { recorded })).toBeUndefined();
  rmSync(named, { recursive: true });
  expect((await find({}, onPath, { recorded })).etcd.version).toBe('3.6.1');
});

test.each([
  ['etcd', '3.4.23', '3.5.24'],
  ['apiserver', '1.36.4', '1.37.3'],
  ['scheduler', '1.35.8', '1.36.4'],
  ['controller-manager', '1.38.0', '1.37.0-rc.1'],
  ['kubelet', '1.33.1', '1.34.3'],
])(
  '%s %s is beyond the skew: on PATH it is passed over for %s, and in a named folder it is told',
  async (name, ...versions) => {
    const words = name === 'etcd' ? 'etcd Version: ' : 'Kubernetes v';
    const [beyond, within] = versions.map((each) =>
      folderWith(officialComponents[name].program, `echo ${words}${each}`),
    );
    const said = [];
    expect((await find({ official: name }, `${beyond}:${within}`, { said }))[name].version).toBe(versions[1]);
    expect((await find({ official: name, officialDir: beyond }, within, { said }))[name].version).toBe(versions[0]);
    expect(said).toEqual([expect.stringContaining('is not used'), expect.stringContaining('It is used all the same')]);
  },
);

test('micromamba installs from conda-forge alone, once, and only after a yes', async () => {
  const cache = join(root, 'cache');
  mkdirSync(cache);
  const expected = '[ "$6 $7 $8 $9" = "--override-channels -c conda-forge etcd=3.7" ]';
  const copy = `"${process.execPath}" -e "fs.cpSync(process.argv[1], process.argv[2], { recursive: true })"`;
  const path = folderWith('micromamba', `${expected} && ${copy} "${etcd('3.7.5')}" "$5/bin"`);
  await expect(find({ official: 'etcd' }, path, { cache, answer: 'n' })).rejects.toThrow('Did not install etcd');
  await expect(find({ official: 'etcd' }, path, { cache })).rejects.toThrow('no terminal to ask on');
  expect((await find({ official: 'etcd' }, path, { cache, answer: 'y' })).etcd.version).toBe('3.7.5');
  expect(readdirSync(join(cache, 'wherry/official'))).toEqual(['etcd-3.7']);
  expect(await find({ official: 'etcd' }, '', { cache })).toHaveProperty('etcd');
});

test.each([
  [{ official: 'proxy' }, '', '--official has no "proxy"'],
  [{ official: 'scheduler' }, '', 'Cannot find kube-scheduler: install micromamba'],
  [{ official: 'etcd', officialDir: join(root, 'absent') }, '', 'there is no such folder'],
  [{ official: 'etcd', officialDir: etcd('3.3.9') }, '', '3.4 or newer'],
  [{ official: 'etcd' }, folderWith('etcd', 'echo hello'), 'is not etcd'],
  [{ official: 'etcd' }, folderWith('micromamba', 'exit 1'), 'Cannot install etcd'],
])('%j is refused, case %#', (flags, path, message) =>
  expect(find(flags, path, { answer: 'y' })).rejects.toThrow(message),
);

test.each([
  [{ official: 'all', bug: ['forget-vote'] }, undefined, 'which --official replaces with etcd'],
  [{ official: 'apiserver' }, { bugs: ['ignore-resource-version'] }, 'replaces with kube-apiserver'],
  [{ official: 'etcd', etcdServers: 'https://a:1' }, undefined, 'leave etcd out'],
  [{ official: 'all' }, {}, "from Wherry's store to etcd"],
  [{ official: 'scheduler' }, { official: { etcd: {} } }, "from etcd to Wherry's store"],
])('%j cannot work on %j', (flags, recorded, message) => {
  expect(() => checkOfficialFlags(flags, recorded)).toThrow(message);
});

test('"all" leaves the kubelet out, which needs containerd and a new cluster', () => {
  expect(chosenComponents('all')).not.toContain('kubelet');
  expect(chosenComponents('all,kubelet')).toContain('kubelet');
  expect(() => checkOfficialFlags({ official: 'kubelet' }, undefined)).toThrow('add --runtime containerd');
  checkOfficialFlags({ official: 'kubelet', runtime: 'containerd' }, undefined);
  const recorded = { name: 'a', nodes: 1, runtime: 'containerd' };
  expect(() => checkOfficialFlags({ official: 'kubelet' }, recorded)).toThrow('Cannot swap the kubelets');
});
