import type { ApiObject } from '@wherry/api';
import { FaultRegistry, seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { withFieldFault } from './field-fault.ts';
import type { StoredKind } from './served-kind.ts';

it('corrupts one field of one object and nothing else', () => {
  const faults = new FaultRegistry(new VirtualClock(), seededRandom(1));
  const pods = { resource: 'pods' } as StoredKind;
  const pod = { metadata: { name: 'b', namespace: 'a' }, spec: { containers: [{ image: 'x' }, { image: 'y' }] } };
  const write = () => withFieldFault(pods, pod as ApiObject, faults);
  expect(write()).toBe(pod);
  const damage = (path: string) =>
    faults.add({ kind: 'field', object: 'pods/a/b', path: path.split('.'), value: 'z' }, 'a test', 1000);
  const id = damage('spec.containers.1.image');
  expect(write()).toEqual({ ...pod, spec: { containers: [{ image: 'x' }, { image: 'z' }] } });
  expect(write().metadata).toBe(pod.metadata);
  expect(withFieldFault({ resource: 'services' } as StoredKind, pod as ApiObject, faults)).toBe(pod);
  faults.clear(id);
  damage('spec.containers.5.image');
  expect(write()).toEqual(pod);
  damage('spec.nodeName');
  expect(write().spec.nodeName).toBe('z');
  expect(faults.list().map(({ hits }) => hits)).toEqual([0, 1]);
});

it('affects the writes and watches of the server with the injected faults', async () => {
  const faults = new FaultRegistry(new VirtualClock(), seededRandom(1));
  await using api = await startTestServer({ faults });
  const path = '/api/v1/namespaces/default/configmaps';
  faults.add({ kind: 'field', object: 'configmaps/default/a', path: ['data', 'k'], value: 'z' }, 'a test', 1000);
  const created = await api.request('POST', path, { body: { metadata: { name: 'a' }, data: { k: 'v' } } });
  expect(created.json).toMatchObject({ data: { k: 'z' } });
  const watch = await api.watch(`${path}?watch=1`);
  expect((await watch.next())?.type).toBe('ADDED');
  faults.add({ kind: 'watch', effect: 'drop' }, 'a test', 1000);
  expect(await watch.next()).toBeUndefined();
});
