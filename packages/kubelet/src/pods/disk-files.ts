// The files and devices of pods and their containers, on the node's disk.

import { chmod, lstat, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { BoundPod, Container, FileKeySelector } from '@wherry/api';
import { makeFolders, readText } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { AllocatedDevices } from '../devices/device-manager.ts';
import type { RunCommand } from '../host/commands.ts';
import { unlessMissing } from '../host/errors.ts';
import { readTail } from '../host/files.ts';
import { readHostResolver } from '../network/host-resolver.ts';
import { envFileValue } from '../podspec/env-file.ts';
import { ContainerConfigError } from '../podspec/environment.ts';
import type { EffectiveSecurity } from '../podspec/security.ts';
import { type ContainerSpec, type Mount, RuntimeError } from '../runtime/runtime.ts';
import { visibleMounts } from '../volumes/mount/mount-points.ts';
import { podPaths } from '../volumes/mount/paths.ts';
import { readVolumeFile } from '../volumes/mount/volume-file.ts';
import { volumeDevices, volumeMounts } from '../volumes/volume-mounts.ts';
import type { ContainerFiles, ContainerInputs } from './container-spec.ts';
import type { PodFiles } from './pod-environment.ts';

/** @param resolvConf the path of the node's own */
export function diskPodFiles(rootDirectory: string, resolvConf: string): PodFiles {
  const pathsOf = (podUid: string) => podPaths(rootDirectory, podUid);
  return {
    hostResolver: () => readHostResolver(resolvConf),
    hostHosts: async () => readText('/etc/hosts'),
    write: (podUid, file, text) => writeMounted(pathsOf(podUid)[file], text),
    terminationMessage: ({ podUid, name, attempt, terminationLog }, bytesMax) =>
      readTail(terminationLog ?? pathsOf(podUid).terminationLog(name, attempt), bytesMax).catch(unlessMissing),
  };
}

/** Writes in place, since running containers have the file mounted. They never see an unchanged one empty. */
async function writeMounted(path: string, text: string): Promise<void> {
  await makeFolders(dirname(path), 0o750);
  await removeIfDirectory(path);
  const found = await lstat(path).catch(unlessMissing);
  const isCurrent = found?.size === Buffer.byteLength(text) && readText(path) === text;
  if (!isCurrent) {
    await writeFile(path, text);
  }
  await chmod(path, 0o644);
}

/** A runtime makes a directory where the source of a mount is missing. */
async function removeIfDirectory(path: string): Promise<void> {
  const found = await lstat(path).catch(unlessMissing);
  if (found?.isDirectory() === true) {
    await rm(path, { recursive: true });
  }
}

export interface DiskContainerFilesOptions {
  readonly rootDirectory: string;
  readonly run: RunCommand;
  readonly devices: (pod: BoundPod, container: Container) => Promise<AllocatedDevices>;
  /** The devices of the container's ResourceClaims. */
  readonly claimedDevices: (pod: BoundPod, container: Container) => Promise<AllocatedDevices>;
}

export function diskContainerFiles(options: DiskContainerFilesOptions): ContainerFiles {
  const { rootDirectory, run } = options;
  return {
    fileValues,
    async attachments(inputs, environment, security) {
      const { pod, container } = inputs;
      const lookUp = (name: string) => environment.get(name);
      const paths = podPaths(rootDirectory, pod.metadata.uid);
      const mountInputs = { pod, container, volumes: inputs.volumes, paths, run, lookUp };
      const volumes = [...(await kubeletMounts(rootDirectory, inputs)), ...(await volumeMounts(mountInputs))];
      const claimed = await options.claimedDevices(pod, container);
      // Devices come last, so that a container that fails earlier holds none.
      const granted = await options.devices(pod, container);
      return {
        environment: new Map([...granted.environment, ...environment, ...claimed.environment]),
        mounts: visibleMounts([...granted.mounts, ...volumes, ...claimed.mounts]),
        devices: [...volumeDevices(mountInputs), ...granted.devices, ...claimed.devices],
        cdiDevices: [...granted.cdiDevices, ...claimed.cdiDevices],
        annotations: granted.annotations ?? {},
        ...(await seccompProfile(security, rootDirectory)),
      };
    },
  };
}

async function fileValues({ container, volumes }: ContainerInputs): ReturnType<ContainerFiles['fileValues']> {
  const values = new Map<FileKeySelector, string | undefined>();
  for (const { valueFrom } of container.env ?? []) {
    const source = valueFrom?.fileKeyRef;
    if (source === undefined) {
      continue;
    }
    const volume = volumes.get(source.volumeName);
    const text = volume && (await readVolumeFile(volume.path, source.path));
    // As upstream, `optional` excuses only a missing key.
    if (text === undefined) {
      throw new ContainerConfigError(`couldn't parse env file: ${source.path} does not exist`);
    }
    values.set(source, envFileValue(text, source.key));
  }
  return (source) => values.get(source);
}

async function kubeletMounts(rootDirectory: string, inputs: ContainerInputs): Promise<readonly Mount[]> {
  const { pod, container } = inputs;
  const paths = podPaths(rootDirectory, pod.metadata.uid);
  const log = paths.terminationLog(container.name, inputs.attempt);
  await makeFolders(dirname(log));
  await writeFile(log, '');
  // The container must be able to write its termination message as any user.
  await chmod(log, 0o666);
  const bind = (hostPath: string, containerPath: string, readOnly = false): Mount => ({
    hostPath,
    containerPath,
    readOnly,
    propagation: 'private',
    relabel: true,
  });
  const resolvConf = bind(paths.resolvConf, '/etc/resolv.conf', container.securityContext?.readOnlyRootFilesystem);
  return [
    bind(paths.etcHosts, '/etc/hosts'),
    ...(inputs.hasResolvConf === true ? [] : [resolvConf]),
    bind(log, resolve('/', container.terminationMessagePath ?? '/dev/termination-log')),
  ];
}

/** Localhost profiles are in `<root-dir>/seccomp`, as upstream. */
async function seccompProfile(
  { seccomp, privileged }: EffectiveSecurity,
  rootDirectory: string,
): Promise<Pick<ContainerSpec, 'seccompProfile' | 'seccompPath'>> {
  if (typeof seccomp === 'string' || privileged) {
    return {};
  }
  const path = join(rootDirectory, 'seccomp', seccomp.file);
  try {
    return { seccompProfile: readText(path), seccompPath: path };
  } catch (cause) {
    // Upstream leaves reading it to the runtime.
    throw new RuntimeError('refused', `cannot load seccomp profile "${path}": ${messageOf(cause)}`, { cause });
  }
}
