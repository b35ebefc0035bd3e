// A pod's volumes: set up before its containers start, refreshed while they run, and removed afterwards.
// Upstream: pkg/kubelet/volumemanager/volume_manager.go.

import { chmod, readdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { BoundPod, Volume } from '@wherry/api';
import { type Clock, type Logger, type Metrics, makeFolders } from '@wherry/daemon';
import { CommandError, type RunCommand } from '../host/commands.ts';
import { unlessMissing } from '../host/errors.ts';
import { type ImageInfo, type Runtime, RuntimeError } from '../runtime/runtime.ts';
import { currentVersion, syncLinks, writeAtomically } from './atomic-writer.ts';
import type { CsiVolumes } from './csi/csi-volumes.ts';
import { emptyDir, markReady } from './empty-dir.ts';
import { hostPath, mayBeMissing } from './host-path.ts';
import { unpackImage } from './image-archive.ts';
import { copyLayers, mountedImage, mountLayers } from './image-volume.ts';
import { unmapDevices } from './mount/block-devices.ts';
import { files, type HostVolume, type HostVolumes, relabelled } from './mount/host-volume.ts';
import { mountsBelow, mountTmpfs, shareMounts, unmountBelow } from './mount/mounts.ts';
import { assertResponsive } from './mount/network-filesystem.ts';
import { podPaths, podsRoot, secretRoot } from './mount/paths.ts';
import { MountMetrics } from './mount-metrics.ts';
import { type Locate, locateOnMachine } from './node-files.ts';
import { type PayloadSources, setUpFailure, volumePayload } from './payloads.ts';
import type { OnClaimed, PersistentVolumes } from './persistent-volumes.ts';
import { type Contents, type Payload, samePayload, type VolumeError } from './plan/volume-payload.ts';
import { volumeUse } from './plan/volume-use.ts';

export interface VolumesOutcome {
  readonly ready: HostVolumes;
  /** Each names its volume. */
  readonly failures: readonly VolumeError[];
}

/** The volume operations of the pod workers. Hollow nodes implement them with no-ops. */
export interface PodVolumes {
  /**
   * Sets up or refreshes all volumes. One that fails does not stop the others.
   * @throws if the pod's own directory cannot be made
   */
  setUp(pod: BoundPod, notOlderThanMs: number): Promise<VolumesOutcome>;
  /** Releases the volumes of a terminated pod, since other pods may be waiting for them or their space. */
  release(podUid: string): Promise<void>;
  /** Unmounts and removes everything of the pod. */
  tearDown(podUid: string): Promise<void>;
  /** UIDs of the pods that have files on this node. */
  pods(): Promise<readonly string[]>;
  /** The pod's persistent volumes that are set up. */
  persistent(podUid: string): HostVolumes;
  /** An image volume, if it is mounted. */
  image(pod: BoundPod, name: string): Promise<HostVolume | undefined>;
  /**
   * @param image an image that the node has.
   * @throws RuntimeError when the runtime cannot provide its files
   */
  mountImage(pod: BoundPod, name: string, image: ImageInfo): Promise<HostVolume>;
  /** The attachable volumes that are wanted or may be mounted, for the node's `volumesInUse`. */
  readonly inUse: readonly string[];
}

export interface DiskVolumesOptions {
  readonly rootDirectory: string;
  /**
   * Also keeps what only the official kubelet needs: a tmpfs for each volume that may hold secrets, a mount for each local
   * volume, and the files that mark a volume as ready.
   */
  readonly hasUpstreamFiles?: boolean | undefined;
  readonly sources: PayloadSources;
  readonly csi: CsiVolumes;
  /** Finds the path of a hostPath volume on this machine. */
  readonly locate?: Locate;
  readonly persistentVolumes: PersistentVolumes;
  readonly runtime: Pick<Runtime, 'holdImage' | 'releaseImages'>;
  readonly run: RunCommand;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export class DiskVolumes implements PodVolumes {
  readonly #options: DiskVolumesOptions;
  readonly #metrics: MountMetrics;
  #versions = 0;

  constructor(options: DiskVolumesOptions) {
    this.#options = options;
    this.#metrics = new MountMetrics(options.metrics, options.clock);
  }

  get inUse(): readonly string[] {
    return this.#options.csi.inUse;
  }

  async prepare(): Promise<void> {
    const { rootDirectory, run, logger } = this.#options;
    await makeFolders(podsRoot(rootDirectory), 0o750);
    const warn = (path: string, message: string) => (error: unknown) => logger.warn({ err: error, path }, message);
    await shareMounts(run, rootDirectory).catch(
      warn(rootDirectory, 'cannot share mounts: mount propagation from pods will not work'),
    );
    await this.#options.csi.reconstruct();
    if (this.#options.hasUpstreamFiles === true) {
      return;
    }
    const memory = secretRoot(rootDirectory);
    await makeFolders(memory, 0o755);
    await mountTmpfs(run, memory, undefined).catch(
      warn(memory, 'cannot mount a tmpfs: secrets and tokens of pods will be stored on disk'),
    );
  }

  persistent(podUid: string): HostVolumes {
    return this.#options.persistentVolumes.ofPod(podUid);
  }

  async setUp(pod: BoundPod, notOlderThanMs: number): Promise<VolumesOutcome> {
    const { uid } = pod.metadata;
    await makeFolders(podPaths(this.#options.rootDirectory, uid).root, 0o750);
    const use = volumeUse(pod);
    // As upstream, volumes that no container uses are skipped. Image volumes are mounted when their container starts.
    const volumes = (pod.spec?.volumes ?? []).filter(
      ({ name, image }) => image === undefined && (use.asFiles.has(name) || use.asDevice.has(name)),
    );
    // Waits for all. A setup still in progress could outlast the pod, or overlap with a retry.
    const made = await Promise.allSettled(volumes.map((volume) => this.#setUpOne(pod, volume, notOlderThanMs)));
    return {
      ready: new Map(made.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))),
      failures: made.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason] : [])),
    };
  }

  image(pod: BoundPod, name: string): Promise<HostVolume | undefined> {
    return mountedImage(this.#imagePath(pod, name));
  }

  async mountImage(pod: BoundPod, name: string, image: ImageInfo): Promise<HostVolume> {
    const { run, runtime } = this.#options;
    const { layers, archive } = await runtime.holdImage(pod.metadata.uid, name, image.id);
    const target = this.#imagePath(pod, name);
    const copy = `${target}.files`;
    try {
      const copied = layers && (await copyLayers(run, layers, copy));
      if (copied === undefined) {
        await unpackImage(await archive(), copy);
      }
      return await mountLayers(run, copied ?? [copy], target);
    } catch (error) {
      if (!(error instanceof CommandError)) {
        throw error;
      }
      throw new RuntimeError('refused', `cannot mount image volume "${name}": ${error.message}`, { cause: error });
    }
  }

  #imagePath({ metadata }: BoundPod, name: string): string {
    return podPaths(this.#options.rootDirectory, metadata.uid).volume('image', name);
  }

  async #setUpOne(pod: BoundPod, volume: Volume, notOlderThanMs: number): Promise<readonly [string, HostVolume]> {
    const mounted = await this.#metrics.mount(pod.metadata.uid, volume, (onClaimed) =>
      this.#make(pod, volume, notOlderThanMs, onClaimed).catch((error: unknown) => {
        throw setUpFailure(volume, error);
      }),
    );
    return [volume.name, mounted];
  }

  async #make(pod: BoundPod, volume: Volume, notOlderThanMs: number, onClaimed: OnClaimed): Promise<HostVolume> {
    const { rootDirectory, run, sources, persistentVolumes, locate = locateOnMachine } = this.#options;
    const { uid } = pod.metadata;
    if (volume.hostPath !== undefined) {
      const located = await locate(volume.hostPath.path);
      await assertResponsive(run, [located.path]);
      await hostPath(volume.hostPath, located.path);
      return { ...located, kind: 'files', mayBeMissing: mayBeMissing(volume.hostPath) };
    }
    if (volume.emptyDir !== undefined) {
      const path = podPaths(rootDirectory, uid).volume('empty-dir', volume.name);
      await emptyDir(run, pod, volume.emptyDir, path, sources.allocatable().memoryBytes);
      await this.#markReady(uid, volume.name);
      return { ...relabelled(files(path)), mayBeMissing: true };
    }
    const payload = await volumePayload(pod, volume, sources, notOlderThanMs);
    if (payload === undefined) {
      return persistentVolumes.setUp(pod, volume, notOlderThanMs, onClaimed);
    }
    const path = await this.#write(pod, volume, payload);
    // Upstream writes these volumes into an emptyDir of this name, and always mounts them read-only.
    await this.#markReady(uid, `wrapped_${volume.name}`);
    return { ...relabelled(files(path, true)), hasPayload: true };
  }

  async #markReady(podUid: string, name: string): Promise<void> {
    const { rootDirectory, hasUpstreamFiles } = this.#options;
    if (hasUpstreamFiles === true) {
      await markReady(podPaths(rootDirectory, podUid), name);
    }
  }

  async #write(pod: BoundPod, volume: Volume, plain: Payload): Promise<string> {
    const group = pod.spec?.securityContext?.fsGroup;
    const payload = group === undefined ? plain : readableByGroup(plain);
    const { path, inMemory } = await this.#payloadPlace(pod.metadata.uid, volume);
    const current = await readPayload(path);
    if (samePayload(current, payload)) {
      await syncLinks(path, payload);
      return path;
    }
    const at = new Date(this.#options.clock.now()).toISOString().replace(/[-:T]/g, '_').slice(0, -1);
    if (current === undefined) {
      // The volume's directory is world-accessible, as upstream, so its parent keeps the node's other users out.
      await makeFolders(dirname(path));
      await chmod(dirname(path), 0o750);
    }
    await writeAtomically(path, payload, { version: `..${at}${this.#versions++}`, group, sticky: inMemory });
    return path;
  }

  /** A volume that has been written stays where it is, since containers may have it mounted. */
  async #payloadPlace(podUid: string, volume: Volume): Promise<{ readonly path: string; readonly inMemory: boolean }> {
    const { rootDirectory, run, hasUpstreamFiles } = this.#options;
    const own = podPaths(rootDirectory, podUid).volume(payloadPlugin(volume), volume.name);
    if (volume.configMap !== undefined) {
      return { path: own, inMemory: false };
    }
    if ((await currentVersion(own)) !== undefined) {
      return { path: own, inMemory: hasUpstreamFiles === true };
    }
    const shared = join(secretRoot(rootDirectory), podUid, volume.name);
    if (!hasUpstreamFiles || (await currentVersion(shared)) !== undefined) {
      return { path: shared, inMemory: true };
    }
    await makeFolders(own);
    await mountTmpfs(run, own, undefined);
    return { path: own, inMemory: true };
  }

  release(podUid: string): Promise<void> {
    return this.#metrics.unmount(podUid, () => this.#release(podUid));
  }

  async #release(podUid: string): Promise<void> {
    const { rootDirectory, run, persistentVolumes, runtime } = this.#options;
    const { root, volumes, volume, subPaths, devices, plugins } = podPaths(rootDirectory, podUid);
    // A driver cannot release a disk while a part of it is mounted elsewhere.
    await unmountBelow(run, subPaths);
    await unmapDevices(run, rootDirectory, podUid);
    try {
      await persistentVolumes.tearDown(podUid);
    } catch (error) {
      // Other pods may be waiting for the local disks, which do not depend on that driver.
      const local = volume('local-volume', '');
      await unmountBelow(run, local);
      await removeUnmounted(local);
      throw error;
    }
    await unmountBelow(run, root);
    await runtime.releaseImages(podUid);
    await persistentVolumes.releaseDevices();
    await Promise.all([volumes, subPaths, devices, plugins].map(removeUnmounted));
    await rm(join(secretRoot(rootDirectory), podUid), { recursive: true, force: true });
    this.#options.sources.tokens.forget(podUid);
    this.#options.sources.certificates?.forget(podUid);
  }

  async tearDown(podUid: string): Promise<void> {
    await this.release(podUid);
    await removeUnmounted(podPaths(this.#options.rootDirectory, podUid).root);
  }

  async pods(): Promise<readonly string[]> {
    const { rootDirectory } = this.#options;
    const [onDisk, inMemory = []] = await Promise.all([
      readdir(podsRoot(rootDirectory), { withFileTypes: true }),
      readdir(secretRoot(rootDirectory), { withFileTypes: true }).catch(unlessMissing),
    ]);
    // As upstream, a file or a link there is no pod's.
    const folders = [...onDisk, ...inMemory].filter((entry) => entry.isDirectory());
    return [...new Set(folders.map(({ name }) => name))];
  }
}

/**
 * Checks the mount table once more, because removing a directory with a mount below it would delete that volume's data.
 */
async function removeUnmounted(folder: string): Promise<void> {
  const left = await mountsBelow(folder);
  if (left.length > 0) {
    throw new Error(`Cannot remove ${folder}: ${left[0]} is still mounted`);
  }
  await rm(folder, { recursive: true, force: true });
}

/** Upstream's name of the volume's plugin. */
function payloadPlugin({ configMap, secret, projected }: Volume): string {
  if (configMap !== undefined) {
    return 'configmap';
  }
  if (secret !== undefined) {
    return 'secret';
  }
  return projected === undefined ? 'downward-api' : 'projected';
}

function readableByGroup(payload: Payload): Payload {
  return new Map([...payload].map(([path, file]) => [path, { ...file, mode: file.mode | 0o440 }]));
}

/** The volume's current files; undefined if it was never written. */
async function readPayload(directory: string): Promise<Contents | undefined> {
  const version = await currentVersion(directory);
  if (version === undefined) {
    return undefined;
  }
  const found = new Map<string, { readonly content: Buffer }>();
  const root = join(directory, version);
  for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) {
      continue;
    }
    const path = join(entry.parentPath, entry.name);
    found.set(path.slice(root.length + 1), { content: await readFile(path) });
  }
  return found;
}
