import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { planVolume } from './deletion.ts';
import { directoryName, FINALIZER, newVolume, planClaim } from './provisioning.ts';

const provisioner = 'wherry.io/local-path';
const late: StorageClass = {
  metadata: { name: 'standard' },
  provisioner,
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
};

interface ClaimOptions {
  readonly node?: string;
  readonly by?: string;
  readonly spec?: PersistentVolumeClaim['spec'];
}

/** A 1Gi claim that waits for this provisioner. */
function claim({ node, by = provisioner, spec = {} }: ClaimOptions = {}): PersistentVolumeClaim {
  const annotations = {
    'volume.kubernetes.io/storage-provisioner': by,
    ...(node !== undefined && { 'volume.kubernetes.io/selected-node': node }),
  };
  const resources = { requests: { storage: '1Gi' } };
  return {
    metadata: { namespace: 'ns', name: 'c', uid: 'u', annotations },
    spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'standard', resources, ...spec },
  };
}

const made = (size: string): PersistentVolume => ({
  metadata: { name: 'pvc-u', annotations: { 'pv.kubernetes.io/provisioned-by': provisioner } },
  spec: { claimRef: { uid: 'u' }, capacity: { storage: size } },
});
const bound = (wanted: string, has: string): PersistentVolumeClaim => ({
  ...claim({ spec: { volumeName: 'pvc-u', resources: { requests: { storage: wanted } } } }),
  status: { phase: 'Bound', capacity: { storage: has } },
});

describe('a claim', () => {
  it.each<readonly [string, PersistentVolumeClaim, StorageClass | undefined, string]>([
    ['gets a volume once its pod has a node', claim({ node: 'n1' }), late, 'provision'],
    ['waits for its pod', claim(), late, 'none'],
    ['is left to the provisioner of its node', claim({ node: 'elsewhere' }), late, 'none'],
    ['of another provisioner is ignored', claim({ node: 'n1', by: 'other' }), late, 'none'],
    ['needs its class', claim({ node: 'n1' }), undefined, 'none'],
    ['without a node is refused', claim(), { ...late, volumeBindingMode: 'Immediate' }, 'refuse'],
    ['for several nodes is refused', claim({ node: 'n1', spec: { accessModes: ['ReadWriteMany'] } }), late, 'refuse'],
    ['for a device is refused', claim({ node: 'n1', spec: { volumeMode: 'Block' } }), late, 'refuse'],
    ['grows', bound('2Gi', '1Gi'), late, 'grow'],
    ['already has its requested size', bound('1Gi', '1Gi'), late, 'none'],
  ])('%s', (_, one, storageClass, expected) => {
    const serves = (node: string) => node === 'n1';
    const volume = one.spec?.volumeName === undefined ? undefined : made('1Gi');
    expect(planClaim({ claim: one, volume, storageClass, provisioner, serves }).kind).toBe(expected);
  });

  it('gets a valid directory name, however long its names are', () => {
    expect(directoryName(claim())).toBe('pvc-u_ns_c');
    const long = { metadata: { namespace: 'n'.repeat(63), name: 'c'.repeat(253), uid: 'u' } };
    expect(directoryName(long).length).toBeLessThan(256);
  });

  it('pins its volume to the node by the node’s label', () => {
    const node = { metadata: { name: 'n1', labels: { 'kubernetes.io/hostname': 'host-1' } } };
    const { metadata, spec } = newVolume(claim(), late, node, '/data/x', provisioner, ['n1', 'n2']);
    expect(metadata).toMatchObject({ name: 'pvc-u', finalizers: [FINALIZER] });
    expect(spec).toMatchObject({ local: { path: '/data/x' }, persistentVolumeReclaimPolicy: 'Delete' });
    expect(JSON.stringify(spec?.nodeAffinity)).toContain('"values":["host-1"]');
  });

  it.each([
    [['n1', 'n2'], { operator: 'In', values: ['n1', 'n2'] }],
    [[], { operator: 'Exists' }],
  ])('of a shared class gets a volume for all of the nodes %j', (nodes, expression) => {
    const storageClass = { ...late, parameters: { sharedFileSystem: 'true' } };
    const many = claim({ node: 'n1', spec: { accessModes: ['ReadWriteMany'] } });
    expect(planClaim({ claim: many, storageClass, provisioner, serves: () => true }).kind).toBe('provision');
    const { spec } = newVolume(many, storageClass, { metadata: { name: 'n1' } }, '/data/x', provisioner, nodes);
    expect(spec.nodeAffinity.required.nodeSelectorTerms).toMatchObject([{ matchExpressions: [expression] }]);
  });
});

describe('the directory of a volume', () => {
  const volume = (phase: string, more: PersistentVolume['spec'] = {}, metadata = {}): PersistentVolume => ({
    metadata: { ...made('1Gi').metadata, finalizers: [FINALIZER], ...metadata },
    spec: {
      persistentVolumeReclaimPolicy: 'Delete',
      claimRef: { uid: 'u' },
      local: { path: '/data/pvc-u_ns_c' },
      ...more,
    },
    status: { phase },
  });
  const retain = { persistentVolumeReclaimPolicy: 'Retain' };
  const free = { claimRef: undefined };
  const going = { deletionTimestamp: '2026-01-01T00:00:00Z' };
  it.each<readonly [string, PersistentVolume, string]>([
    ['goes once no claim has it', volume('Released'), 'delete'],
    ['stays while one has', volume('Bound', {}, going), 'none'],
    ['stays when it is to be retained', volume('Released', retain, { finalizers: [] }), 'none'],
    ['needs no finalizer once it is to be retained', volume('Bound', retain), 'remove-finalizer'],
    ['needs one again when the policy is Delete again', volume('Bound', {}, { finalizers: [] }), 'add-finalizer'],
    [
      'stays when it is retained, available and deleted',
      volume('Available', { ...retain, ...free }, going),
      'remove-finalizer',
    ],
    ['stays when it is available and deleted', volume('Available', free, going), 'remove-finalizer'],
    ['stays when it is about to be available', volume('Released', free), 'none'],
    ['is still protected when it is deleted before it is bound', volume('Pending', {}, going), 'none'],
    [
      'stays when a retained volume is deleted',
      volume('Released', { persistentVolumeReclaimPolicy: 'Retain' }, going),
      'remove-finalizer',
    ],
    ['is not ours outside our folder', volume('Released', { local: { path: '/etc' } }), 'none'],
    ['is not ours further below', volume('Released', { local: { path: '/data/pvc-x/../../etc' } }), 'none'],
    ['is not the whole folder', volume('Released', { local: { path: '/data/' } }), 'none'],
    ['of another provisioner is ignored', volume('Released', {}, { annotations: {} }), 'none'],
  ])('%s', (_, one, expected) => {
    expect(planVolume({ volume: one, provisioner, folder: '/data' }).kind).toBe(expected);
  });
});
