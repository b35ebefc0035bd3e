import type { ApiObject } from '@wherry/api';
import { FaultBook, seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { withFieldFault } from './field-fault.ts';
import type { StoredKind } from './served-kind.ts';

it('corrupts one field of one object and nothing else', () => {
  const book = new FaultBook(new VirtualClock(), seededRandom(1));
  const pods = { resource: 'pods' } as StoredKind;
  const pod = { metadata: { name: 'b', namespace: 'a' }, spec: { containers: [{ image: 'x' }, { image: 'y' }] } };
  const write = () => withFieldFault(pods, pod as ApiObject, book);
  expect(write()).toBe(pod);
  const damage = (path: string) =>
    book.add({ kind: 'field', object: 'pods/a/b', path: path.split('.'), value: 'z' }, 'a test', 1000);
  const id = damage('spec.containers.1.image');
  expect(write()).toEqual({ ...pod, spec: { containers: [{ image: 'x' }, { image: 'z' }] } });
  expect(write().metadata).toBe(pod.metadata);
  expect(withFieldFault({ resource: 'services' } as StoredKind, pod as ApiObject, book)).toBe(pod);
  book.clear(id);
  damage('spec.containers.5.image');
  expect(write()).toEqual(pod);
});
