// The parameters of CSI node calls, derived from the PersistentVolume, the pod and the CSIDriver.
// Upstream: pkg/volume/csi/csi_mounter.go.
import type { BoundPod, CSIDriver, PersistentVolume } from '@wherry/api';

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
}

/** AccessMode.Mode of the CSI specification. */
const modes: Readonly<Record<string, number>> = {
  ReadWriteOnce: 1,
  ReadOnlyMany: 3,
  ReadWriteMany: 5,
  ReadWriteOncePod: 1,
};

export function capabilityOf(source: CsiSource) {
  const mode = modes[source.accessModes[0] ?? 'ReadWriteOnce'] ?? 0;
  const mount = { fsType: source.fsType, mountFlags: source.mountOptions };
  return { ...(source.isBlock ? { block: {} } : { mount }), accessMode: { mode } };
}

export function persistentSource({ spec }: PersistentVolume, readOnly: boolean): CsiSource | undefined {
  const csi = spec?.csi;
  if (csi === undefined) return undefined;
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
  };
}

/** The pod attributes that a driver gets if it sets podInfoOnMount. */
export function podAttributes(
  pod: BoundPod,
  driver: CSIDriver | undefined,
  isEphemeral: boolean,
): Record<string, string> {
  if (driver?.spec.podInfoOnMount !== true) return {};
  const { name, namespace, uid } = pod.metadata;
  return {
    'csi.storage.k8s.io/pod.name': name,
    'csi.storage.k8s.io/pod.namespace': namespace,
    'csi.storage.k8s.io/pod.uid': uid,
    'csi.storage.k8s.io/serviceAccount.name': pod.spec?.serviceAccountName ?? '',
    'csi.storage.k8s.io/ephemeral': String(isEphemeral),
  };
}

/** Upstream's error for an inline volume; undefined if the driver supports them. */
export function ephemeralProblem(name: string, driver: CSIDriver | undefined): string | undefined {
  if (driver === undefined) return `volume mode "Ephemeral" not supported by driver ${name} (no CSIDriver object)`;
  const supported = driver.spec.volumeLifecycleModes ?? ['Persistent'];
  if (supported.includes('Ephemeral')) return undefined;
  return `volume mode "Ephemeral" not supported by driver ${name} (only supports ${JSON.stringify(supported)})`;
}

/** Whether the kubelet applies fsGroup to the volume, according to the driver's fsGroupPolicy. */
export function changesGroup(source: CsiSource, driver: CSIDriver | undefined): boolean {
  if (source.readOnly || source.isBlock) return false;
  const policy = driver?.spec.fsGroupPolicy ?? 'ReadWriteOnceWithFSType';
  if (policy === 'File') return true;
  const isOnce = source.accessModes.some((mode) => mode.startsWith('ReadWriteOnce'));
  return policy === 'ReadWriteOnceWithFSType' && source.fsType !== '' && isOnce;
}
