import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ApiObject, PersistentVolume, PersistentVolumeClaim, StorageClass } from '@wherry/api';
import type { ApiClient, Change, EventRecorder, Informer } from '@wherry/client';
import { Scope, silentLogger, systemClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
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
    for (const handler of handlers) handler({ kind: 'added', key, object, previous: undefined });
  };
  return { informer: informer as unknown as Informer<T>, put };
}

it('Provisioner provisions a claim that it observed before its StorageClass', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-local-path-'));
  const [claims, classes] = [informerOf<PersistentVolumeClaim>(), informerOf<StorageClass>()];
  const made = Promise.withResolvers<PersistentVolume>();
  const client = {
    get: async () => ({ metadata: { name: 'n1' } }),
    create: async (_resource: unknown, volume: PersistentVolume) => made.resolve(volume),
  };
  const scope = new Scope('test', silentLogger);
  const provisioner = 'wherry.io/local-path';
  new Provisioner({
    client: client as unknown as ApiClient,
    claims: claims.informer,
    volumes: informerOf<PersistentVolume>().informer,
    classes: classes.informer,
    events: { event: () => undefined } as unknown as EventRecorder,
    clock: systemClock,
    logger: silentLogger,
    scope,
    name: provisioner,
    folder,
    nodes: [],
  }).start();
  const annotations = {
    'volume.kubernetes.io/storage-provisioner': provisioner,
    'volume.kubernetes.io/selected-node': 'n1',
  };
  claims.put('ns/c', {
    metadata: { namespace: 'ns', name: 'c', uid: 'u', annotations },
    spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'standard' },
  });
  await systemClock.sleep(50);
  classes.put('standard', { metadata: { name: 'standard' }, provisioner, volumeBindingMode: 'WaitForFirstConsumer' });
  expect((await made.promise).metadata?.name).toBe('pvc-u');
  expect(await readdir(folder)).toEqual(['pvc-u_ns_c']);
  await scope.close();
  await rm(folder, { recursive: true });
});
