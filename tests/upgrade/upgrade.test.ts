import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stateOf } from '../../packages/clusters/src/host/process-identity.ts';
import { FORMAT_VERSION_MAX } from '../../packages/clusters/src/state/format-version.ts';
import { LATEST_RELEASE } from '../../scripts/release/latest.ts';
import { eventually } from '../harness/eventually.ts';
import {
  checkKilledCluster,
  expectLinkPlayed,
  expectReleasedObjects,
  expectReleasedObjectsAfterUp,
  open,
  records,
  released,
  startServers,
  wherry,
} from './checks.ts';
import { backup, cluster, remove, startAsReleased, up } from './release.ts';
import { getJson } from './stored-objects.ts';

const commit = '2d6f076';

afterAll(remove);

describe(`the folder of a cluster that ${commit} runs`, () => {
  let processes = [];
  beforeAll(async () => {
    await open(commit);
    processes = await startServers();
  });

  it('has every object as it was, from a snapshot and the WAL after it', async () => {
    await expectReleasedObjects();
    expect(released['configmaps/shop/settings'].data.mode).toBe('only-in-the-wal');
  });

  it('needs "down" before "up", which keeps objects, flags and authorities', async () => {
    const authority = cluster.read('pki/ca.crt');
    const config = JSON.parse(cluster.read('cluster.json'));
    expect(config).not.toHaveProperty('formatVersion');

    await expect(wherry(...up)).rejects.toThrow('older than the previous release: run "wherry down" first');
    expect(JSON.parse(cluster.read('cluster.json'))).toEqual(config);
    expect(processes.map(stateOf)).toEqual(['running', 'running']);

    await wherry('down');
    expect(processes.map(stateOf)).toEqual(['gone', 'gone']);
    await wherry(...up);

    expect(cluster.read('pki/ca.crt')).toBe(authority);
    const { ingress: _, ...ports } = config.ports;
    expect(JSON.parse(cluster.read('cluster.json'))).toMatchObject({
      ...config,
      ports,
      formatVersion: FORMAT_VERSION_MAX,
    });
    await expectReleasedObjectsAfterUp();
  });

  it("accepts the release's service account token, with its rights", async () => {
    const token = Buffer.from(released['secrets/shop/reader-token'].data.token, 'base64').toString();
    const get = (name) => wherry('get', '-n', 'shop', name, '-o', 'name', '--token', token);
    expect(await get('configmap/settings')).toBe('configmap/settings\n');
    await expect(get('secret/password')).rejects.toThrow('"system:serviceaccount:shop:reader" cannot get');
  });

  it.each([
    ['/apis/example.com/v1', 'widgets', { kind: 'Widget', spec: { size: 101 } }, 'large', 'self.size <= 100'],
    ['/apis/example.com/v1', 'widgets', { kind: 'Widget', spec: {} }, 'forbidden', "Policy 'no-forbidden'"],
    [
      '/api/v1',
      'services',
      { kind: 'Service', spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] } },
      'second',
      'port is already allocated',
    ],
  ])('still refuses in %s/%s what the stored objects forbid (%#)', async (version, resource, object, name, refusal) => {
    const body = JSON.stringify({ apiVersion: version.replace(/^\/apis?\//, ''), metadata: { name }, ...object });
    const request = { method: 'POST', path: `${version}/namespaces/shop/${resource}`, body };
    await cluster.withClient((client) =>
      expect(client.raw({ ...request, headers: { 'content-type': 'application/json' } })).rejects.toThrow(refusal),
    );
  });

  it("goes on with the release's ReplicaSet", async () => {
    await wherry('scale', '-n', 'shop', 'deployment/web', '--replicas', '4');
    await wherry('rollout', 'status', '-n', 'shop', 'deployment/web');
    const { items } = await cluster.withClient((client) =>
      getJson(client, '/apis/apps/v1/namespaces/shop/replicasets'),
    );
    const before = Object.keys(released).filter((key) => key.startsWith('replicasets.apps/shop/'));
    expect(items.map(({ metadata }) => `replicasets.apps/shop/${metadata.name}`)).toEqual(before);
    expect(items.map(({ status }) => status.readyReplicas ?? 0).sort()).toEqual([0, 4]);
  });
});

// The first release of each format. other-releases.test.ts has the rest.
describe.each([
  { fixture: commit, formatVersion: undefined, isEncrypted: false },
  { fixture: '52e32b72', formatVersion: 1, isEncrypted: false },
  { fixture: '52e32b72-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: 'cc358777', formatVersion: 3, isEncrypted: false },
  { fixture: '045c57b23', formatVersion: 4, isEncrypted: true },
])('what $fixture left when it was killed', checkKilledCluster);

it('a cluster that the latest release runs is taken over by "up", which restarts every daemon', async () => {
  await open(LATEST_RELEASE);
  const processes = await startServers();
  for (const name of [...records.keys()].filter((name) => !/^(store|apiserver)-/.test(name))) {
    processes.push(await startAsReleased(records.get(name)));
  }
  // Every daemon works with the release's flags.
  await eventually('the daemons', async () => {
    const daemons = await cluster.daemons();
    expect(daemons.filter(({ healthy }) => !healthy)).toEqual([]);
  });
  const { daemons } = JSON.parse(await wherry('status', '-o', 'json'));
  expect(daemons.map(({ pid }) => pid).sort()).toEqual(processes.map(({ pid }) => pid).sort());
  const authority = cluster.read('pki/ca.crt');

  await wherry(...up);

  expect(processes.map(stateOf)).toEqual([...records.keys()].map(() => 'gone'));
  expect(cluster.read('pki/ca.crt')).toBe(authority);
  await expectReleasedObjectsAfterUp();
});

describe('the store of 2e5bc7a8', () => {
  const guard = () => cluster.path('data', 'store-1', 'member', '.touch');
  beforeAll(async () => {
    await open('2e5bc7a8');
    expect(existsSync(guard())).toBe(false);
    await startServers();
  });

  it('is guarded against etcd after its next start', () => {
    expect(existsSync(guard())).toBe(true);
  });

  it("keeps the node port of its Service, and records it in upstream's byte order", async () => {
    const namespace = 'shop';
    const service = (nodePort) => ({
      metadata: { name: 'second' },
      spec: { type: 'NodePort', ports: [{ port: 80, nodePort }] },
    });
    const later = join(backup, '..', 'later.db');
    // 30080 is bit 80.
    const data = Buffer.from((2n ** 80n).toString(16).padStart(22, '0'), 'hex').toString('base64');
    await cluster.withClient(async (client) => {
      const create = (nodePort) => client.create(resources.services, service(nodePort), { namespace });
      await expect(create(30_080)).rejects.toThrow('port is already allocated');
      // In the other byte order, the release's record has this port.
      await create(32_680);
      await client.delete(resources.services, 'second', { namespace });
      await wherry('store', 'snapshot', 'save', later);
      expect(readFileSync(later).includes(`"range":"30000-32767","data":"${data}"`)).toBe(true);
      await expect(create(30_080)).rejects.toThrow('port is already allocated');
    });
  });
});

it.each(['a9a5644c', 'cc358777', '045c57b23'])(
  'a playground link of %s is played with its commands and files',
  expectLinkPlayed,
);

it.each([
  ['cc358777', 'mitigated'],
  ['045c57b23', 'upstream'],
])('a playground link of %s to a file that names no mode is still %s', async (release, mode) => {
  const fragment = readFileSync(join(import.meta.dirname, `release/${release}.link`), 'utf8').trim();
  expect(await wherry('playground', '--replay', `#${fragment}`)).toContain(`Failures: ${mode}`);
});
