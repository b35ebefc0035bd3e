import { type ApiObject, type OwnerReference, type Resource, resources } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { OwnerGraph } from './graph.ts';
import { type OwnerState, planCollection } from './plan.ts';

const refOf = (uid: string, more: Partial<OwnerReference> = {}): OwnerReference => ({
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  name: uid,
  uid,
  blockOwnerDeletion: true,
  ...more,
});
interface Shape {
  readonly owners?: readonly OwnerReference[];
  readonly deleting?: boolean;
  readonly finalizers?: readonly string[];
}
const objectOf = (uid: string, { owners, deleting, finalizers }: Shape = {}): ApiObject => ({
  metadata: {
    uid,
    name: uid,
    namespace: 'ns',
    resourceVersion: '1',
    ...(owners && { ownerReferences: owners }),
    ...(deleting && { deletionTimestamp: 'x' }),
    ...(finalizers && { finalizers }),
  },
});
const sets: Resource = resources.replicasets;
const pods: Resource = resources.pods;

describe('OwnerGraph', () => {
  it('queues an owner that it has not observed', () => {
    const graph = new OwnerGraph();
    expect([...graph.upsert(pods, objectOf('p', { owners: [refOf('rs')] })).toDelete]).toEqual(['rs']);
    expect(graph.get('rs')?.observed).toBe(false);
    expect([...graph.upsert(sets, objectOf('rs')).toDelete]).toEqual([]);
    expect([...(graph.get('rs')?.dependents ?? [])].map(({ uid }) => uid)).toEqual(['p']);
  });
  it('queues dependents when their owner is deleted', () => {
    const graph = new OwnerGraph();
    graph.upsert(sets, objectOf('rs'));
    graph.upsert(pods, objectOf('p', { owners: [refOf('rs')] }));
    expect([...graph.remove('rs').toDelete]).toEqual(['p']);
  });
  it('starts foreground and orphan deletion once', () => {
    const graph = new OwnerGraph();
    graph.upsert(sets, objectOf('rs'));
    graph.upsert(pods, objectOf('p', { owners: [refOf('rs')] }));
    const foreground = objectOf('rs', { deleting: true, finalizers: ['foregroundDeletion'] });
    expect([...graph.upsert(sets, foreground).toDelete]).toEqual(['rs', 'p']);
    expect([...graph.upsert(sets, foreground).toDelete]).toEqual([]);
    expect([...graph.upsert(sets, objectOf('o', { deleting: true, finalizers: ['orphan'] })).toOrphan]).toEqual(['o']);
  });
  it('queues a waiting owner when a dependent is deleted, drops its reference or unblocks it', () => {
    const graph = new OwnerGraph();
    graph.upsert(sets, objectOf('rs', { deleting: true, finalizers: ['foregroundDeletion'] }));
    for (const uid of ['a', 'b', 'c']) {
      graph.upsert(pods, objectOf(uid, { owners: [refOf('rs')] }));
    }
    expect([...graph.remove('a').toDelete]).toEqual(['rs']);
    expect([...graph.upsert(pods, objectOf('b')).toDelete]).toEqual(['rs']);
    const unblocked = objectOf('c', { owners: [refOf('rs', { blockOwnerDeletion: false })] });
    expect([...graph.upsert(pods, unblocked).toDelete]).toEqual(['rs']);
  });
  it('queues a dependent with an invalid owner reference', () => {
    const graph = new OwnerGraph();
    graph.upsert(pods, objectOf('p', { owners: [refOf('rs', { name: 'other' })] }));
    expect([...graph.upsert(sets, objectOf('rs')).toDelete]).toEqual(['p']);
  });
  it.each([
    ['an unknown kind', { kind: 'Unknown' }, 'ns', ['rs', 'p']],
    ['another version', { apiVersion: 'apps/v1beta1' }, 'ns', ['rs', 'p']],
    ['another name', { name: 'other' }, 'ns', ['rs', 'p']],
    ['another namespace', {}, 'other', ['rs', 'p']],
    ['no namespace', {}, '', ['rs', 'p']],
    ['the same identity', {}, 'ns', ['rs']],
  ])('a dependent of an unobserved owner that was first referred to with %s', (_, reference, namespace, queued) => {
    const graph = new OwnerGraph();
    const { metadata } = objectOf('first', { owners: [refOf('rs', reference)] });
    graph.upsert(pods, { metadata: { ...metadata, namespace } });
    expect([...graph.upsert(pods, objectOf('p', { owners: [refOf('rs')] })).toDelete]).toEqual(queued);
  });
  it('drops virtual nodes without dependents', () => {
    const graph = new OwnerGraph();
    graph.upsert(pods, objectOf('p', { owners: [refOf('rs')] }));
    graph.remove('p');
    expect(graph.size).toBe(0);
  });
});

describe('planCollection', () => {
  const nodeOf = (shape: Shape, dependents: readonly Shape[] = []) => {
    const graph = new OwnerGraph();
    graph.upsert(pods, objectOf('n', shape));
    for (const [at, dependent] of dependents.entries()) {
      graph.upsert(pods, objectOf(`d${at}`, { owners: [refOf('n')], ...dependent }));
    }
    const node = graph.get('n');
    if (node === undefined) {
      throw new Error('no node');
    }
    return node;
  };
  const two = [refOf('o1'), refOf('o2')];
  const cases: readonly (readonly [string, Shape, readonly Shape[], Record<string, OwnerState>, object])[] = [
    ['no owners', {}, [], {}, { kind: 'keep' }],
    ['all owners there', { owners: two }, [], { o1: 'solid', o2: 'solid' }, { kind: 'keep' }],
    ['one of two gone', { owners: two }, [], { o1: 'absent', o2: 'solid' }, { kind: 'drop-owners', uids: ['o1'] }],
    ['one of two waiting', { owners: two }, [], { o1: 'waiting', o2: 'solid' }, { kind: 'drop-owners', uids: ['o1'] }],
    ['all gone', { owners: two }, [], { o1: 'absent', o2: 'absent' }, { kind: 'delete', policy: 'Background' }],
    [
      'gone, wants to orphan',
      { owners: two, finalizers: ['orphan'] },
      [],
      { o1: 'absent', o2: 'absent' },
      { kind: 'delete', policy: 'Orphan' },
    ],
    ['owner waits, leaf', { owners: [refOf('o1')] }, [], { o1: 'waiting' }, { kind: 'delete', policy: 'Background' }],
    [
      'owner waits, has dependents',
      { owners: [refOf('o1')] },
      [{}],
      { o1: 'waiting' },
      { kind: 'delete', policy: 'Foreground', unblock: false },
    ],
    [
      'circle',
      { owners: [refOf('o1')] },
      [{ deleting: true, finalizers: ['foregroundDeletion'] }],
      { o1: 'waiting' },
      { kind: 'delete', unblock: true },
    ],
    ['going already', { owners: two, deleting: true }, [], { o1: 'absent', o2: 'absent' }, { kind: 'keep' }],
    [
      'waits for a blocking dependent',
      { deleting: true, finalizers: ['foregroundDeletion'] },
      [{}],
      {},
      { kind: 'await-dependents', toDelete: ['d0'] },
    ],
    [
      'has no blocking dependent to wait for',
      { deleting: true, finalizers: ['foregroundDeletion'] },
      [{ owners: [refOf('n', { blockOwnerDeletion: false })] }],
      {},
      { kind: 'remove-finalizer', finalizer: 'foregroundDeletion' },
    ],
  ];
  it.each(cases)('%s', (_, shape, dependents, states, expected) => {
    expect(planCollection(nodeOf(shape, dependents), (owner) => states[owner.uid] ?? 'solid')).toMatchObject(expected);
  });
});
