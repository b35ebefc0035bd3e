import { changeScenarios } from '../../changes.ts';
import { claim, claimSpec, object, pod } from '../manifests.ts';
import { storageClass, using, volume } from '../volumes.ts';
import {
  annotations,
  apart,
  created,
  deleted,
  each,
  fields,
  labels,
  last,
  reowned,
  specs,
  states,
  statuses,
  stranger,
} from './edits.ts';

const policies = { persistentVolumeReclaimPolicy: each('Delete', 'Recycle') };

const bound = (name: string) => {
  const disk = `PersistentVolume/${name}.disk`;
  const data = 'PersistentVolumeClaim/data';
  return {
    objects: [
      [
        { ...storageClass(name, 'example.com', 'Immediate'), allowVolumeExpansion: true },
        volume({ name }, 'disk', '1Gi'),
      ],
      [claim('data', '1Gi', { storageClassName: name }), using('user', 'data', { nodeName: 'shared' })],
    ],
    until: ['PersistentVolumeClaim data:status.phase=Bound'],
    changes: [
      ...specs(disk, {
        ...policies,
        claimRef: each(null, { uid: null }, { uid: 'other' }, { name: 'other', uid: null }),
        capacity: { storage: '2Gi' },
        accessModes: ['ReadWriteMany'],
        storageClassName: 'other',
      }),
      ...annotations(disk, { 'pv.kubernetes.io/bound-by-controller': null }),
      ...statuses(disk, { phase: each('Available', 'Released', 'Failed') }),
      ...fields(disk, { metadata: { finalizers: null } }),
      ...deleted(disk, 'Held'),
      ...specs(data, { resources: { requests: { storage: '2Gi' } } }),
      ...annotations(data, { 'pv.kubernetes.io/bind-completed': null, 'pv.kubernetes.io/bound-by-controller': null }),
      ...statuses(data, { phase: each('Pending', 'Lost'), accessModes: null, capacity: null }),
      ...fields(data, { metadata: { finalizers: null } }),
      ...deleted(data, 'Held'),
      ...deleted('Pod/user'),
      ...states('Pod/user', 'exit-0'),
      ...deleted(`StorageClass/${name}`),
    ],
  };
};

/** Claims that wait, and volumes whose claims are gone. */
const unbound = (name: string) => {
  const own = { storageClassName: name };
  const target = (one: string) => `PersistentVolume/${name}.${one}`;
  const gone = { claimRef: { namespace: name, name: 'gone', uid: 'gone' } };
  const lost = { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } };
  return {
    objects: [
      [
        volume({ name }, 'small', '1Mi'),
        volume({ name }, 'released', '1Gi', gone),
        volume({ name }, 'failed', '1Gi', { ...gone, persistentVolumeReclaimPolicy: 'Recycle' }),
        volume({ name }, 'other', '1Gi', { storageClassName: `${name}.other` }),
      ],
      [
        claim('waits', '1Gi', own),
        claim('selects', '1Ki', { ...own, selector: { matchLabels: { disk: 'ssd' } } }),
        claim('names', '1Gi', { ...own, volumeName: `${name}.later` }),
        claim('lost', '1Gi', { ...own, volumeName: `${name}.found` }, lost),
        claim('late', '1Gi', { storageClassName: `${name}.late` }),
        claim('classless', '1Ti'),
      ],
    ],
    until: ['PersistentVolumeClaim lost:status.phase=Lost', `PersistentVolume ${name}.failed:status.phase=Failed`],
    changes: [
      ...specs(target('released'), {
        ...policies,
        claimRef: each(
          null,
          { uid: null },
          { name: 'waits', uid: null },
          { name: 'waits', uid: 'uid:PersistentVolumeClaim/waits' },
        ),
      }),
      ...specs(target('failed'), { persistentVolumeReclaimPolicy: each('Retain', 'Delete'), claimRef: null }),
      ...specs(target('small'), { capacity: { storage: '1Gi' }, claimRef: { namespace: name, name: 'waits' } }),
      ...labels(target('small'), { disk: 'ssd' }),
      ...specs(target('other'), { ...own, claimRef: { namespace: name, name: 'waits' } }),
      ...['released', 'failed', 'small'].flatMap((one) => deleted(target(one))),
      ...specs('PersistentVolumeClaim/waits', { volumeName: each(`${name}.other`, `${name}.released`) }),
      ...specs('PersistentVolumeClaim/classless', own),
      ...annotations('PersistentVolumeClaim/late', { 'volume.kubernetes.io/selected-node': 'shared' }),
      ...deleted('PersistentVolumeClaim/waits', 'Held'),
      ...created(
        // In a class of their own, so that only the claim that names them can take them.
        volume({ name }, 'found', '1Gi', { storageClassName: `${name}.found` }),
        volume({ name }, 'later', '1Gi', { claimRef: { namespace: name, name: 'names' } }),
        storageClass(`${name}.late`, 'example.com', 'WaitForFirstConsumer'),
        storageClass(`${name}.late`, 'example.org', 'Immediate'),
      ),
    ],
  };
};

const ephemeral = () => {
  const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claimSpec('1Gi') } } }];
  const devices = { requests: [{ name: 'r', exactly: { deviceClassName: 'absent' } }] };
  const resourceClaims = [{ name: 'c', resourceClaimTemplateName: 'gpu' }];
  return {
    objects: [
      [stranger, object('ResourceClaimTemplate', 'gpu', { spec: { spec: { devices } } })],
      [pod('a', 'a', { volumes, resourceClaims, schedulerName: 'none' })],
    ],
    until: ['PersistentVolumeClaim a-data:status.phase=Pending', 'Pod a:status.resourceClaimStatuses.length=1'],
    changes: [
      ...deleted('PersistentVolumeClaim/a-data', 'Held'),
      ...reowned('PersistentVolumeClaim/a-data'),
      ...apart(
        [...deleted('ResourceClaim/a-*'), ...reowned('ResourceClaim/a-*')],
        'deleted',
        'no-owner',
        'other-owner',
        'absent-owner',
      ),
      ...last(statuses('Pod/a', { phase: 'Failed', resourceClaimStatuses: null })),
      ...deleted('Pod/a', 'Orphan', 'Held'),
      ...deleted('ResourceClaimTemplate/gpu'),
    ],
  };
};

export const volumeChanges = {
  ...changeScenarios('bound', bound),
  ...changeScenarios('unbound', unbound),
  ...changeScenarios('ephemeral', ephemeral),
};
