// Volumes with external storage: claims, CSI and NFS. Once set up they change only in size.

import { realpath } from 'node:fs/promises';
import type { BoundPod, PersistentVolume, Volume } from '@wherry/api';
import { KeyedMutex, type Logger } from '@wherry/daemon';
import type { RunCommand } from '../host/commands.ts';
import { numericId } from '../podspec/security.ts';
import type { CsiVolumes } from './csi/csi-volumes.ts';
import { mountDevice, releaseDevices } from './device-mounts.ts';
import { bindWithOptions, localVolume, reserveForPod } from './local-volume.ts';
import { linkDevice } from './mount/block-devices.ts';
import type { HostVolume, HostVolumes } from './mount/host-volume.ts';
import { mountsBelow } from './mount/mounts.ts';
import { assertResponsive } from './mount/network-filesystem.ts';
import { applyFsGroup } from './mount/ownership.ts';
import { podPaths } from './mount/paths.ts';
import { nfsVolume } from './nfs-volume.ts';
import { type Locate, locateOnMachine } from './node-files.ts';
import { type ClaimedVolume, claimedVolume } from './objects/claimed-volume.ts';
import type { StorageObjects } from './objects/storage-objects.ts';
import { inlineSource, persistentSource } from './plan/csi-request.ts';
import { VolumeError } from './plan/volume-payload.ts';
import { onlyReadsClaim, volumeModeMismatch, volumeUse } from './plan/volume-use.ts';

export interface PersistentVolumesOptions {
  readonly rootDirectory: string;
  /** See `DiskVolumesOptions`. */
  readonly hasUpstreamFiles?: boolean | undefined;
  /** Finds the path of a local or hostPath volume on this machine. */
  readonly locate?: Locate;
  readonly objects: StorageObjects;
  readonly csi: CsiVolumes;
  readonly run: RunCommand;
  readonly logger: Logger;
}

/** Told the spec of a claim's PersistentVolume before that is mounted. */
export type OnClaimed = (spec: PersistentVolume['spec']) => void;

/** The mutex key that keeps one pod from mounting a device while another releases it. */
const DEVICES = 'devices';
const RESERVATIONS = 'reservations';

export class PersistentVolumes {
  readonly #options: PersistentVolumesOptions;
  /** The mounted volumes, by the pod's UID and then by the volume's name. */
  readonly #mounted = new Map<string, Map<string, HostVolume>>();
  readonly #mutex = new KeyedMutex();

  constructor(options: PersistentVolumesOptions) {
    this.#options = options;
  }

  /** The pod's volumes that are set up. */
  ofPod(podUid: string): HostVolumes {
    return this.#mounted.get(podUid) ?? new Map();
  }

  /**
   * Sets up the volume, or refreshes it if it exists.
   * @throws VolumeError
   */
  async setUp(pod: BoundPod, volume: Volume, notOlderThanMs: number, onClaimed?: OnClaimed): Promise<HostVolume> {
    const { uid } = pod.metadata;
    const known = this.#mounted.get(uid)?.get(volume.name);
    if (known !== undefined) {
      this.#options.csi.refresh(known.path, notOlderThanMs);
      return known;
    }
    const mounted = await this.#make(pod, volume, notOlderThanMs, onClaimed);
    const ofPod = this.#mounted.get(uid) ?? new Map<string, HostVolume>();
    this.#mounted.set(uid, ofPod.set(volume.name, mounted));
    return mounted;
  }

  async #make(pod: BoundPod, volume: Volume, notOlderThanMs: number, onClaimed?: OnClaimed): Promise<HostVolume> {
    const { csi, run, objects } = this.#options;
    if (volume.csi !== undefined) {
      return csi.setUp(volume.name, { pod, source: inlineSource(pod, volume.name, volume.csi) });
    }
    if (volume.nfs !== undefined) {
      return nfsVolume(run, volume.nfs, [], this.#nfsFolder(pod, volume.name));
    }
    const claimed = await claimedVolume(pod, volume, objects, notOlderThanMs);
    if (claimed === undefined) {
      throw new VolumeError(`no volume plugin matched: ${kindOf(volume)}`);
    }
    onClaimed?.(claimed.volume.spec);
    const misused = volumeModeMismatch(volume.name, claimed.volume.spec?.volumeMode, volumeUse(pod));
    if (misused !== undefined) {
      throw new VolumeError(misused);
    }
    const group = annotatedGroup(claimed.volume);
    const mounted = { ...(await this.#persistent(pod, volume, claimed)), persistentName: claimed.volume.metadata.name };
    return group === undefined ? mounted : { ...mounted, group };
  }

  async #persistent(pod: BoundPod, volume: Volume, claimed: ClaimedVolume): Promise<HostVolume> {
    const { csi, run } = this.#options;
    const { nfs, mountOptions = [] } = claimed.volume.spec ?? {};
    if (nfs !== undefined) {
      const readOnly = onlyReadsClaim(pod, volume) || nfs.readOnly === true;
      const target = this.#nfsFolder(pod, claimed.volume.metadata.name);
      // Several volumes of the pod may name this claim.
      const mounted = await this.#mutex.run(target, () => nfsVolume(run, { ...nfs, readOnly }, mountOptions, target));
      return { ...mounted, readOnly: readOnly || claimed.readOnly };
    }
    const source = persistentSource(claimed.volume, onlyReadsClaim(pod, volume));
    if (source !== undefined) {
      const mounted = csi.setUp(claimed.volume.metadata.name, { pod, source, claimed });
      return { ...mounted, readOnly: mounted.readOnly || claimed.readOnly };
    }
    const found = await this.#local(pod, claimed);
    if (found !== undefined) {
      return found;
    }
    throw new VolumeError(`no volume plugin matched: ${sourceOf(claimed.volume)}`);
  }

  async #local(pod: BoundPod, { volume, readOnly }: ClaimedVolume): Promise<HostVolume | undefined> {
    const { run, rootDirectory, hasUpstreamFiles = false, locate = locateOnMachine } = this.#options;
    const { uid } = pod.metadata;
    const place = volume.spec?.local?.path ?? volume.spec?.hostPath?.path;
    if (place === undefined) {
      return undefined;
    }
    const located = await locate(place);
    await assertResponsive(run, [located.path]);
    if (volume.spec?.local !== undefined && volume.spec.accessModes?.includes('ReadWriteOncePod') === true) {
      await this.#mutex.run(RESERVATIONS, () => reserveForPod(rootDirectory, uid, volume.metadata.name));
    }
    const paths = podPaths(rootDirectory, uid);
    const target = paths.volume('local-volume', volume.metadata.name);
    // As upstream, files that the pod has written since the mount keep their group when a kubelet starts.
    const wasMounted = hasUpstreamFiles && (await mountsBelow(target)).includes(target);
    const found = await localVolume(
      volume,
      readOnly,
      {
        device: (device) => this.#mutex.run(DEVICES, () => mountDevice(run, rootDirectory, uid, device)),
        directory: (path, options) => this.#mutex.run(target, () => bindWithOptions(run, path, options, target)),
        bindsAll: hasUpstreamFiles,
      },
      located,
    );
    if (hasUpstreamFiles && found?.kind === 'device') {
      await linkDevice(found.path, paths.device('local-volume', volume.metadata.name));
    }
    if (wasMounted) {
      return found;
    }
    const { fsGroup: group, fsGroupChangePolicy: policy } = pod.spec?.securityContext ?? {};
    // fsGroup never applies to a hostPath volume, whose files belong to the node.
    if (group !== undefined && found?.kind === 'files' && !found.readOnly && volume.spec?.local !== undefined) {
      // The administrator's symlink at the volume's path is followed. Symlinks inside the volume are not.
      await applyFsGroup(run, await realpath(found.path), { group, policy, readOnly, logger: this.#options.logger });
    }
    return found;
  }

  #nfsFolder({ metadata }: BoundPod, name: string): string {
    return podPaths(this.#options.rootDirectory, metadata.uid).volume('nfs', name);
  }

  /** Unpublishes the pod's CSI volumes. The caller unmounts the others. */
  async tearDown(podUid: string): Promise<void> {
    this.#mounted.delete(podUid);
    await this.#options.csi.tearDown(podUid);
  }

  /** Call after a pod's mounts are gone. */
  releaseDevices(): Promise<void> {
    const { run, rootDirectory } = this.#options;
    return this.#mutex.run(DEVICES, () => releaseDevices(run, rootDirectory));
  }
}

/** The supplemental group from the volume's GID annotation. As upstream, a value that is not a number is ignored. */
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
