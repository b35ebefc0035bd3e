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
import { mountViews, type View } from './mount/read-only-views.ts';
import { existingSubPath, mountSubPath, unlessUnresolvable } from './mount/sub-path.ts';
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

interface PlannedMount extends Mount {
  readonly isSystem: boolean;
}

export async function volumeMounts(inputs: MountInputs): Promise<readonly Mount[]> {
  const wanted = inputs.container.volumeMounts ?? [];
  if (wanted.length === 0) {
    return [];
  }
  const used = wanted.map(({ name }) => volumeNamed(inputs.volumes, name, inputs.container));
  const foreignPaths = new Set(used.flatMap(({ hasPayload, path }) => (hasPayload ? [] : path)));
  const table = mountTable();
  // The engine would also hang on an unresponsive file system, and block other containers' starts.
  await assertResponsive(inputs.run, [...foreignPaths], table).catch((cause: unknown) => {
    throw cause instanceof VolumeError ? new ContainerConfigError(cause.message, { cause }) : cause;
  });
  const mounts: Mount[] = [];
  // Sequential, because subPath directories are created on the way and may be nested.
  for (const [index, mount] of wanted.entries()) {
    mounts.push(...(await volumeMount(mount, index, { ...inputs, table })));
  }
  const visible = visibleMounts(mounts);
  for (const outer of visible) {
    const isWhole = [...inputs.volumes.values()].some(({ path, hasPayload }) => hasPayload && path === outer.hostPath);
    if (isWhole) {
      await makeMountPoints(outer, visible);
    }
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
  if (volume !== undefined) {
    return volume;
  }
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
  const target = inputs.paths.subPath(volume.persistentName ?? mount.name, container.name, index);
  const containerPath = resolve('/', mount.mountPath);
  const readOnly = volume.keepsOptions !== true && (mount.readOnly === true || source.readOnly);
  // The mounts of the parts would propagate to the machine, and stay there.
  const asFollower: VolumeMount =
    mount.mountPropagation === 'Bidirectional' ? { ...mount, mountPropagation: 'HostToContainer' } : mount;
  const whole: PlannedMount = {
    hostPath: await hostPathOf(source, sub, mount, target, inputs),
    containerPath,
    readOnly,
    propagation: propagationOf(parts.length > 0 ? asFollower : mount, source.path, table),
    relabel: volume.relabel === true,
    isSystem: source.isSystem === true,
  };
  const ofParts = parts.map((part): PlannedMount => {
    const hasParts = parts.some((other) => other !== part && isBelow(other.subPath, part.subPath));
    const isShared = !part.readOnly && !hasParts && mountAt(table, part.path)?.shared === true;
    return {
      hostPath: part.path,
      containerPath: join(containerPath, part.subPath),
      readOnly: part.readOnly || mount.readOnly === true || volume.readOnly,
      propagation: propagationOf(isShared ? mount : asFollower, part.path, table),
      relabel: false,
      isSystem: part.isSystem,
    };
  });
  // Another volume inside this one hides the parts below it.
  const taken = (container.volumeMounts ?? []).map(({ mountPath }) => resolve('/', mountPath));
  const inner = taken.filter((path) => path !== containerPath && isBelow(path, containerPath));
  const visible = ofParts.filter((part) => !inner.some((path) => isBelow(part.containerPath, path)));
  return withViews([whole, ...visible], target, inputs).catch((cause: unknown) => {
    throw new ContainerConfigError(`cannot mount volume "${mount.name}" read-only: ${messageOf(cause)}`, { cause });
  });
}

/** Replaces each folder of the machine's system with a read-only view of it. A file has no mounts below it, and needs none. */
async function withViews(
  planned: readonly PlannedMount[],
  target: string,
  { run, table }: Prepared,
): Promise<readonly Mount[]> {
  const mounts: Mount[] = [];
  const views: View[] = [];
  for (const [index, { isSystem, ...mount }] of planned.entries()) {
    if (!isSystem) {
      mounts.push(mount);
      continue;
    }
    const isFolder = (await stat(mount.hostPath)).isDirectory();
    const hostPath = isFolder ? `${target}-${index}` : mount.hostPath;
    if (isFolder) {
      views.push({ folder: mount.hostPath, target: hostPath });
    }
    mounts.push({ ...mount, hostPath, readOnly: true, propagation: 'private' });
  }
  await mountViews(run, views, table);
  return mounts;
}

/** What a subPath selects of a volume with parts: a path in one of them, or one that has some of them below it. */
function narrowed(
  volume: HostVolume,
  sub: string,
): { readonly source: HostVolume; readonly sub: string; readonly parts: readonly VolumePart[] } {
  const { parts = [] } = volume;
  const selected = resolve('/', sub);
  const below = parts
    .filter(({ subPath }) => `/${subPath}` !== selected && isBelow(`/${subPath}`, selected))
    .map((part) => ({ ...part, subPath: relative(selected, `/${part.subPath}`) }));
  const around = parts.findLast(({ subPath }) => isBelow(selected, `/${subPath}`));
  if (around === undefined) {
    return { source: volume, sub, parts: below };
  }
  const { path, readOnly, isSystem } = around;
  const source = { ...volume, path, readOnly: volume.readOnly || readOnly, isSystem };
  return { source, sub: relative(`/${around.subPath}`, selected), parts: below };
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
  target: string,
  { run, table }: Prepared,
): Promise<string> {
  if (!sub) {
    return volume.path;
  }
  try {
    if (volume.isSystem === true) {
      return await existingSubPath(volume.path, sub);
    }
    return await mountSubPath(run, volume.path, sub, target, table);
  } catch (error) {
    if (error instanceof ContainerConfigError) {
      throw error;
    }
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
  if (mountPropagation === 'Bidirectional') {
    return 'rshared';
  }
  if (mountPropagation !== 'HostToContainer') {
    return 'private';
  }
  // On a private mount there is nothing to propagate, and Docker would reject `rslave`.
  const mount = mountAt(table, path);
  return mount?.shared === true || mount?.follows === true ? 'rslave' : 'private';
}
