// The node's CSI volumes. Pod workers say which they want, and each volume is reconciled in the background, so that a
// driver that hangs holds up neither a pod's worker nor another volume.
//
// A volume is known from the first request for it until it is unpublished from all pods and unstaged. For all that time
// the Node reports it in use, which keeps the controller from detaching it.
//
// Upstream: pkg/kubelet/volumemanager/volume_manager.go and pkg/volume/util/nestedpendingoperations.

import { pause, type Scope } from '@wherry/daemon';
import { exponentialBackoffMs, getOrInsert } from '@wherry/formats';
import { waitAtMost } from '../../concurrency/deadline.ts';
import type { HostVolume } from '../mount/host-volume.ts';
import {
  type CsiVolume,
  type MountPoint,
  type MountRequest,
  nextOperations,
  type Operation,
  type OperationKind,
  type Publication,
  uniqueName,
} from '../plan/csi-state.ts';
import { isExpectedWait, VolumeError, VolumeInProgress } from '../plan/volume-payload.ts';
import {
  blockStagingPath,
  blockTargetPath,
  stagingPath,
  stagingPathOf,
  targetPath,
  type VolumeRecord,
} from './csi-disk.ts';
import { ExpansionError } from './expander.ts';
import { Mounter, type MounterOptions } from './mounter.ts';
import { VOLUME_BACKOFF, VOLUME_BACKOFF_MS_MAX, VOLUME_PENDING } from './waits.ts';

export interface CsiVolumesOptions extends MounterOptions {
  readonly rootDirectory: string;
  /** Queues a sync of the pod. */
  readonly wake: (podUid: string) => void;
  readonly scope: Scope;
}

/** After a restart, pods have this long to ask for a volume that is only staged. */
const FIRST_UNSTAGE_MS = 5_000;
const UNPUBLISH_WAIT_MS_MAX = 10_000;

export class CsiVolumes {
  readonly #options: CsiVolumesOptions;
  readonly #mounter: Mounter;
  /** The keys are the unique names of the volumes. */
  readonly #volumes = new Map<string, CsiVolume>();

  constructor(options: CsiVolumesOptions) {
    this.#options = options;
    this.#mounter = new Mounter(options);
  }

  /** The unique names of the volumes that belong in the Node's `volumesInUse`. */
  get inUse(): readonly string[] {
    return [...this.#volumes.values()]
      .filter(({ isAttachable }) => isAttachable)
      .map(uniqueName)
      .sort();
  }

  /** Reads what an earlier kubelet may have mounted. Call it before the node's first status. */
  async reconstruct(): Promise<void> {
    const { disk, rootDirectory } = this.#options;
    const records = await disk.records();
    // Staging paths come first, since a volume stays where it was staged.
    const isOfPod = ({ podUid }: VolumeRecord) => Number(podUid !== undefined);
    for (const record of records.toSorted((left, right) => isOfPod(left) - isOfPod(right))) {
      const { path, podUid, data } = record;
      const volume = this.#volume(data.driverName, data.volumeHandle, stagingPathOf(rootDirectory, record));
      volume.isAttachable ||= data.attached ?? data.volumeLifecycleMode !== 'Ephemeral';
      if (data.attached === true) {
        volume.isAttachableAssumed = false;
      } else if (volume.isAttachable) {
        volume.isAttachableAssumed ??= true;
      }
      const point = podUid === undefined ? volume.staging : publicationAt(volume, path, podUid);
      point.state = 'uncertain';
    }
    for (const volume of this.#volumes.values()) {
      if (volume.publications.size === 0) {
        this.#delay(volume, volume.staging, 'unstage', 0, FIRST_UNSTAGE_MS);
      }
    }
  }

  /**
   * Asks for a volume. The pod is woken when that has succeeded or failed.
   * @param name that of the PersistentVolume, or of the pod's inline volume
   * @throws the last failure or VolumeInProgress, until it is mounted
   */
  setUp(name: string, request: MountRequest): HostVolume {
    const { driver, handle, isBlock, readOnly } = request.source;
    const { uid } = request.pod.metadata;
    const { rootDirectory } = this.#options;
    const staging = isBlock ? blockStagingPath(rootDirectory, name) : stagingPath(rootDirectory, driver, handle);
    const volume = this.#volume(driver, handle, staging);
    // A volume stays where it was published, even a block volume in the place of a file system.
    const inPod = targetPath(rootDirectory, uid, name);
    const target = isBlock && !volume.publications.has(inPod) ? blockTargetPath(rootDirectory, uid, name) : inPod;
    const publication = publicationAt(volume, target, uid);
    publication.desired = request;
    this.#reconcile(volume);
    const { path, state, result, error } = publication;
    if (state !== 'mounted' || result === undefined) {
      throw error ?? new VolumeInProgress(`volume ${handle} is being mounted`);
    }
    return { ...result, path, kind: isBlock ? 'device' : 'files', readOnly, relabel: result.relabel && !readOnly };
  }

  /**
   * Has the volume at this path published again or expanded, if it is a CSI volume that needs that.
   * @throws the failure of the last attempt to publish it again
   */
  refresh(path: string, notOlderThanMs: number): void {
    for (const volume of this.#volumes.values()) {
      const publication = volume.publications.get(path);
      if (publication === undefined) {
        continue;
      }
      publication.refreshNotOlderThanMs = notOlderThanMs;
      this.#reconcile(volume);
      if (publication.error !== undefined) {
        throw publication.error;
      }
    }
  }

  /**
   * Resolves when the pod's volumes are unpublished. As upstream, a pod does not wait until they are unstaged.
   * @throws VolumeError if that takes long. The work goes on, and the pod is woken at its end.
   */
  async tearDown(podUid: string): Promise<void> {
    const { clock, scope } = this.#options;
    const released: Publication[] = [];
    for (const volume of this.#volumes.values()) {
      const own = [...volume.publications.values()].filter((publication) => publication.podUid === podUid);
      for (const publication of own) {
        publication.desired = 'released';
      }
      released.push(...own);
      if (own.length > 0) {
        this.#reconcile(volume);
      }
    }
    if (released.length === 0) {
      return;
    }
    const removals = Promise.all(released.map(({ removed }) => removed.promise));
    await waitAtMost(clock, UNPUBLISH_WAIT_MS_MAX, removals, scope.signal);
    const left = released.find(({ state }) => state !== 'unmounted');
    if (left !== undefined) {
      throw new VolumeError(`${left.path} is not unpublished yet`, { cause: left.error });
    }
  }

  /** @param staging its staging path, if it is not known yet */
  #volume(driver: string, handle: string, staging: string): CsiVolume {
    return getOrInsert(
      this.#volumes,
      uniqueName({ driver, handle }),
      (): CsiVolume => ({
        driver,
        handle,
        staging: { path: staging, state: 'unmounted' },
        publications: new Map(),
        isAttachable: false,
        isReported: false,
      }),
    );
  }

  #reconcile(volume: CsiVolume): void {
    const { scope, reportStatus } = this.#options;
    // A back-off can outlast its volume.
    if (this.#volumes.get(uniqueName(volume)) !== volume) {
      return;
    }
    for (const { path, desired, state, running, removed } of volume.publications.values()) {
      if (desired !== 'released' || state !== 'unmounted') {
        continue;
      }
      removed.resolve();
      if (running === undefined) {
        volume.publications.delete(path);
      }
    }
    if (volume.publications.size === 0 && volume.staging.state === 'unmounted') {
      this.#volumes.delete(uniqueName(volume));
      if (volume.isAttachable) {
        scope.run('report the volumes in use', reportStatus);
      }
      return;
    }
    for (const operation of nextOperations(volume)) {
      operation.point.running = operation.kind;
      scope.run(`${operation.kind} a CSI volume`, () => this.#run(volume, operation));
    }
  }

  async #run(volume: CsiVolume, operation: Operation): Promise<void> {
    try {
      await this.#mounter.execute(volume, operation);
      this.#succeeded(volume, operation);
    } catch (error) {
      this.#options.scope.signal.throwIfAborted();
      this.#failed(volume, operation, error);
    }
    operation.point.running = undefined;
    this.#reconcile(volume);
  }

  #succeeded(volume: CsiVolume, { kind, point }: Operation): void {
    point.backoff = undefined;
    if (kind === 'unstage') {
      return;
    }
    point.error = undefined;
    if (kind === 'refresh') {
      return;
    }
    // The volume has changed, so what failed before may work now: another pod may have waited for this one.
    for (const other of [volume.staging, ...volume.publications.values()]) {
      other.backoff = undefined;
    }
    this.#options.wake(point.podUid);
  }

  #failed(volume: CsiVolume, { kind, point }: Operation, error: unknown): void {
    const { logger, wake } = this.#options;
    const isWait = isExpectedWait(error);
    const failures = point.backoff?.kind === kind ? point.backoff.failures : 0;
    const waitMs = exponentialBackoffMs(
      VOLUME_BACKOFF.ms,
      isWait ? VOLUME_PENDING.ms : VOLUME_BACKOFF_MS_MAX,
      failures,
    );
    // A long wait must not lengthen the back-off of a later failure.
    const counts = !isWait || waitMs < VOLUME_PENDING.ms;
    this.#delay(volume, point, kind, counts ? failures + 1 : failures, waitMs);
    const fields = { err: error, volume: uniqueName(volume), operation: kind, waitMs };
    if (counts) {
      logger[isWait ? 'info' : 'warn'](fields, 'an operation on a CSI volume failed, will retry');
    }
    if (kind === 'unstage') {
      return;
    }
    point.error = error instanceof ExpansionError ? undefined : error;
    // The pod's worker records the event.
    if (kind !== 'unpublish' && !isWait && point.error !== undefined) {
      wake(point.podUid);
    }
  }

  #delay(volume: CsiVolume, point: MountPoint, kind: OperationKind, failures: number, waitMs: number): void {
    const { clock, scope } = this.#options;
    const backoff = { kind, failures, sinceMs: clock.monotonicMs(), isOver: false };
    point.backoff = backoff;
    scope.run('retry an operation on a CSI volume', async (signal) => {
      if (!(await pause(clock, waitMs, signal))) {
        return;
      }
      backoff.isOver = true;
      this.#reconcile(volume);
    });
  }
}

function publicationAt({ publications }: CsiVolume, path: string, podUid: string): Publication {
  return getOrInsert(
    publications,
    path,
    (): Publication => ({ path, podUid, state: 'unmounted', desired: 'unknown', removed: Promise.withResolvers() }),
  );
}
