/** A volume as it lies on this node. */
export interface HostVolume {
  readonly path: string;
  readonly kind: 'files' | 'device';
  /** Whatever the container asks for. */
  readonly readOnly: boolean;
  /** Its driver wants to be called when the volume behind it has grown. */
  readonly grows?: boolean;
  /** It is mounted as it has to be: told anything of its own, the engine would forget the rest. */
  readonly keepsOptions?: boolean;
  /** Its files get the SELinux label of the container that mounts it. Never those of hostPath, NFS or an image. */
  readonly relabel?: boolean;
  /** The kubelet writes its files: a ConfigMap, Secret, downward API or projected volume. */
  readonly hasPayload?: boolean;
  /** A supplemental group for the pod's containers. */
  readonly group?: number;
}

/** A pod's volumes by name. */
export type HostVolumes = ReadonlyMap<string, HostVolume>;

export const files = (path: string, readOnly = false): HostVolume => ({ path, kind: 'files', readOnly });

export const relabelled = (volume: HostVolume): HostVolume => ({ ...volume, relabel: true });
