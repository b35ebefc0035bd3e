// Decides which claims get a volume, and builds it. Upstream: kubernetes-sigs/sig-storage-lib-external-provisioner.
import {
  claimClass,
  compareQuantities,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  PROVISIONED_BY,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
  type StorageClass,
  type Stored,
} from '@wherry/api';

/** Keeps a volume until its directory is removed. All external provisioners use this name. */
export const FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';

export type Claim = Stored<PersistentVolumeClaim>;

export type ClaimPlan =
  | { readonly kind: 'none' }
  | { readonly kind: 'refuse'; readonly reason: string }
  | { readonly kind: 'provision'; readonly node: string; readonly storageClass: StorageClass }
  | { readonly kind: 'grow'; readonly size: string };

const NONE: ClaimPlan = { kind: 'none' };
const refuse = (reason: string): ClaimPlan => ({ kind: 'refuse', reason });

export interface ClaimInput {
  readonly claim: Claim;
  readonly volume: PersistentVolume | undefined;
  readonly storageClass: StorageClass | undefined;
  /** This provisioner's name. */
  readonly provisioner: string;
  /** Whether this process shares the node's file system. */
  readonly serves: (node: string) => boolean;
}

export function planClaim({ claim, volume, storageClass, provisioner, serves }: ClaimInput): ClaimPlan {
  const { metadata, spec } = claim;
  if (metadata.deletionTimestamp !== undefined) {
    return NONE;
  }
  if (spec?.volumeName) {
    const isOurs = volume !== undefined && volume.metadata?.annotations?.[PROVISIONED_BY] === provisioner;
    return isOurs ? planGrowth(claim, volume) : NONE;
  }
  if (metadata.annotations?.[STORAGE_PROVISIONER] !== provisioner || storageClass === undefined) {
    return NONE;
  }
  const node = metadata.annotations[SELECTED_NODE];
  if (node === undefined) {
    return storageClass.volumeBindingMode === 'WaitForFirstConsumer'
      ? NONE
      : refuse(
          'configuration error, no node was specified: the class must have volumeBindingMode WaitForFirstConsumer',
        );
  }
  if (!serves(node)) {
    return NONE;
  }
  if (spec?.volumeMode === 'Block') {
    return refuse('a directory cannot be a block volume');
  }
  const shared = (spec?.accessModes ?? []).filter((mode) => mode !== 'ReadWriteOnce' && mode !== 'ReadWriteOncePod');
  if (shared.length > 0 && !isShared(storageClass)) {
    return refuse(`a directory of one node cannot be ${shared.join(', ')}`);
  }
  return { kind: 'provision', node, storageClass };
}

/** Whether the volumes of the class are for all nodes that share the provisioner's file system. */
const isShared = ({ parameters }: StorageClass): boolean => parameters?.['sharedFileSystem'] === 'true';

function planGrowth(claim: Claim, volume: PersistentVolume): ClaimPlan {
  const wanted = claim.spec?.resources?.requests?.['storage'];
  const has = claim.status?.capacity?.['storage'];
  const isBound = claim.status?.phase === 'Bound' && volume.spec?.claimRef?.uid === claim.metadata.uid;
  if (!isBound || wanted === undefined || has === undefined || compareQuantities(wanted, has) <= 0) {
    return NONE;
  }
  return { kind: 'grow', size: wanted };
}

export function volumeName({ metadata }: Claim): string {
  return `pvc-${metadata.uid}`;
}

/** Includes the claim's namespace and name, so that a user can find the directory. */
export function directoryName(claim: Claim): string {
  const { namespace = '', name } = claim.metadata;
  // A file name has at most 255 bytes. The volume's name alone keeps it unique.
  return `${volumeName(claim)}_${namespace}_${name}`.slice(0, 250);
}

const HOSTNAME_LABEL = 'kubernetes.io/hostname';

/** @param servedNodes those that share the provisioner's file system; empty for all */
export function newVolume(
  claim: Claim,
  storageClass: StorageClass,
  node: Stored<Node>,
  path: string,
  provisioner: string,
  servedNodes: readonly string[],
): PersistentVolume {
  const { name, namespace = '', uid, resourceVersion } = claim.metadata;
  const { reclaimPolicy = 'Delete' } = storageClass;
  const values = isShared(storageClass)
    ? [...servedNodes]
    : [node.metadata.labels?.[HOSTNAME_LABEL] ?? node.metadata.name];
  const onNodes = values.length === 0 ? ({ operator: 'Exists' } as const) : ({ operator: 'In', values } as const);
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: volumeName(claim),
      annotations: { [PROVISIONED_BY]: provisioner },
      ...(reclaimPolicy === 'Delete' && { finalizers: [FINALIZER] }),
    },
    spec: {
      accessModes: claim.spec?.accessModes ?? [],
      capacity: { storage: claim.spec?.resources?.requests?.['storage'] ?? '0' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid, resourceVersion },
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: claimClass(claim),
      volumeMode: 'Filesystem',
      local: { path },
      nodeAffinity: {
        required: { nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME_LABEL, ...onNodes }] }] },
      },
    },
  };
}
