import type { Stored } from '@wherry/api';
import {
  type CSIDriver,
  type CSINode,
  type CSIStorageCapacity,
  claimClass,
  compareQuantities,
  labelSelectorMatches,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  resources,
  type StorageClass,
  type VolumeAttachment,
} from '@wherry/api';
import type { Informer, InformerFactory } from '@wherry/client';
import type { ClusterEvent } from '../framework/plugin.ts';
import type { ReservedVolumes, StorageView } from '../framework/storage-view.ts';
import { changeLabel } from '../queue/event-labels.ts';
import { candidateIndexKeys, volumeIndexKey } from './volume-index.ts';

const BY_INDEX_KEY = 'place';
const BY_NODE = 'node';

/** The informers for storage objects, as a StorageView. */
export class Storage implements StorageView {
  readonly claims: Informer<Stored<PersistentVolumeClaim>>;
  readonly volumes: Informer<Stored<PersistentVolume>>;
  readonly reserved: ReservedVolumes;
  readonly #classes: Informer<StorageClass>;
  readonly #csiNodes: Informer<CSINode>;
  readonly #drivers: Informer<CSIDriver>;
  readonly #capacities: Informer<CSIStorageCapacity>;
  readonly #attachments: Informer<VolumeAttachment>;

  constructor(informers: InformerFactory, reserved: ReservedVolumes) {
    this.reserved = reserved;
    this.claims = informers.informer(resources.persistentvolumeclaims);
    this.volumes = informers.informer(resources.persistentvolumes, {
      indexers: { [BY_INDEX_KEY]: (volume) => [volumeIndexKey(volume)] },
    });
    this.#classes = informers.informer(resources.storageclasses);
    this.#csiNodes = informers.informer(resources.csinodes);
    this.#drivers = informers.informer(resources.csidrivers);
    this.#capacities = informers.informer(resources.csistoragecapacities);
    this.#attachments = informers.informer(resources.volumeattachments, {
      indexers: { [BY_NODE]: ({ spec }) => [spec.nodeName] },
    });
  }

  get hasSynced(): boolean {
    return this.#all().every((informer) => informer.hasSynced);
  }

  async synced(signal: AbortSignal): Promise<void> {
    await Promise.all(this.#all().map((informer) => informer.synced(signal)));
  }

  onEvent(handler: (event: ClusterEvent) => void): void {
    this.claims.onChange(({ kind, object }) => {
      const label = changeLabel('PersistentVolumeClaim', kind);
      if (kind !== 'deleted') {
        handler({ kind: 'claim-changed', claim: object, label });
      }
    });
    const changed = (resource: string, kind: Parameters<typeof changeLabel>[1]): void => {
      if (kind !== 'deleted') {
        handler({ kind: 'storage-changed', label: changeLabel(resource, kind) });
      }
    };
    this.volumes.onChange(({ kind }) => changed('PersistentVolume', kind));
    this.#classes.onChange(({ kind }) => changed('storage.k8s.io/StorageClass', kind));
    this.#csiNodes.onChange(({ kind, object, previous }) => {
      if (previous === undefined || raisesLimit(previous, object)) {
        changed('storage.k8s.io/CSINode', kind);
      }
    });
    this.#drivers.onChange(({ kind }) => changed('storage.k8s.io/CSIDriver', kind));
    this.#capacities.onChange(({ kind }) => changed('storage.k8s.io/CSIStorageCapacity', kind));
    this.#attachments.onChange(({ kind }) => {
      if (kind === 'deleted') {
        handler({ kind: 'volume-detached' });
      }
    });
  }

  claim(namespace: string, name: string): Stored<PersistentVolumeClaim> | undefined {
    return this.claims.get(`${namespace}/${name}`);
  }

  volume(name: string): Stored<PersistentVolume> | undefined {
    return this.volumes.get(name);
  }

  volumesFor(claim: Stored<PersistentVolumeClaim>, node: Stored<Node>): readonly Stored<PersistentVolume>[] {
    return candidateIndexKeys(claim, node).flatMap((key) => this.volumes.byIndex(BY_INDEX_KEY, key));
  }

  storageClass(name: string): StorageClass | undefined {
    return this.#classes.get(name);
  }

  csiNode(name: string): CSINode | undefined {
    return this.#csiNodes.get(name);
  }

  attachments(nodeName: string): readonly VolumeAttachment[] {
    return this.#attachments.byIndex(BY_NODE, nodeName);
  }

  hasCapacity(claim: Stored<PersistentVolumeClaim>, { provisioner }: StorageClass, node: Stored<Node>): boolean {
    const wanted = claim.spec?.resources?.requests?.['storage'];
    if (wanted === undefined || this.#drivers.get(provisioner)?.spec.storageCapacity !== true) {
      return true;
    }
    return this.#capacities.list().some(({ storageClassName, nodeTopology, maximumVolumeSize, capacity }) => {
      const available = maximumVolumeSize ?? capacity;
      return (
        storageClassName === claimClass(claim) &&
        available !== undefined &&
        compareQuantities(available, wanted) >= 0 &&
        nodeTopology !== undefined &&
        labelSelectorMatches(nodeTopology, node.metadata.labels)
      );
    });
  }

  #all(): readonly Pick<Informer<Stored<PersistentVolume>>, 'hasSynced' | 'synced'>[] {
    return [
      this.claims,
      this.volumes,
      this.#classes,
      this.#csiNodes,
      this.#drivers,
      this.#capacities,
      this.#attachments,
    ];
  }
}

/** As upstream's queueing hint, for which a limit that is removed has not risen. Such a pod waits for the periodic retry. */
function raisesLimit(before: CSINode, now: CSINode): boolean {
  const limitOf = (node: CSINode, driver: string): number =>
    node.spec.drivers?.find(({ name }) => name === driver)?.allocatable?.count ?? 0;
  return now.spec.drivers?.some(({ name }) => limitOf(now, name) > limitOf(before, name)) ?? false;
}
