// The volumes of a simulated node: the counterpart of the kubelet's `DiskVolumes` and `volumeMounts`.
import { type BoundPod, resources, type Volume as VolumeSpec } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { getOrInsert } from '@wherry/formats';
import {
  ContainerConfigError,
  type ContainerInputs,
  type ContainerSpec,
  envFileValue,
  hollowVolumes,
  setUpFailure,
  subPathOf,
  volumePayload,
  volumeUse,
} from '@wherry/kubelet';
import type { VolumeMount } from '../containers/container-files.ts';
import { directory, file, Volume } from '../containers/volume.ts';
import { resolvePath } from '../sh/files.ts';
import { AttachedVolumes } from './attached-volumes.ts';

/** A node's volumes, which outlive its kubelet. */
export class NodeDisk {
  /** The keys are the pod's UID, and then the volume's name in its spec. */
  readonly #ofPods = new Map<string, Map<string, Volume>>();
  /** The volumes that outlive their pods. A key is the UID of the claim, or the path on the host. */
  readonly #lasting = new Map<string, Volume>();
  /** The volumes whose medium is `Memory`. */
  readonly inMemory = new WeakSet<Volume>();

  find(podUid: string, name: string): Volume | undefined {
    return this.#ofPods.get(podUid)?.get(name);
  }

  /** @param lasting the key of a volume that outlives the pod */
  add(podUid: string, name: string, lasting?: string): Volume {
    const volume = this.#lasting.get(lasting ?? '') ?? new Volume();
    if (lasting !== undefined) {
      this.#lasting.set(lasting, volume);
    }
    getOrInsert(this.#ofPods, podUid, () => new Map()).set(name, volume);
    return volume;
  }

  /** A reboot loses the volumes that are in memory, and the kubelet makes empty ones. */
  loseMemory(): void {
    for (const volumes of this.#ofPods.values()) {
      for (const [name, volume] of volumes) {
        if (this.inMemory.has(volume)) {
          volumes.delete(name);
        }
      }
    }
  }

  removePod(podUid: string): void {
    this.#ofPods.delete(podUid);
  }

  /** What the runtime makes of `mountsOf`. */
  mounted({ pod, mounts }: ContainerSpec): readonly VolumeMount[] {
    return mounts.map(({ hostPath, containerPath, readOnly }) => {
      const [name = '', ...rest] = hostPath.split('/');
      const subPath = resolvePath('/', rest.join('/'));
      const volume = this.find(pod.uid, name) ?? new Volume();
      if (volume.get(subPath) === undefined) {
        volume.set(subPath, directory(0o777));
      }
      // A bind mount keeps the files that were there, while the kubelet puts new ones in their place.
      const isKept = readOnly && subPath !== '/';
      return { path: containerPath, volume: isKept ? volume.copy() : volume, subPath, isReadOnly: readOnly };
    });
  }
}

const hasPayload = ({ configMap, secret, downwardAPI, projected }: VolumeSpec): boolean =>
  (configMap ?? secret ?? downwardAPI ?? projected) !== undefined;

/** A mount's `hostPath` is the name of its volume, and its subPath. */
export function mountsOf(
  { pod, container }: ContainerInputs,
  environment: ContainerSpec['environment'],
): ContainerSpec['mounts'] {
  return (container.volumeMounts ?? []).map((mount) => ({
    hostPath: `${mount.name}/${subPathOf(mount, (name) => environment.get(name)) ?? ''}`,
    containerPath: resolvePath('/', mount.mountPath),
    readOnly:
      mount.readOnly === true || (pod.spec?.volumes ?? []).some((each) => each.name === mount.name && hasPayload(each)),
    propagation: 'private',
  }));
}

/** Reads the values of `fileKeyRef` variables. */
export const fileValues =
  (disk: NodeDisk) =>
  async ({ pod }: ContainerInputs) =>
  ({ volumeName, path, key }: { volumeName: string; path: string; key: string }): string | undefined => {
    const entry = disk.find(pod.metadata.uid, volumeName)?.get(resolvePath('/', path));
    if (entry === undefined) {
      throw new ContainerConfigError(`couldn't parse env file: ${path} does not exist`);
    }
    return envFileValue(entry.text, key);
  };

interface VolumeSources {
  readonly disk: NodeDisk;
  readonly payloads: Parameters<typeof volumePayload>[2];
  readonly client: ApiClient;
  readonly reportStatus: () => Promise<void>;
}

export function simulatedVolumes(sources: VolumeSources, onTearDown: (podUid: string) => void): typeof hollowVolumes {
  const { disk } = sources;
  const attached = new AttachedVolumes(sources.client, sources.reportStatus);
  const setUp = async (pod: BoundPod, notOlderThanMs: number) => {
    const { asFiles, asDevice } = volumeUse(pod);
    const volumes = (pod.spec?.volumes ?? []).filter(({ name }) => asFiles.has(name) || asDevice.has(name));
    const failures: ReturnType<typeof setUpFailure>[] = [];
    for (const volume of volumes) {
      try {
        await attached.verify(pod, volume);
        await setUpVolume(pod, volume, sources, notOlderThanMs);
      } catch (cause) {
        failures.push(setUpFailure(volume, cause));
      }
    }
    return { ready: new Map(), failures };
  };
  return {
    ...hollowVolumes,
    setUp,
    get inUse() {
      return attached.inUse;
    },
    release: (podUid) => attached.release(podUid),
    async tearDown(podUid) {
      await attached.release(podUid);
      disk.removePod(podUid);
      onTearDown(podUid);
    },
  };
}

/** Only a pod with such a volume needs a periodic sync, since no other volume can change unnoticed. */
export function hasChangingVolume(pod: BoundPod): boolean {
  return (pod.spec?.volumes ?? []).some((volume) => !isTokenVolume(volume) && hasPayload(volume));
}

/** The volume that admission gives every pod. */
const isTokenVolume = ({ name }: VolumeSpec): boolean => name.startsWith('kube-api-access-');

async function setUpVolume(
  pod: BoundPod,
  spec: VolumeSpec,
  sources: VolumeSources,
  notOlderThanMs: number,
): Promise<void> {
  const { disk, client, payloads } = sources;
  const { uid, namespace, name: podName } = pod.metadata;
  const known = disk.find(uid, spec.name);
  if (isTokenVolume(spec) || !hasPayload(spec)) {
    if (known !== undefined) {
      return;
    }
    const claimName = spec.ephemeral === undefined ? spec.persistentVolumeClaim?.claimName : `${podName}-${spec.name}`;
    const claim =
      claimName === undefined
        ? undefined
        : await client.get(resources.persistentvolumeclaims, claimName, { namespace });
    const volume = disk.add(uid, spec.name, claim?.metadata?.uid ?? spec.hostPath?.path);
    if (spec.emptyDir?.medium === 'Memory') {
      disk.inMemory.add(volume);
    }
    if (isTokenVolume(spec)) {
      addTokenFiles(volume, namespace);
    } else if ((claim ?? spec.hostPath ?? spec.emptyDir) === undefined) {
      volume.set('/', { ...directory(), isUnknown: true });
    }
    return;
  }
  const payload = await volumePayload(pod, spec, payloads, notOlderThanMs);
  const volume = known ?? disk.add(uid, spec.name);
  volume.remove('/');
  for (const [path, { content, mode }] of payload ?? []) {
    volume.set(`/${path}`, file(typeof content === 'string' ? content : Buffer.from(content).toString(), mode));
  }
}

/** No simulated program calls the API, so the kubelet asks for no token. */
function addTokenFiles(volume: Volume, namespace: string): void {
  volume.set('/namespace', file(namespace));
  for (const path of ['/token', '/ca.crt']) {
    volume.set(path, { ...file(''), isUnknown: true });
  }
}
