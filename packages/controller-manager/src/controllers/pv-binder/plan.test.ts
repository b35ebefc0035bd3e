import type { PersistentVolume, PersistentVolumeClaim, StorageClass, Stored } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { claim, volume } from '../../testing/storage-objects.ts';
import { asStored } from '../../testing/stored.ts';
import { type ClaimPlan, planClaim } from './claim-plan.ts';
import { planVolume, type VolumePlan } from './volume-plan.ts';

const classes: readonly StorageClass[] = [
  { metadata: { name: 'now' }, provisioner: 'example.com/p', volumeBindingMode: 'Immediate' },
  { metadata: { name: 'late' }, provisioner: 'example.com/p', volumeBindingMode: 'WaitForFirstConsumer' },
  { metadata: { name: 'static' }, provisioner: 'kubernetes.io/no-provisioner', volumeBindingMode: 'Immediate' },
];

function told(plan: ClaimPlan | VolumePlan): string {
  switch (plan.kind) {
    case 'bind':
      return `bind ${plan.volume.metadata?.name}`;
    case 'assign-class':
      return `class ${plan.storageClass}`;
    case 'phase':
      return [plan.phase, plan.event?.reason].filter((word) => word !== undefined).join(' ');
    case 'wait':
    case 'lost':
    case 'provision':
      return [plan.kind, plan.event?.reason, plan.event?.message.slice(0, 70)]
        .filter((word) => word !== undefined)
        .join(' ');
    default:
      return plan.kind;
  }
}

interface Given {
  readonly volumes?: readonly Stored<PersistentVolume>[];
  readonly taken?: readonly string[];
  readonly defaultClass?: string;
  readonly pods?: readonly string[];
}

function plan(one: PersistentVolumeClaim, { volumes = [], taken = [], defaultClass, pods = [] }: Given): string {
  return told(
    planClaim({
      claim: one,
      volume: (name) => volumes.find(({ metadata }) => metadata?.name === name),
      volumes,
      taken: new Set(taken),
      storageClass: (name) => classes.find(({ metadata }) => metadata?.name === name),
      defaultClass: () => defaultClass,
      waitingPods: () => pods,
    }),
  );
}

const size = (storage: string) => ({ capacity: { storage } });
const bound = { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } };
const owner = (name: string, uid?: string) => ({
  claimRef: { namespace: 'ns', name, ...(uid !== undefined && { uid }) },
});
const { storageClassName: _, ...noClass } = claim('c').spec ?? {};

describe('a claim', () => {
  it.each<readonly [string, PersistentVolumeClaim, Given, string]>([
    [
      'takes the smallest volume that holds it',
      claim('c'),
      { volumes: [volume('l', size('5Gi')), volume('s')] },
      'bind s',
    ],
    [
      'leaves volumes that can do more to others',
      claim('c'),
      { volumes: [volume('many', { accessModes: ['ReadWriteOnce', 'ReadWriteMany'] }), volume('one', size('5Gi'))] },
      'bind one',
    ],
    [
      'takes the volume kept for it, however large',
      claim('c'),
      { volumes: [volume('s'), volume('kept', { ...size('9Gi'), ...owner('c') })] },
      'bind kept',
    ],
    [
      'skips volumes that are reserved for others, too small, or of another mode, class or access mode',
      claim('c'),
      {
        volumes: [
          volume('kept', owner('other')),
          volume('small', size('1Mi')),
          volume('block', { volumeMode: 'Block' }),
          volume('classy', { storageClassName: 'now' }),
          volume('read', { accessModes: ['ReadOnlyMany'] }),
          { ...volume('failed'), status: { phase: 'Failed' } },
          volume('going', {}, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
          volume('taken'),
        ],
        taken: ['taken'],
      },
      'wait FailedBinding no persistent volumes available for this claim and no storage class is',
    ],
    [
      'follows its selector',
      claim('c', { selector: { matchLabels: { disk: 'fast' } } }),
      { volumes: [volume('slow'), volume('fast', {}, { labels: { disk: 'fast' } })] },
      'bind fast',
    ],
    [
      'reports why the requested volume does not match',
      claim('c', { volumeName: 'v' }),
      { volumes: [volume('v', size('1Mi'))] },
      'wait VolumeMismatch Cannot bind to requested volume "v": requested PV is too small',
    ],
    ['waits for the volume it asks for', claim('c', { volumeName: 'v' }), {}, 'wait'],
    [
      'does not take a volume that is bound to another claim',
      claim('c', { volumeName: 'v' }),
      { volumes: [volume('v', owner('other', 'x'))] },
      'wait FailedBinding volume "v" already bound to a different claim.',
    ],
    [
      'gets the default class when it names none',
      { ...claim('c'), spec: noClass },
      { defaultClass: 'now' },
      'class now',
    ],
    [
      'gets no default class when its class is empty',
      claim('c'),
      { defaultClass: 'now' },
      'wait FailedBinding no persistent volumes available for this claim and no storage class is',
    ],
    [
      'has a volume made',
      claim('c', { storageClassName: 'now' }),
      {},
      'provision ExternalProvisioning Waiting for a volume to be created either by the external provisioner ',
    ],
    [
      'waits for a pod',
      claim('c', { storageClassName: 'late' }),
      { volumes: [volume('v', { storageClassName: 'late' })] },
      'wait WaitForFirstConsumer waiting for first consumer to be created before binding',
    ],
    [
      'waits for its pods to be placed',
      claim('c', { storageClassName: 'late' }),
      { pods: ['p'] },
      'wait WaitForPodScheduled waiting for pod p to be scheduled',
    ],
    [
      'has a volume made once its pod has a node',
      claim('c', { storageClassName: 'late' }, { annotations: { 'volume.kubernetes.io/selected-node': 'n' } }),
      {},
      'provision ExternalProvisioning Waiting for a volume to be created either by the external provisioner ',
    ],
    [
      'waits for a static volume when the class has no provisioner',
      claim('c', { storageClassName: 'static' }),
      {},
      'wait ProvisioningFailed no volume plugin matched name: kubernetes.io/no-provisioner',
    ],
    [
      'waits for its class',
      claim('c', { storageClassName: 'x' }),
      {},
      'wait ProvisioningFailed storageclass.storage.k8s.io "x" not found',
    ],
    [
      'is lost without its volume',
      claim('c', { volumeName: 'v' }, bound),
      {},
      'lost ClaimLost Bound claim has lost its PersistentVolume. Data on the volume is lost!',
    ],
    [
      'is lost when another has its volume',
      claim('c', { volumeName: 'v' }, bound),
      { volumes: [volume('v', owner('c', 'older'))] },
      'lost ClaimMisbound Two claims are bound to the same volume, this one is bound incorrectly',
    ],
    [
      'keeps the volume it has',
      claim('c', { volumeName: 'v' }, bound),
      { volumes: [volume('v', owner('c', 'uid-c'))] },
      'bind v',
    ],
  ])('%s', (_name, one, given, expected) => {
    expect(plan(one, given)).toBe(expected);
  });
});

describe('a volume', () => {
  const owned = (policy: string, provisioner?: string) =>
    volume(
      'v',
      { ...owner('c', 'uid-c'), persistentVolumeReclaimPolicy: policy },
      provisioner === undefined ? {} : { annotations: { 'pv.kubernetes.io/provisioned-by': provisioner } },
    );
  it.each<readonly [string, Stored<PersistentVolume>, PersistentVolumeClaim | undefined, string]>([
    ['is free without a claim', volume('v'), undefined, 'Available'],
    ['is free while it is only kept for one', volume('v', owner('c')), undefined, 'Available'],
    ['is bound once the claim names it too', owned('Retain'), claim('c', { volumeName: 'v' }), 'Bound'],
    ['waits for its claim', owned('Retain'), claim('c'), 'sync-claim'],
    ['is given back when the claim has another', owned('Retain'), claim('c', { volumeName: 'w' }), 'unbind'],
    [
      'goes when it was made for a claim that has another',
      owned('Delete', 'p'),
      claim('c', { volumeName: 'w' }),
      'Released',
    ],
    ['is kept when its claim is gone', owned('Retain'), undefined, 'Released'],
    ['is left to its provisioner', owned('Delete', 'example.com/p'), undefined, 'Released'],
    ['fails when no plugin can delete it', owned('Delete'), undefined, 'Failed VolumeFailedDelete'],
    ['is not recycled', owned('Recycle'), undefined, 'Failed VolumeFailedRecycle'],
    ['does not suit a claim of another mode', owned('Retain'), claim('c', { volumeMode: 'Block' }), 'mismatch'],
  ])('%s', (_name, one, by, expected) => {
    expect(told(planVolume(one, by && asStored(by)))).toBe(expected);
  });
});
