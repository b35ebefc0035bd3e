import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { clusterLayout, readRemains } from '@wherry/clusters/home';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { reset } from '../../joining/reset.ts';
import { requireConfig } from '../../state/stored-config.ts';
import { flagsFromRemains } from './lost-config.ts';

let [home, layout] = [];
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-lost-'));
  layout = clusterLayout(home, 'x');
});
afterEach(() => rmSync(home, { recursive: true }));

function create(...files) {
  for (const path of files.map((file) => join(layout.folder, file))) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '    server: https://127.0.0.1:7443\n');
  }
}
const flagsFor = (flags) => flagsFromRemains(layout, readRemains(layout), flags);

test('the numbers of members and nodes and the port come from the folder', () => {
  create('kubeconfig', 'pki/nodes/node-2/kubelet.crt', ...[1, 2, 3].map((n) => `data/store-${n}/member/0.wal`));
  expect(flagsFor({ profile: 'fast' })).toEqual({ stores: 3, nodes: 2, port: 7443, profile: 'fast' });
  expect(readRemains(layout).storeMembers).toBeUndefined();
  expect(() => flagsFor({ stores: 1 })).toThrow('a store with 3 members');
  expect(() => requireConfig(layout)).toThrow(/cluster\.json is missing\. The cluster's data is untouched/);
});

test('members without data are not started', () => {
  create('data/store-2/member/0.wal', 'data/store-5.before-recover-1/member/0.wal');
  expect(readRemains(layout)).toMatchObject({ stores: 5, storeMembers: ['store-2'] });
});

test("Wherry's store is not started on etcd's data", () => {
  create('data/store-1/member/snap/db');
  expect(() => flagsFor({})).toThrow('add --official etcd');
});

test("etcd is not started on the store's data, although it has left a database there", () => {
  create('data/store-1/member/snap/db', 'data/store-1/member/0.wal');
  expect(() => flagsFor({ official: 'etcd' })).toThrow("the data is not etcd's");
});

test.each(['data/store-1/member/0.wal', 'pki/ca.key', 'cluster.json.copy', 'container.json'])(
  'reset leaves a folder with %s alone',
  async (file) => {
    create(file);
    await expect(reset({ home }, 'x', true)).rejects.toThrow('holds a cluster of this machine');
    expect(existsSync(join(layout.folder, file))).toBe(true);
  },
);
