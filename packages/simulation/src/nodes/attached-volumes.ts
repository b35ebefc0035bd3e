// The volumes that the controller-manager attaches to a simulated node: the counterpart of the kubelet's `CsiVolumes`.
// A simulated node has only the lab's driver, and mounts its volumes at once.
import { type BoundPod, claimNameOf, resources, type Volume } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { getOrInsert } from '@wherry/formats';
import { uniqueName, VolumeInProgress } from '@wherry/kubelet';
import { ZONAL_DRIVER } from '@wherry/lab';

export class AttachedVolumes {
  readonly #client: ApiClient;
  readonly #reportStatus: () => Promise<void>;
  /**
   * The keys are the pod's UID, and then the volume's name in its spec. The value is undefined for a volume that needs
   * no attachment.
   */
  readonly #ofPods = new Map<string, Map<string, string | undefined>>();

  constructor(client: ApiClient, reportStatus: () => Promise<void>) {
    this.#client = client;
    this.#reportStatus = reportStatus;
  }

  /** The names for the Node's `volumesInUse`. */
  get inUse(): readonly string[] {
    const names = [...this.#ofPods.values()].flatMap((volumes) => [...volumes.values()].flatMap((name) => name ?? []));
    return [...new Set(names)].sort();
  }

  /** @throws VolumeInProgress until one version of the Node has the volume both in use and attached */
  async verify(pod: BoundPod, volume: Volume): Promise<void> {
    const claimName = claimNameOf(pod, volume);
    if (claimName === undefined) {
      return;
    }
    const known = getOrInsert(this.#ofPods, pod.metadata.uid, () => new Map());
    if (!known.has(volume.name)) {
      known.set(volume.name, await this.#uniqueNameOf(claimName, pod.metadata.namespace));
    }
    const name = known.get(volume.name);
    if (name === undefined) {
      return;
    }
    const { status } = await this.#client.get(resources.nodes, pod.spec?.nodeName ?? '');
    const isReported = status?.volumesInUse?.includes(name) === true;
    if (!isReported) {
      await this.#reportStatus();
    }
    if (!isReported || !status?.volumesAttached?.some((each) => each.name === name)) {
      throw new VolumeInProgress(`volume ${name} is not attached to the node yet`);
    }
  }

  async release(podUid: string): Promise<void> {
    const before = this.inUse.length;
    this.#ofPods.delete(podUid);
    if (this.inUse.length < before) {
      await this.#reportStatus();
    }
  }

  async #uniqueNameOf(claimName: string, namespace: string): Promise<string | undefined> {
    const { spec } = await this.#client.get(resources.persistentvolumeclaims, claimName, { namespace });
    if (spec?.storageClassName !== ZONAL_DRIVER) {
      return undefined;
    }
    const volume = await this.#client.get(resources.persistentvolumes, spec.volumeName ?? '');
    return uniqueName({ driver: ZONAL_DRIVER, handle: volume.spec?.csi?.volumeHandle ?? '' });
  }
}
