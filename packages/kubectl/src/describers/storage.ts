import {
  type CSINode,
  isMarkedDefault,
  type ObjectMeta,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type PersistentVolumeClaimTemplate,
  type Pod,
  resources,
  type StorageClass,
  type VolumeAttributesClass,
} from '@wherry/api';
import { goText, since } from '@wherry/formats';
import { booleanText, type Describer, describeLabels, describeName, pairsText } from './describer.ts';
import type { Outline } from './outline.ts';
import { timeOrZeroText, timeText } from './times.ts';
import { describeSource } from './volume-sources.ts';

const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';
const shortModes = { ReadWriteOnce: 'RWO', ReadOnlyMany: 'ROX', ReadWriteMany: 'RWX', ReadWriteOncePod: 'RWOP' };

function modesText(modes: readonly string[] = []): string {
  return Object.entries(shortModes)
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(',');
}

export function classOf({ metadata, spec }: PersistentVolume | PersistentVolumeClaim): string {
  return metadata?.annotations?.[BETA_CLASS] ?? spec?.storageClassName ?? '';
}

function phaseText(metadata: ObjectMeta | undefined, phase: string | undefined, nowMs: number): string {
  const deleted = metadata?.deletionTimestamp;
  return deleted === undefined ? (phase ?? '') : `Terminating (lasts ${since(deleted, nowMs)})`;
}

export const describeClaim: Describer<PersistentVolumeClaim> = async (claim, outline, { client, nowMs }) => {
  const { metadata, spec, status } = claim;
  describeName(outline, claim)
    .field('StorageClass', classOf(claim))
    .field('Status', phaseText(metadata, status?.phase, nowMs))
    .field('Volume', spec?.volumeName ?? '');
  describeLabels(outline, claim).field('Finalizers', goText(metadata?.finalizers ?? []));
  describeClaimedStorage(outline, claim);
  const { items } = await client.list(resources.pods, { namespace: metadata?.namespace ?? '' });
  const users = items.filter((pod) => usesClaim(pod, claim)).map((pod) => pod.metadata.name);
  outline.list('Used By', users.sort());
  const conditions = status?.conditions ?? [];
  if (conditions.length === 0) {
    return;
  }
  outline.block('Conditions', (inner) => {
    inner.row('Type', 'Status', 'LastProbeTime', 'LastTransitionTime', 'Reason', 'Message');
    inner.row('----', '------', '-----------------', '------------------', '------', '-------');
    for (const { type, status: value, lastProbeTime, lastTransitionTime, reason = '', message = '' } of conditions) {
      const cells = [type, value, timeOrZeroText(lastProbeTime), timeOrZeroText(lastTransitionTime), reason];
      inner.row(...cells.map((cell) => `${cell} `), message);
    }
  });
};

/** The claim of an ephemeral volume is not named by its pod, but owned by it. */
function usesClaim(pod: Pod, { metadata }: PersistentVolumeClaim): boolean {
  const volumes = pod.spec?.volumes ?? [];
  const owners = metadata?.ownerReferences ?? [];
  return (
    volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === metadata?.name) ||
    owners.some(({ kind, uid }) => kind === 'Pod' && uid === pod.metadata?.uid)
  );
}

export function describeClaimTemplate(outline: Outline, template: PersistentVolumeClaimTemplate): void {
  outline.field('StorageClass', classOf(template)).field('Volume', template.spec.volumeName ?? '');
  // kubectl indents these values once more.
  const { labels, annotations } = template.metadata ?? {};
  outline.labels('Labels', labels, '    ').annotations('Annotations', annotations, '    ');
  describeClaimedStorage(outline, template);
}

function describeClaimedStorage(outline: Outline, { spec, status }: PersistentVolumeClaim): void {
  const isBound = Boolean(spec?.volumeName);
  outline
    .field('Capacity', isBound ? (status?.capacity?.['storage'] ?? '0') : '')
    .field('Access Modes', isBound ? modesText(status?.accessModes) : '')
    .field('VolumeMode', spec?.volumeMode);
  const source = spec?.dataSource;
  if (source === undefined) {
    return;
  }
  outline.block('DataSource', (inner) => {
    inner
      .field('APIGroup', source.apiGroup ?? undefined)
      .field('Kind', source.kind)
      .field('Name', source.name);
  });
}

export const describeVolume: Describer<PersistentVolume> = (volume, outline, { nowMs }) => {
  const { metadata, spec = {}, status } = volume;
  const { claimRef } = spec;
  outline.field('Name', metadata?.name);
  describeLabels(outline, volume)
    .field('Finalizers', goText(metadata?.finalizers ?? []))
    .field('StorageClass', classOf(volume))
    .field('Status', phaseText(metadata, status?.phase, nowMs))
    .field('Claim', claimRef === undefined ? '' : `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`)
    .field('Reclaim Policy', spec.persistentVolumeReclaimPolicy)
    .field('Access Modes', modesText(spec.accessModes))
    .field('VolumeMode', spec.volumeMode)
    .field('Capacity', spec.capacity?.['storage'] ?? '0');
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  outline.field('Node Affinity', terms === undefined ? '<none>' : '');
  if (terms !== undefined) {
    const requirements = terms.map(({ matchExpressions = [] }) => matchExpressions);
    describeTerms(outline.inner(), 'Required Terms', requirements);
  }
  outline.field('Message', status?.message ?? '').row('Source:');
  if (!describeSource(outline.inner('    '), spec, 'persistentVolume')) {
    outline.inner().row('<unknown>');
  }
};

interface Requirement {
  readonly key: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

/** One of the terms must hold, with all of its requirements. */
function describeTerms(outline: Outline, label: string, terms: readonly (readonly Requirement[])[]): void {
  const text = ({ key, operator = 'In', values = [] }: Requirement): string =>
    `${key} ${operator.toLowerCase()}${values.length === 0 ? '' : ` [${values.join(', ')}]`}`;
  outline.field(label, terms.length === 0 ? '<none>' : '');
  for (const [index, term] of terms.entries()) {
    outline.inner().list(`Term ${index}`, term.map(text));
  }
}

export const describeStorageClass: Describer<StorageClass> = (storageClass, outline) => {
  const { metadata, mountOptions = [], allowedTopologies } = storageClass;
  const isDefault = isMarkedDefault('StorageClass', { metadata: metadata ?? {} });
  outline
    .field('Name', metadata?.name)
    .field('IsDefaultClass', isDefault ? 'Yes' : 'No')
    .field('Annotations', pairsText(metadata?.annotations))
    .field('Provisioner', storageClass.provisioner)
    .field('Parameters', pairsText(storageClass.parameters))
    .field('AllowVolumeExpansion', booleanText(storageClass.allowVolumeExpansion));
  if (mountOptions.length === 0) {
    outline.field('MountOptions', '<none>');
  } else {
    outline.block('MountOptions', (inner) => {
      for (const option of mountOptions) {
        inner.row(option);
      }
    });
  }
  outline.field('ReclaimPolicy', storageClass.reclaimPolicy).field('VolumeBindingMode', storageClass.volumeBindingMode);
  if (allowedTopologies === undefined) {
    return;
  }
  const terms = allowedTopologies.map(({ matchLabelExpressions = [] }) => matchLabelExpressions);
  describeTerms(outline, 'AllowedTopologies', terms);
};

export const describeAttributesClass: Describer<VolumeAttributesClass> = (attributesClass, outline) => {
  const { metadata, driverName, parameters } = attributesClass;
  outline
    .field('Name', metadata?.name)
    .field('Annotations', pairsText(metadata?.annotations))
    .field('DriverName', driverName)
    .field('Parameters', pairsText(parameters));
};

export const describeCsiNode: Describer<CSINode> = (node, outline) => {
  outline.field('Name', node.metadata?.name);
  describeLabels(outline, node).field('CreationTimestamp', timeText(node.metadata?.creationTimestamp)).row('Spec:');
  const drivers = node.spec.drivers ?? [];
  if (drivers.length === 0) {
    return;
  }
  outline.inner().block('Drivers', (list) => {
    for (const { name, nodeID, allocatable, topologyKeys } of drivers) {
      list.block(name, (inner) => {
        inner.field('Node ID', nodeID);
        if (allocatable?.count !== undefined) {
          inner.row('Allocatables:').inner().field('Count', allocatable.count);
        }
        if (topologyKeys?.length) {
          inner.field('Topology Keys', goText(topologyKeys));
        }
      });
    }
  });
};
