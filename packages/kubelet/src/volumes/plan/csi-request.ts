// The parameters of CSI node calls, derived from the PersistentVolume, the pod and the CSIDriver.
// Upstream: pkg/volume/csi/csi_mounter.go.
import type { BoundPod, CSIDriver, CSIVolumeSource, PersistentVolume, SecretReference } from '@wherry/api';
import { sha256 } from '@wherry/formats';

export interface CsiSource {
  readonly driver: string;
  readonly handle: string;
  readonly fsType: string;
  readonly readOnly: boolean;
  readonly attributes: Readonly<Record<string, string>>;
  readonly accessModes: readonly string[];
  readonly mountOptions: readonly string[];
  readonly isBlock: boolean;
  /** An inline volume, which the driver creates for this pod. */
  readonly isEphemeral: boolean;
  readonly secrets: Readonly<Partial<Record<'stage' | 'publish' | 'expand', SecretReference | undefined>>>;
}

/** What a driver's Node service can do. */
export interface NodeCapabilities {
  readonly stage: boolean;
  readonly expand: boolean;
  /** Whether the driver tells ReadWriteOnce from ReadWriteOncePod. */
  readonly countsWriters: boolean;
  /** Whether the driver applies a pod's fsGroup itself. */
  readonly mountGroup: boolean;
}

/** AccessMode.Mode of the CSI specification. */
const modes: Readonly<Record<string, number>> = {
  ReadWriteOnce: 1,
  ReadOnlyMany: 3,
  ReadWriteMany: 5,
  ReadWriteOncePod: 1,
};
const modesByWriters: typeof modes = { ...modes, ReadWriteOncePod: 6, ReadWriteOnce: 7 };

export function capabilityOf(
  source: CsiSource,
  { countsWriters, mountGroup }: Partial<NodeCapabilities> = {},
  fsGroup?: number,
) {
  const mode = (countsWriters ? modesByWriters : modes)[source.accessModes[0] ?? 'ReadWriteOnce'] ?? 0;
  const group = mountGroup && fsGroup !== undefined ? { volumeMountGroup: String(fsGroup) } : {};
  const mount = { fsType: source.fsType, mountFlags: source.mountOptions, ...group };
  return { ...(source.isBlock ? { block: {} } : { mount }), accessMode: { mode } };
}

export function persistentSource({ spec }: PersistentVolume, readOnly: boolean): CsiSource | undefined {
  const csi = spec?.csi;
  if (csi === undefined) {
    return undefined;
  }
  return {
    driver: csi.driver,
    handle: csi.volumeHandle,
    fsType: csi.fsType ?? '',
    readOnly: readOnly || csi.readOnly === true,
    attributes: csi.volumeAttributes ?? {},
    accessModes: spec?.accessModes ?? [],
    mountOptions: spec?.mountOptions ?? [],
    isBlock: spec?.volumeMode === 'Block',
    isEphemeral: false,
    secrets: { stage: csi.nodeStageSecretRef, publish: csi.nodePublishSecretRef, expand: csi.nodeExpandSecretRef },
  };
}

export function inlineSource({ metadata }: BoundPod, name: string, csi: CSIVolumeSource): CsiSource {
  return {
    driver: csi.driver,
    handle: `csi-${sha256(`${metadata.uid}${name}`).toString('hex')}`,
    fsType: csi.fsType ?? '',
    readOnly: csi.readOnly === true,
    attributes: csi.volumeAttributes ?? {},
    accessModes: ['ReadWriteOnce'],
    mountOptions: [],
    isBlock: false,
    isEphemeral: true,
    secrets: { publish: csi.nodePublishSecretRef && { ...csi.nodePublishSecretRef, namespace: metadata.namespace } },
  };
}

/** The pod attributes that a driver gets if it sets podInfoOnMount. */
export function podAttributes(
  pod: BoundPod,
  driver: CSIDriver | undefined,
  isEphemeral: boolean,
): Record<string, string> {
  if (driver?.spec.podInfoOnMount !== true) {
    return {};
  }
  const { name, namespace, uid } = pod.metadata;
  return {
    'csi.storage.k8s.io/pod.name': name,
    'csi.storage.k8s.io/pod.namespace': namespace,
    'csi.storage.k8s.io/pod.uid': uid,
    'csi.storage.k8s.io/serviceAccount.name': pod.spec?.serviceAccountName ?? '',
    'csi.storage.k8s.io/ephemeral': String(isEphemeral),
  };
}

export function lifecycleMode({ isEphemeral }: CsiSource): 'Ephemeral' | 'Persistent' {
  return isEphemeral ? 'Ephemeral' : 'Persistent';
}

/** Upstream's error if the driver does not support this kind of volume. */
export function lifecycleProblem(source: CsiSource, driver: CSIDriver | undefined): string | undefined {
  const mode = lifecycleMode(source);
  const supported = driver?.spec.volumeLifecycleModes ?? ['Persistent'];
  if (supported.includes(mode)) {
    return undefined;
  }
  const reason = driver === undefined ? 'no CSIDriver object' : `only supports ${JSON.stringify(supported)}`;
  return `volume mode "${mode}" not supported by driver ${source.driver} (${reason})`;
}

/** Whether the kubelet applies fsGroup to the volume, according to the driver's fsGroupPolicy. */
export function changesGroup(source: CsiSource, driver: CSIDriver | undefined): boolean {
  if (source.readOnly || source.isBlock) {
    return false;
  }
  const policy = driver?.spec.fsGroupPolicy ?? 'ReadWriteOnceWithFSType';
  if (policy === 'File') {
    return true;
  }
  const isOnce = source.accessModes.some((mode) => mode.startsWith('ReadWriteOnce'));
  return policy === 'ReadWriteOnceWithFSType' && source.fsType !== '' && isOnce;
}
