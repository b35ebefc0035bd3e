// Upstream's two checkpoints of containers' resources. Wherry's kubelet finds nearly all of that in the runtime and in the
// pod's status. The official one does not: without them it restarts containers whose resizePolicy asks for that, undoes
// resizes, and rejects a pod whose pending resize does not fit.
// Upstream: pkg/kubelet/allocation/state/state_checkpoint.go.

import type { BoundPod, Container, ResourceRequirements } from '@wherry/api';
import { allContainers } from '@wherry/api';
import { KeyedMutex } from '@wherry/daemon';
import { jsonEqual, messageOf } from '@wherry/formats';
import { CORRUPT_CHECKPOINT, checksumOf } from '../../host/checksum.ts';
import type { StateFile } from '../../host/state-file.ts';
import { everyContainer } from '../../podspec/pod-containers.ts';
import type { Allocation } from '../plan/resize.ts';

interface PodEntry {
  readonly ContainerResources: Readonly<Record<string, ResourceRequirements>> | null;
}

export class AllocationCheckpoints {
  readonly #allocated: ResourceCheckpoint;
  readonly #actuated: ResourceCheckpoint;

  /**
   * @param allocated what the node has granted
   * @param actuated what the runtime has been given
   */
  constructor(allocated: StateFile, actuated: StateFile) {
    this.#allocated = new ResourceCheckpoint(allocated);
    this.#actuated = new ResourceCheckpoint(actuated);
  }

  /** @throws with upstream's message if a file is damaged */
  async start(): Promise<void> {
    await this.#allocated.read();
    await this.#actuated.read();
  }

  allocated(podUid: string): Allocation {
    return new Map(Object.entries(this.#allocated.entries.get(podUid)?.ContainerResources ?? {}));
  }

  /**
   * @param pod with its allocated resources
   * @param isActuated false while a resize is in progress
   */
  async record(pod: BoundPod, isActuated: boolean): Promise<void> {
    await this.#allocated.set(pod.metadata.uid, allContainers(pod.spec));
    if (isActuated) {
      await this.#actuated.set(pod.metadata.uid, everyContainer(pod));
    }
  }

  forget(podUid: string): void {
    this.retain((uid) => uid !== podUid);
  }

  /** As upstream, the pods that are not kept leave the files with the next write. */
  retain(isKept: (podUid: string) => boolean): void {
    for (const { entries } of [this.#allocated, this.#actuated]) {
      for (const uid of entries.keys()) {
        if (!isKept(uid)) {
          entries.delete(uid);
        }
      }
    }
  }
}

class ResourceCheckpoint {
  /** The keys are the UIDs of pods. */
  entries = new Map<string, PodEntry>();
  readonly #file: StateFile;
  readonly #mutex = new KeyedMutex();
  #isSaved = true;

  constructor(file: StateFile) {
    this.#file = file;
  }

  async read(): Promise<void> {
    try {
      const text = await this.#file.read();
      if (text === undefined) {
        return;
      }
      const { data, checksum } = JSON.parse(text);
      if (checksum !== checksumOf(`(string)${data}`)) {
        throw new Error(CORRUPT_CHECKPOINT);
      }
      this.entries = new Map(Object.entries(JSON.parse(data).entries ?? {}));
    } catch (cause) {
      const advice = `please drain this node and delete pod resource information checkpoint file "${this.#file.path}"`;
      throw new Error(
        `could not restore state from checkpoint: ${messageOf(cause)}, ${advice} before restarting Kubelet`,
        { cause },
      );
    }
  }

  async set(podUid: string, containers: readonly Container[]): Promise<void> {
    const ContainerResources = Object.fromEntries(containers.map(({ name, resources }) => [name, resources ?? {}]));
    if (jsonEqual(this.entries.get(podUid)?.ContainerResources, ContainerResources)) {
      return;
    }
    this.entries.set(podUid, { ContainerResources });
    this.#isSaved = false;
    try {
      await this.#mutex.run('write', () => this.#write());
    } catch (error) {
      // The entry is dropped so that the pod's next sync writes again.
      this.entries.delete(podUid);
      throw error;
    }
  }

  /** Pods that wait for their turn together share one write. */
  async #write(): Promise<void> {
    if (this.#isSaved) {
      return;
    }
    this.#isSaved = true;
    const data = JSON.stringify({ entries: Object.fromEntries(this.entries) });
    try {
      await this.#file.write(JSON.stringify({ data, checksum: checksumOf(`(string)${data}`) }));
    } catch (error) {
      this.#isSaved = false;
      throw error;
    }
  }
}
