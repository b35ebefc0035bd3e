// Volumes with storage behind them: a claim's, a CSI driver's, a file server's. Once they are there they stay as they are,
// but for their size.
import { realpath } from 'node:fs/promises';
import type { PersistentVolume, Pod, Volume } from '@wherry/api';
import { KeyedTurns } from '../concurrency/keyed-mutex.ts';
import type { RunCommand } from '../host/commands.ts';
import { numericId } from '../podspec/security.ts';
import type { CsiVolumes } from './csi/csi-volumes.ts';
import { mountDevice, releaseDevices } from './device-mounts.ts';
import { bindWithOptions, localVolume } from './local-volume.ts';
import type { HostVolume, HostVolumes } from './mount/host-volume.ts';
import { mustAnswer } from './mount/network-filesystem.ts';
import { giveToGroup } from './mount/ownership.ts';
import { podPaths } from './mount/paths.ts';
import { nfsVolume } from './nfs-volume.ts';
import { type ClaimedVolume, claimedVolume } from './objects/claimed-volume.ts';
import type { StorageObjects } from './objects/storage-objects.ts';
import { VolumeError } from './plan/volume-payload.ts';
import { misuse, volumeUse } from './plan/volume-use.ts';

export interface StoredVolumesOptions {
  readonly rootDirectory: string;
  readonly objects: StorageObjects;
  readonly csi: CsiVolumes;
  readonly run: RunCommand;
}

/** Devices are mounted for one pod and let go by another at the same moment. */
const DEVICES = 'devices';

export class StoredVolumes {
  readonly #options: StoredVolumesOptions;
  /** By pod and volume. */
  readonly #made = new Map<string, Map<string, HostVolume>>();
  readonly #turns = new KeyedTurns();

  constructor(options: StoredVolumesOptions) {
    this.#options = options;
  }

  /** The pod's, as far as they are there. */
  ofPod(podUid: string): HostVolumes {
    return this.#made.get(podUid) ?? new Map();
  }

  /** Makes the volume ready for the pod, unless it is. @throws VolumeError */
  async setUp(pod: Pod, volume: Volume, notOlderThanMs: number): Promise<HostVolume> {
    const uid = pod.metadata?.uid ?? '';
    const known = this.#made.get(uid)?.get(volume.name);
    if (known !== undefined) {
      await this.#options.csi.refresh(pod, known.path, notOlderThanMs);
      if (known.grows === true) await this.#grow(pod, volume, known, notOlderThanMs);
      return known;
    }
    const made = await this.#make(pod, volume, notOlderThanMs);
    const ofPod = this.#made.get(uid) ?? new Map<string, HostVolume>();
    this.#made.set(uid, ofPod.set(volume.name, made));
    return made;
  }

  async #make(pod: Pod, volume: Volume, notOlderThanMs: number): Promise<HostVolume> {
    const { csi, run, objects } = this.#options;
    if (volume.csi !== undefined) return csi.ephemeral(pod, volume.name, notOlderThanMs);
    if (volume.nfs !== undefined) return nfsVolume(run, volume.nfs, [], this.#nfsFolder(pod, volume));
    const claimed = await claimedVolume(pod, volume, objects, notOlderThanMs);
    if (claimed === undefined) throw new VolumeError(`no volume plugin matched: ${kindOf(volume)}`);
    const misused = misuse(volume.name, claimed.volume.spec?.volumeMode, volumeUse(pod));
    if (misused !== undefined) throw new VolumeError(misused);
    const group = annotatedGroup(claimed.volume);
    const made = await this.#persistent(pod, volume, claimed, notOlderThanMs);
    return group === undefined ? made : { ...made, group };
  }

  async #persistent(pod: Pod, volume: Volume, claimed: ClaimedVolume, notOlderThanMs: number): Promise<HostVolume> {
    const { csi, run } = this.#options;
    const { nfs, mountOptions = [] } = claimed.volume.spec ?? {};
    if (nfs !== undefined) {
      const readOnly = claimed.readOnly || nfs.readOnly === true;
      return nfsVolume(run, { ...nfs, readOnly }, mountOptions, this.#nfsFolder(pod, volume));
    }
    const found = (await csi.persistent(pod, claimed, notOlderThanMs)) ?? (await this.#local(pod, claimed));
    if (found !== undefined) return found;
    throw new VolumeError(`no volume plugin matched: ${sourceOf(claimed.volume)}`);
  }

  async #local(pod: Pod, { volume, readOnly }: ClaimedVolume): Promise<HostVolume | undefined> {
    const { run, rootDirectory } = this.#options;
    const uid = pod.metadata?.uid ?? '';
    const place = volume.spec?.local?.path ?? volume.spec?.hostPath?.path;
    if (place !== undefined) await mustAnswer(run, place);
    const found = await localVolume(volume, readOnly, {
      device: (device) => this.#turns.run(DEVICES, () => mountDevice(run, rootDirectory, uid, device)),
      directory: (path, options) =>
        bindWithOptions(
          run,
          path,
          options,
          podPaths(rootDirectory, uid).volume('local-volume', volume.metadata?.name ?? ''),
        ),
    });
    const { fsGroup: group, fsGroupChangePolicy: policy } = pod.spec?.securityContext ?? {};
    // Host paths are the node's own files, whoever mounts them.
    if (group !== undefined && found?.kind === 'files' && !found.readOnly && volume.spec?.local !== undefined) {
      // This one link is the administrator's; those inside the volume are not followed.
      await giveToGroup(run, await realpath(found.path), { group, policy, readOnly });
    }
    return found;
  }

  /** A volume that was expanded for its claim may need the node's help to be of use. */
  async #grow(pod: Pod, volume: Volume, known: HostVolume, notOlderThanMs: number): Promise<void> {
    const { csi, objects } = this.#options;
    const claimed = await claimedVolume(pod, volume, objects, notOlderThanMs).catch((error: unknown) => {
      // The claim may be on its way out: a pod that has its volume keeps it as it is.
      if (error instanceof VolumeError) return undefined;
      throw error;
    });
    if (claimed !== undefined) await csi.grow(claimed, known.path);
  }

  #nfsFolder({ metadata }: Pod, { name }: Volume): string {
    return podPaths(this.#options.rootDirectory, metadata?.uid ?? '').volume('nfs', name);
  }

  /** Takes the pod's volumes back from their drivers; its mounts are left to the caller. */
  async tearDown(podUid: string): Promise<void> {
    this.#made.delete(podUid);
    await this.#options.csi.tearDown(podUid);
  }

  /** Once a pod's mounts are gone. */
  releaseDevices(): Promise<void> {
    const { run, rootDirectory } = this.#options;
    return this.#turns.run(DEVICES, () => releaseDevices(run, rootDirectory));
  }
}

/** The group that may use the volume, as on a file server. Upstream ignores what is no number. */
function annotatedGroup({ metadata }: PersistentVolume): number | undefined {
  return numericId(metadata?.annotations?.['pv.beta.kubernetes.io/gid'] ?? '');
}

function kindOf(volume: Volume): string {
  return Object.keys(volume).find((key) => key !== 'name') ?? 'empty source';
}

/** Everything in a PersistentVolume's spec but its source. */
const common: ReadonlySet<string> = new Set([
  'accessModes',
  'capacity',
  'claimRef',
  'mountOptions',
  'nodeAffinity',
  'persistentVolumeReclaimPolicy',
  'storageClassName',
  'volumeAttributesClassName',
  'volumeMode',
]);

function sourceOf({ spec }: PersistentVolume): string {
  return Object.keys(spec ?? {}).find((key) => !common.has(key)) ?? 'empty source';
}
