// Upstream: pkg/scheduler/framework/plugins/volumebinding/binder.go, AssumePodVolumes and BindPodVolumes.

import type { Stored } from '@wherry/api';
import {
  BOUND_BY_CONTROLLER,
  isClaimBound,
  isVolumeOfClaim,
  type Node,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  resources,
  SELECTED_NODE,
  volumeSuitsNode,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock, WaitLengths } from '@wherry/daemon';
import type { VolumeLimits } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import { claimsOfPod, type VolumeChoice, volumesAt } from '../framework/pod-volumes.ts';
import type { ReservedVolumes, StorageView } from '../framework/storage-view.ts';
import type { Reservation } from './binder.ts';
import { VOLUME_POLL } from './waits.ts';

/** The volumes reserved for assumed pods, which other pods must not choose. */
export class Reservations implements ReservedVolumes {
  readonly #nodes = new Map<string, string>();
  readonly #byClaim = new Map<string, string>();
  readonly #volumes = new Set<string>();

  get volumes(): ReadonlySet<string> {
    return this.#volumes;
  }

  nodeFor(claim: Stored<PersistentVolumeClaim>): string | undefined {
    return this.#nodes.get(objectKey(claim));
  }

  volumeFor(claim: Stored<PersistentVolumeClaim>): string | undefined {
    return this.#byClaim.get(objectKey(claim));
  }

  /** @returns a function that releases what this call reserved */
  add({ bindings, provisions }: VolumeChoice, nodeName: string): () => void {
    const nodes = provisions.map(objectKey).filter((key) => !this.#nodes.has(key));
    const bound = bindings.filter(({ claim }) => !this.#byClaim.has(objectKey(claim)));
    for (const key of nodes) {
      this.#nodes.set(key, nodeName);
    }
    for (const { claim, volume } of bound) {
      this.#byClaim.set(objectKey(claim), volume.metadata.name);
      this.#volumes.add(volume.metadata.name);
    }
    return () => {
      for (const key of nodes) {
        this.#nodes.delete(key);
      }
      for (const { claim, volume } of bound) {
        this.#byClaim.delete(objectKey(claim));
        this.#volumes.delete(volume.metadata.name);
      }
    };
  }
}

export interface VolumeReserverOptions {
  readonly client: ApiClient;
  readonly storage: StorageView;
  readonly reservations: Reservations;
  readonly node: (name: string) => Stored<Node> | undefined;
  /** Whether the pod is still assumed on its node. */
  readonly isPlaced: (pod: PodInfo) => boolean;
  readonly lengthOf: WaitLengths;
  readonly clock: Clock;
}

/** Binds or provisions a pod's WaitForFirstConsumer claims once its node is chosen. */
export class VolumeReserver {
  readonly #options: VolumeReserverOptions;

  constructor(options: VolumeReserverOptions) {
    this.#options = options;
  }

  /** Reserves synchronously, so that the next pod's attempt sees the reservation. */
  reserve(pod: PodInfo, nodeName: string, { bindTimeoutMs }: VolumeLimits): Reservation | undefined {
    const { storage, reservations } = this.#options;
    const claims = claimsOfPod(pod.pod, storage);
    const node = this.#options.node(nodeName);
    if (claims.kind !== 'claims' || claims.delayed.length === 0 || node === undefined) {
      return undefined;
    }
    const fit = volumesAt(claims, node, storage);
    if (!fit.fits) {
      return undefined;
    }
    const release = reservations.add(fit.choice, nodeName);
    return {
      plugin: 'VolumeBinding',
      release,
      preBind: (signal) => this.#preBind(pod, fit.choice, node, bindTimeoutMs, signal),
    };
  }

  async #preBind(
    pod: PodInfo,
    choice: VolumeChoice,
    node: Stored<Node>,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<void> {
    const { clock, isPlaced, lengthOf, storage } = this.#options;
    const nodeName = node.metadata.name;
    await Promise.all([
      ...choice.bindings.map(({ claim, volume }) => this.#bind(claim, volume, signal)),
      ...choice.provisions.map((claim) => this.#select(claim, nodeName, signal)),
    ]);
    const claims = [...choice.bindings.map(({ claim }) => claim), ...choice.provisions];
    const endMs = clock.monotonicMs() + timeoutMs;
    // The cache may not show these writes yet, so the absence of one is a failure only after it was seen.
    const seen = new Set<string>();
    for (;;) {
      await clock.sleep(lengthOf(VOLUME_POLL), signal);
      const current = this.#options.node(nodeName);
      if (current === undefined) {
        throw new Error(`binding volumes: failed to get node "${nodeName}": node "${nodeName}" not found`);
      }
      for (const { volume } of choice.bindings) {
        checkClaimRef(volume.metadata.name, storage, seen);
      }
      if (claims.every((claim) => isClaimReady(claim, current, storage, seen))) {
        return;
      }
      if (!isPlaced(pod)) {
        throw new Error('binding volumes: pod does not exist any more');
      }
      if (clock.monotonicMs() >= endMs) {
        throw new Error('binding volumes: context deadline exceeded');
      }
    }
  }

  async #bind(
    claim: Stored<PersistentVolumeClaim>,
    volume: Stored<PersistentVolume>,
    signal: AbortSignal,
  ): Promise<void> {
    const { name, namespace, uid, resourceVersion } = claim.metadata;
    if (volume.spec?.claimRef?.uid !== undefined && volume.spec.claimRef.uid === uid) {
      return;
    }
    const isPreBound = isVolumeOfClaim(volume, claim);
    const claimRef = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid, resourceVersion };
    const patch = {
      metadata: {
        resourceVersion: volume.metadata.resourceVersion,
        ...(!isPreBound && { annotations: { [BOUND_BY_CONTROLLER]: 'yes' } }),
      },
      spec: { claimRef },
    };
    await this.#options.client.patch(resources.persistentvolumes, volume.metadata.name, patch, { signal });
  }

  async #select(claim: Stored<PersistentVolumeClaim>, nodeName: string, signal: AbortSignal): Promise<void> {
    const { name, namespace = '', uid, annotations } = claim.metadata;
    if (annotations?.[SELECTED_NODE] === nodeName) {
      return;
    }
    const patch = { metadata: { uid, annotations: { [SELECTED_NODE]: nodeName } } };
    await this.#options.client.patch(resources.persistentvolumeclaims, name, patch, { namespace, signal });
  }
}

/** @throws if the volume's binding has been undone */
function checkClaimRef(name: string, storage: StorageView, seen: Set<string>): void {
  if (storage.volume(name)?.spec?.claimRef?.uid !== undefined) {
    seen.add(`volume ${name}`);
  } else if (seen.has(`volume ${name}`)) {
    throw new Error(`binding volumes: ClaimRef got reset for pv "${name}"`);
  }
}

/**
 * Whether the claim is bound.
 * @throws if it cannot get a volume on this node
 */
function isClaimReady(
  given: Stored<PersistentVolumeClaim>,
  node: Stored<Node>,
  storage: StorageView,
  seen: Set<string>,
): boolean {
  const { name, namespace = '', uid } = given.metadata;
  const claim = storage.claim(namespace, name);
  if (claim === undefined || claim.metadata.uid !== uid) {
    throw new Error(`binding volumes: could not find the persistentvolumeclaim "${namespace}/${name}"`);
  }
  const volume = storage.volume(claim.spec?.volumeName ?? '');
  if (volume !== undefined && !volumeSuitsNode(volume, node)) {
    const nodeName = node.metadata.name;
    throw new Error(
      `binding volumes: pv "${volume.metadata.name}" node affinity doesn't match node "${nodeName}": no matching NodeSelectorTerms`,
    );
  }
  if (isClaimBound(claim)) {
    return volume !== undefined;
  }
  // A provisioner that fails removes the annotation, to have the pod rescheduled.
  if (claim.metadata.annotations?.[SELECTED_NODE] === node.metadata.name) {
    seen.add(`claim ${name}`);
  } else if (seen.has(`claim ${name}`)) {
    throw new Error(`binding volumes: provisioning failed for PVC "${name}"`);
  }
  return false;
}
