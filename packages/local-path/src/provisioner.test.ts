import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ApiObject, notFound, PROVISIONED_BY } from '@wherry/api';
import type { Change, Informer } from '@wherry/client';
import { Scope, silentLogger, systemClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { diskDirectories } from './disk-directories.ts';
import { FINALIZER, newVolume } from './plan/provisioning.ts';
import { Provisioner } from './provisioner.ts';

/** A fake informer that holds the objects that the test puts in. */
function informerOf<T extends ApiObject>() {
  const objects = new Map<string, T>();
  const handlers: ((change: Change<T>) => void)[] = [];
  const informer = {
    get: (key: string) => objects.get(key),
    list: () => [...objects.values()],
    synced: () => Promise.resolve(),
    onChange: (handler: (change: Change<T>) => void) => void handlers.push(handler),
  };
  const put = (key: string, object: T) => {
    objects.set(key, object);
    for (const handler of handlers) {
      handler({ kind: 'added', key, object, previous: undefined });
    }
  };
  return { informer: informer as unknown as Informer<T>, put };
}

const provisioner = 'wherry.io/local-path';
const standard = { metadata: { name: 'standard' }, provisioner, volumeBindingMode: 'WaitForFirstConsumer' };
const annotations = {
  'volume.kubernetes.io/storage-provisioner': provisioner,
  'volume.kubernetes.io/selected-node': 'n1',
};
const claim = {
  metadata: { namespace: 'ns', name: 'c', uid: 'u', resourceVersion: '1', annotations },
  spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'standard' },
};

/** @returns with `written`, the body of the first write */
async function start(get: () => Promise<object>) {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-local-path-'));
  const scope = new Scope('test', silentLogger);
  onTestFinished(async () => {
    await scope.close();
    await rm(folder, { recursive: true });
  });
  const claims = informerOf();
  const volumes = informerOf();
  const classes = informerOf();
  const { promise: written, resolve } = Promise.withResolvers();
  const client = {
    get,
    create: async (_, volume) => resolve(volume),
    patch: async (_, __, patch) => resolve(patch),
    delete: async () => resolve('deleted'),
  };
  new Provisioner({
    client,
    claims: claims.informer,
    volumes: volumes.informer,
    classes: classes.informer,
    events: { event: () => undefined },
    clock: systemClock,
    logger: silentLogger,
    scope,
    name: provisioner,
    folder,
    directories: diskDirectories,
    nodes: [],
  }).start();
  return { folder, claims, volumes, classes, written };
}

it('Provisioner provisions a claim that it observed before its StorageClass', async () => {
  const { folder, claims, classes, written } = await start(async () => ({ metadata: { name: 'n1' } }));
  claims.put('ns/c', claim);
  await systemClock.sleep(50);
  classes.put('standard', standard);
  expect((await written).metadata.name).toBe('pvc-u');
  expect(await readdir(folder)).toEqual(['pvc-u_ns_c']);
});

it('Provisioner returns a claim to the scheduler when its node is gone', async () => {
  const { claims, classes, written } = await start(() =>
    Promise.reject(notFound({ group: '', resource: 'nodes' }, 'n1')),
  );
  classes.put('standard', standard);
  claims.put('ns/c', claim);
  expect(await written).toEqual({
    metadata: { resourceVersion: '1', annotations: { 'volume.kubernetes.io/selected-node': null } },
  });
});

it('Provisioner keeps the data of a volume whose policy is Retain, though its cache says Delete', async () => {
  const released = (reclaimPolicy: string) => ({
    ...newVolume(claim, { ...standard, reclaimPolicy }, { metadata: { name: 'n1' } }, path, provisioner),
    metadata: { annotations: { [PROVISIONED_BY]: provisioner }, finalizers: [FINALIZER] },
    status: { phase: 'Released' },
  });
  const { folder, volumes, written } = await start(async () => released('Retain'));
  const path = join(folder, 'pvc-u');
  await mkdir(path);
  volumes.put('pvc-u', released('Delete'));
  expect(await written).toEqual({ metadata: { finalizers: [] } });
  expect(await readdir(folder)).toEqual(['pvc-u']);
});
