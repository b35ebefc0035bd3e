// Converts a container's volumeMounts and volumeDevices for the runtime.
// Upstream: pkg/kubelet/kubelet_pods.go, makeMounts.
import { stat } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import type { Container, Pod, VolumeMount } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import type { RunCommand } from '../host/commands.ts';
import { type MountEntry, mountAt } from '../host/plan/mount-table.ts';
import { isBelow } from '../plugins/node-places.ts';
import { ContainerConfigError } from '../podspec/environment.ts';
import type { Device, Mount } from '../runtime/runtime.ts';
import type { HostVolume, HostVolumes, VolumePart } from './mount/host-volume.ts';
import { makeMountPoints, visibleMounts } from './mount/mount-points.ts';
import { mountTable } from './mount/mounts.ts';
import { assertResponsive } from './mount/network-filesystem.ts';
import type { PodPaths } from './mount/paths.ts';
import { mountSubPath, unlessUnresolvable } from './mount/sub-path.ts';
import { subPathOf } from './plan/sub-path.ts';
import { VolumeError } from './plan/volume-payload.ts';

export interface MountInputs {
  readonly pod: Pod;
  readonly container: Container;
  readonly volumes: HostVolumes;
  readonly paths: PodPaths;
  readonly run: RunCommand;
  /** The container's environment, for subPathExpr. */
  readonly lookUp: (name: string) => string | undefined;
}

interface Prepared extends MountInputs {
  /** Read once for all mounts of the container. */
  readonly table: Promise<readonly MountEntry[]>;
}

export async function volumeMounts(inputs: MountInputs): Promise<readonly Mount[]> {
  const wanted = inputs.container.volumeMounts ?? [];
  if (wanted.length === 0) return [];
  const used = wanted.map(({ name }) => volumeNamed(inputs.volumes, name, inputs.container));
  const foreignPaths = new Set(used.flatMap(({ hasPayload, path }) => (hasPayload ? [] : path)));
  const table = mountTable();
  // The engine would also hang on an unresponsive file system, and block other containers' starts.
  await assertResponsive(inputs.run, [...foreignPaths], table).catch((cause: unknown) => {
    throw cause instanceof VolumeError ? new ContainerConfigError(cause.message, { cause }) : cause;
  });
  const mounts: Mount[] = [];
  // Sequential, because subPath directories are created on the way and may be nested.
  for (const [index, mount] of wanted.entries())
    mounts.push(...(await volumeMount(mount, index, { ...inputs, table })));
  const visible = visibleMounts(mounts);
  for (const outer of visible) {
    const isWhole = [...inputs.volumes.values()].some(({ path, hasPayload }) => hasPayload && path === outer.hostPath);
    if (isWhole) await makeMountPoints(outer, visible);
  }
  return mounts;
}

export function volumeDevices({ container, volumes }: MountInputs): readonly Device[] {
  return (container.volumeDevices ?? []).map(({ name, devicePath }) => {
    const volume = volumeNamed(volumes, name, container);
    if (volume.kind !== 'device') {
      throw new ContainerConfigError(`volume "${name}" of container "${container.name}" is not a block device`);
    }
    return { hostPath: volume.path, containerPath: devicePath, readOnly: volume.readOnly };
  });
}

function volumeNamed(volumes: HostVolumes, name: string, container: Container): HostVolume {
  const volume = volumes.get(name);
  if (volume !== undefined) return volume;
  throw new ContainerConfigError(`cannot find volume "${name}" to mount into container "${container.name}"`);
}

/** The mount of the volume, and those of its parts. */
async function volumeMount(mount: VolumeMount, index: number, inputs: Prepared): Promise<readonly Mount[]> {
  const { container, volumes } = inputs;
  const volume = volumeNamed(volumes, mount.name, container);
  if (volume.kind === 'device') {
    throw new ContainerConfigError(`volume "${mount.name}" has volumeMode Block, but is specified in volumeMounts`);
  }
  // The node does not announce the feature: engines before Docker 25 lack it.
  if (mount.recursiveReadOnly === 'Enabled') {
    const problem = `volume "${mount.name}" requested recursive read-only mode, but it is not supported by the runtime`;
    throw new ContainerConfigError(`failed to resolve recursive read-only mode: ${problem}`);
  }
  await assertPresent(volume, mount);
  const { source, sub, parts } = narrowed(volume, subPathOf(mount, inputs.lookUp) ?? '');
  const table = await inputs.table;
  // The mounts of the parts would propagate to the machine, and stay there.
  const follows = parts.length > 0 && mount.mountPropagation === 'Bidirectional';
  const asFollower: VolumeMount = follows ? { ...mount, mountPropagation: 'HostToContainer' } : mount;
  const whole: Mount = {
    hostPath: await hostPathOf(source, sub, mount, index, inputs),
    containerPath: resolve('/', mount.mountPath),
    readOnly: volume.keepsOptions !== true && (mount.readOnly === true || source.readOnly),
    propagation: propagationOf(asFollower, source.path, table),
    relabel: volume.relabel === true,
  };
  const taken = (container.volumeMounts ?? []).map(({ mountPath }) => resolve('/', mountPath));
  const ofParts = parts.map(({ subPath, path, readOnly }): Mount => {
    const isShared = !readOnly && mountAt(table, path)?.shared === true;
    return {
      hostPath: path,
      containerPath: join(whole.containerPath, subPath),
      readOnly: readOnly || whole.readOnly,
      propagation: propagationOf(isShared ? mount : asFollower, path, table),
      relabel: false,
    };
  });
  // Another volume inside this one hides the parts below it.
  const inner = taken.filter((path) => path !== whole.containerPath && isBelow(path, whole.containerPath));
  return [whole, ...ofParts.filter(({ containerPath }) => !inner.some((path) => isBelow(containerPath, path)))];
}

/** What a subPath selects of a volume with parts: a path in one of them, or one that has some of them below it. */
function narrowed(
  volume: HostVolume,
  sub: string,
): { readonly source: HostVolume; readonly sub: string; readonly parts: readonly VolumePart[] } {
  const { parts = [] } = volume;
  const selected = resolve('/', sub);
  const around = parts.find(({ subPath }) => isBelow(selected, `/${subPath}`));
  if (around !== undefined) {
    const source = { ...volume, path: around.path, readOnly: volume.readOnly || around.readOnly };
    return { source, sub: relative(`/${around.subPath}`, selected), parts: [] };
  }
  const below = parts.filter(({ subPath }) => isBelow(`/${subPath}`, selected));
  return {
    source: volume,
    sub,
    parts: below.map((part) => ({ ...part, subPath: relative(selected, `/${part.subPath}`) })),
  };
}

/**
 * Docker and containerd create a missing source, and the container would run on an empty directory. Upstream's kubelet
 * is safe from that, since it gives the runtime a mount of the volume, not the volume's own path.
 */
async function assertPresent({ path, mayBeMissing }: HostVolume, { name }: VolumeMount): Promise<void> {
  if (mayBeMissing !== true && (await stat(path).catch(unlessUnresolvable)) === undefined) {
    throw new ContainerConfigError(`cannot mount volume "${name}": path "${path}" does not exist`);
  }
}

async function hostPathOf(
  volume: HostVolume,
  sub: string,
  mount: VolumeMount,
  index: number,
  inputs: Prepared,
): Promise<string> {
  const { container, paths, run, table } = inputs;
  if (!sub) return volume.path;
  try {
    const target = paths.subPath(volume.persistentName ?? mount.name, container.name, index);
    return await mountSubPath(run, volume.path, sub, target, table);
  } catch (error) {
    if (error instanceof ContainerConfigError) throw error;
    throw new ContainerConfigError(`failed to prepare subPath for volumeMount "${mount.name}": ${messageOf(error)}`, {
      cause: error,
    });
  }
}

function propagationOf(
  { mountPropagation }: VolumeMount,
  path: string,
  table: readonly MountEntry[],
): Mount['propagation'] {
  if (mountPropagation === 'Bidirectional') return 'rshared';
  if (mountPropagation !== 'HostToContainer') return 'private';
  // On a private mount there is nothing to propagate, and Docker would reject `rslave`.
  const mount = mountAt(table, path);
  return mount?.shared === true || mount?.follows === true ? 'rslave' : 'private';
}
