/** A volume that is set up on this node. */
export interface HostVolume {
  readonly path: string;
  readonly kind: 'files' | 'device';
  /** The name of its PersistentVolume. As upstream, it names the volume's folders in the place of the pod's name for it. */
  readonly persistentName?: string;
  /** Forces a read-only mount, whatever the container requests. */
  readonly readOnly: boolean;
  /** How long its mount took, if that ran in the background. */
  readonly mountSeconds?: number;
  /** The host mount already has the right options. The engine would drop them if it were given options of its own. */
  readonly keepsOptions?: boolean;
  /**
   * The volume's files get the SELinux label of the container that mounts it. Never set for hostPath, NFS or images.
   */
  readonly relabel?: boolean;
  /** The kubelet writes its files: a ConfigMap, Secret, downward API or projected volume. */
  readonly hasPayload?: boolean;
  /** The runtime may create it as a directory if it is missing. Any other volume must exist when a container starts. */
  readonly mayBeMissing?: boolean;
  /** A supplemental group for the pod's containers. */
  readonly group?: number;
  /** The volume's files belong to a machine that the node shares, so containers get a read-only view of them. */
  readonly isSystem?: boolean;
  /** What is mounted inside it, outermost first, where a node that shares its machine has its files in several places. */
  readonly parts?: readonly VolumePart[];
}

export interface VolumePart {
  /** Relative to the volume. */
  readonly subPath: string;
  readonly path: string;
  readonly readOnly: boolean;
  readonly isSystem: boolean;
}

/** A pod's volumes by name. */
export type HostVolumes = ReadonlyMap<string, HostVolume>;

export const files = (path: string, readOnly = false): HostVolume => ({ path, kind: 'files', readOnly });

export const relabelled = (volume: HostVolume): HostVolume => ({ ...volume, relabel: true });
