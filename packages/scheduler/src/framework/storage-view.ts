import type {
  CSINode,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  Stored,
  VolumeAttachment,
} from '@wherry/api';

/** The storage objects that plugins read, plus the scheduler's own reservations. */
export interface StorageView {
  claim(namespace: string, name: string): Stored<PersistentVolumeClaim> | undefined;
  volume(name: string): Stored<PersistentVolume> | undefined;
  /** The candidate volumes for the claim on the node; a superset of those that match. */
  volumesFor(claim: Stored<PersistentVolumeClaim>, node: Stored<Node>): readonly Stored<PersistentVolume>[];
  storageClass(name: string): StorageClass | undefined;
  csiNode(name: string): CSINode | undefined;
  attachments(nodeName: string): readonly VolumeAttachment[];
  /** Whether a CSIStorageCapacity has enough space for the claim on the node. True if the driver publishes none. */
  hasCapacity(claim: Stored<PersistentVolumeClaim>, storageClass: StorageClass, node: Stored<Node>): boolean;
  /** The volumes reserved for assumed pods. */
  readonly reserved: ReservedVolumes;
}

/** Volume decisions that the informers do not show yet (upstream's assume cache). */
export interface ReservedVolumes {
  /** The node for which the claim's volume will be provisioned. */
  nodeFor(claim: Stored<PersistentVolumeClaim>): string | undefined;
  volumeFor(claim: Stored<PersistentVolumeClaim>): string | undefined;
  readonly volumes: ReadonlySet<string>;
}
