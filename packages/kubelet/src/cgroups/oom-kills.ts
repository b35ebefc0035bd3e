// OOM kills under cgroup v2. Upstream sets memory.oom.group, so that the kernel kills a container as a whole. Docker has no
// option for it, and misses some kills because it removes a container's cgroup before it has read its counters.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ifThere, read } from './cgroup-files.ts';
import { oomKillsOf } from './plan/resource-usage.ts';

/** Directories in the unified hierarchy. */
export interface OomFolders {
  readonly pod: string;
  readonly container: string;
}

interface Tracked {
  readonly folders: OomFolders;
  /** The pod's OOM kill count at the last moment when this container had none. */
  podKills: number;
}

export class OomKills {
  /** The keys are container IDs. An entry stays until its container is removed. */
  readonly #tracked = new Map<string, Tracked>();

  /** Call before the container starts, or when it is first seen running. */
  track(id: string, folders: OomFolders): void {
    if (this.#tracked.has(id)) {
      return;
    }
    const podKills = killsInPod(folders);
    if (podKills !== undefined) {
      this.#tracked.set(id, { folders, podKills });
    }
  }

  /**
   * Sets memory.oom.group of a running container. Call it repeatedly: systemd resets the file at each reload and resize.
   * @returns whether the kernel has killed one of its processes, which may have been before the file was set
   */
  enforce(id: string): boolean {
    const tracked = this.#tracked.get(id);
    if (tracked === undefined) {
      return false;
    }
    const { container } = tracked.folders;
    // The pod's counter first: the kernel counts from the container upwards.
    const podKills = killsInPod(tracked.folders);
    const ownKills = ifThere(() => {
      if (read(container, 'memory.oom.group').trim() !== '1') {
        writeFileSync(join(container, 'memory.oom.group'), '1');
      }
      // Local: the limits of containers nested in this one are not its own.
      return oomKillsOf(read(container, 'memory.events.local'));
    });
    if (ownKills === undefined || podKills === undefined) {
      return false;
    }
    if (ownKills > 0) {
      return true;
    }
    tracked.podKills = podKills;
    return false;
  }

  /**
   * Whether the pod had an OOM kill since the container was last seen without one. The pod's counter outlives its
   * containers.
   */
  happenedInPod(id: string): boolean {
    const tracked = this.#tracked.get(id);
    return tracked !== undefined && (killsInPod(tracked.folders) ?? 0) > tracked.podKills;
  }

  isTracked(id: string): boolean {
    return this.#tracked.has(id);
  }

  forget(id: string): void {
    this.#tracked.delete(id);
  }
}

function killsInPod({ pod }: OomFolders): number | undefined {
  return ifThere(() => oomKillsOf(read(pod, 'memory.events')));
}
