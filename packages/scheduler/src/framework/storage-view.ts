import type { CSINode, Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from '@wherry/api';

/** The storage objects that plugins read, plus the scheduler's own reservations. */
export interface StorageView {
  claim(namespace: string, name: string): PersistentVolumeClaim | undefined;
  volume(name: string): PersistentVolume | undefined;
  /** The candidate volumes for the claim on the node; a superset of those that match. */
  volumesFor(claim: PersistentVolumeClaim, node: Node): readonly PersistentVolume[];
  storageClass(name: string): StorageClass | undefined;
  csiNode(name: string): CSINode | undefined;
  /** Whether a CSIStorageCapacity has enough space for the claim on the node. True if the driver publishes none. */
  hasCapacity(claim: PersistentVolumeClaim, storageClass: StorageClass, node: Node): boolean;
  /** The volumes reserved for assumed pods. */
  readonly reserved: ReservedVolumes;
}

/** Volume decisions that the informers do not show yet (upstream's assume cache). */
export interface ReservedVolumes {
  /** The node for which the claim's volume will be provisioned. */
  nodeFor(claim: PersistentVolumeClaim): string | undefined;
  volumeFor(claim: PersistentVolumeClaim): string | undefined;
  readonly volumes: ReadonlySet<string>;
}
