import type { Pod, Stored } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { defaultProfile } from '../configuration/profiles.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { fitErrorMessage } from '../framework/fit-error.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import type { StorageView } from '../framework/storage-view.ts';
import { node, pod, storageOf, viewOf } from '../testing/cluster-builder.ts';
import { boundClaim, claim, podWith, storageClass, volume } from '../testing/storage-objects.ts';
import { asStored } from '../testing/stored.ts';
import { volumeRestrictions } from './volume-restrictions.ts';

const nodes = [node('a', { labels: { 'topology.kubernetes.io/zone': 'z1' } }), node('b')];
const classes = [storageClass('late'), storageClass('static', { provisioner: 'kubernetes.io/no-provisioner' })];

/** The node the pod gets, or why it gets none. */
function place(one: Stored<Pod>, storage: StorageView, placed: Record<string, readonly Stored<Pod>[]> = {}): string {
  const attempt = new SchedulingCycle(defaultProfile, () => 0).attempt(
    newPodInfo(one),
    viewOf(nodes, placed, { storage }),
  );
  return attempt.kind === 'placed' ? attempt.nodeName : fitErrorMessage(attempt);
}

const ephemeral = pod('p', { spec: { volumes: [{ name: 'v', ephemeral: {} }] } });
const staticClaim = claim('c', { storageClassName: 'static' });

describe('a pod with claims', () => {
  it.each<readonly [string, Stored<Pod>, Parameters<typeof storageOf>[0], string]>([
    [
      'waits for a claim that does not exist',
      podWith('c'),
      {},
      '0/2 nodes are available: persistentvolumeclaim "c" not found.',
    ],
    [
      'waits for the claim of its ephemeral volume',
      ephemeral,
      {},
      '0/2 nodes are available: waiting for ephemeral volume controller to create the persistentvolumeclaim "p-v".',
    ],
    [
      'does not take a claim for its own that only has the name',
      ephemeral,
      { claims: [claim('p-v')], classes },
      '0/2 nodes are available: PVC default/p-v was not created for pod default/p (pod is not owner).',
    ],
    [
      'waits for claims that are bound without regard to pods',
      podWith('c'),
      { claims: [claim('c', { storageClassName: '' })] },
      '0/2 nodes are available: pod has unbound immediate PersistentVolumeClaims.',
    ],
    [
      'waits for the end of a claim that is being deleted',
      podWith('c'),
      { claims: [claim('c', {}, { deletionTimestamp: '2026-01-01T00:00:00Z' })] },
      '0/2 nodes are available: persistentvolumeclaim "c" is being deleted.',
    ],
    ['goes where its volume is', podWith('c'), { claims: [boundClaim('c', 'v')], volumes: [volume('v', 'b')] }, 'b'],
    [
      'reports that no node can reach its volume',
      podWith('c'),
      { claims: [boundClaim('c', 'v')], volumes: [volume('v', 'elsewhere')] },
      "0/2 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity.",
    ],
    [
      'reports the problems of both its bound and its unbound claims',
      podWith('c', 'd'),
      { claims: [staticClaim, boundClaim('d', 'v')], classes, volumes: [volume('v', 'elsewhere')] },
      "0/2 nodes are available: 2 node(s) didn't find available persistent volumes to bind, 2 node(s) didn't match PersistentVolume's node affinity.",
    ],
    [
      'finds no node in an empty term of allowedTopologies',
      podWith('c'),
      { claims: [claim('c')], classes: [storageClass('late', { allowedTopologies: [{}] })] },
      "0/2 nodes are available: 2 node(s) didn't find available persistent volumes to bind.",
    ],
    [
      'needs free space also on the node that its claim has selected',
      podWith('c'),
      {
        claims: [claim('c', {}, { annotations: { 'volume.kubernetes.io/selected-node': 'b' } })],
        classes,
        hasCapacity: false,
      },
      "0/2 nodes are available: 1 node(s) did not have enough free storage, 1 node(s) didn't find available persistent volumes to bind.",
    ],
    [
      'reports that its volume is gone',
      podWith('c'),
      { claims: [boundClaim('c', 'v')] },
      '0/2 nodes are available: persistentvolume "v" not found.',
    ],
    [
      'goes where a volume can be had',
      podWith('c'),
      { claims: [staticClaim], classes, volumes: [volume('v', 'b', { storageClassName: 'static' })] },
      'b',
    ],
    [
      'needs a volume for each claim',
      podWith('c', 'd'),
      {
        claims: [staticClaim, claim('d', { storageClassName: 'static' })],
        classes,
        volumes: [volume('v', 'b', { storageClassName: 'static' })],
      },
      "0/2 nodes are available: 2 node(s) didn't find available persistent volumes to bind.",
    ],
    [
      'goes where the class makes volumes',
      podWith('c'),
      {
        claims: [claim('c')],
        classes: [
          storageClass('late', {
            allowedTopologies: [{ matchLabelExpressions: [{ key: 'kubernetes.io/hostname', values: ['b'] }] }],
          }),
        ],
      },
      'b',
    ],
    [
      'stays where its volume is being made',
      podWith('c'),
      { claims: [claim('c', {}, { annotations: { 'volume.kubernetes.io/selected-node': 'b' } })], classes },
      'b',
    ],
    [
      'needs free space',
      podWith('c'),
      { claims: [claim('c')], classes, hasCapacity: false },
      '0/2 nodes are available: 2 node(s) did not have enough free storage.',
    ],
  ])('%s', (_, one, storage, expected) => {
    expect(place(one, storageOf(storage))).toBe(expected);
  });

  it('is not placed while another pod uses its ReadWriteOncePod claim', () => {
    const storage = storageOf({ claims: [boundClaim('c', 'v', 'ReadWriteOncePod')], volumes: [volume('v')] });
    const other = { ...podWith('c'), metadata: { name: 'other', namespace: 'default' } };
    expect(place(podWith('c'), storage)).toBe('a');
    expect(place(podWith('c'), storage, { b: [asStored(other)] })).toBe(
      '0/2 nodes are available: 2 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod.',
    );
  });

  it('stays in the zone of its volume, where nodes have zones', () => {
    const elsewhere = { ...volume('v'), metadata: { name: 'v', labels: { 'topology.kubernetes.io/zone': 'z2' } } };
    expect(place(podWith('c'), storageOf({ claims: [boundClaim('c', 'v')], volumes: [asStored(elsewhere)] }))).toBe(
      'b',
    );
  });

  it.each([
    ['failure-domain.beta.kubernetes.io/zone', 'topology.kubernetes.io/zone', 'placed'],
    ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone', 'refused'],
  ])('whose volume has the label %s, where the node has %s, is %s', (ofVolume, ofNode, kind) => {
    const zonal = asStored({ ...volume('v'), metadata: { name: 'v', labels: { [ofVolume]: 'z' } } });
    const storage = storageOf({ claims: [boundClaim('c', 'v')], volumes: [zonal] });
    const view = viewOf([node('a', { labels: { [ofNode]: 'z' } })], {}, { storage });
    expect(new SchedulingCycle(defaultProfile, () => 0).attempt(newPodInfo(podWith('c')), view).kind).toBe(kind);
  });

  it('rejects a node at the volume limit of its driver', () => {
    const csi = (handle: string) => ({ csi: { driver: 'd', volumeHandle: handle } });
    const driver = { name: 'd', nodeID: 'n', allocatable: { count: 1 } };
    const storage = storageOf({
      claims: [boundClaim('c', 'v'), boundClaim('e', 'w')],
      volumes: [volume('v', undefined, csi('1')), volume('w', undefined, csi('2'))],
      csiNodes: ['a', 'b'].map((name) => ({ metadata: { name }, spec: { drivers: [driver] } })),
    });
    const other = (name: string) => ({ ...podWith('e'), metadata: { name, namespace: 'default' } });
    expect(place(podWith('c'), storage, { a: [asStored(other('x'))] })).toBe('b');
    // Two pods that share a volume need it once.
    expect(place(podWith('e'), storage, { a: [asStored(other('x'))], b: [asStored(other('y'))] })).toBe('a');
    expect(place(podWith('c'), storage, { a: [asStored(other('x'))], b: [asStored(other('y'))] })).toBe(
      '0/2 nodes are available: 2 node(s) exceed max volume count.',
    );
    // A node above its limit still takes a pod whose volume it has.
    const both = { ...podWith('c', 'e'), metadata: { name: 'x', namespace: 'default' } };
    expect(place(podWith('e'), storage, { a: [asStored(both)], b: [asStored(other('y'))] })).toBe('a');
  });
});

it('a pod whose claim is missing is tried again for that claim or a new node, and not for other storage or pods', () => {
  const waiting = newPodInfo(podWith('c'));
  const view = viewOf(nodes, {}, { storage: storageOf({}) });
  expect(new SchedulingCycle(defaultProfile, () => 0).attempt(waiting, view).plugins).toEqual(
    new Set(['VolumeRestrictions']),
  );
  const events = [
    { kind: 'claim-changed', claim: claim('c') },
    { kind: 'node-added' },
    { kind: 'pod-left', pod: newPodInfo(podWith('c')) },
    { kind: 'pod-left', pod: newPodInfo(podWith('other')) },
    { kind: 'storage-changed' },
  ];
  expect(events.map((event) => volumeRestrictions.mayHelp(event, waiting))).toEqual([true, true, true, false, false]);
});
