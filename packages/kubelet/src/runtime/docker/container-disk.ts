// Locates a container's writable layer and log, with either of the engine's image stores.

import { existsSync } from 'node:fs';
import type Docker from 'dockerode';
import type { ContainerInspectInfo } from 'dockerode';
import { read } from '../../cgroups/cgroup-files.ts';
import { unlessSystemError } from '../../host/errors.ts';
import { mountAt, parseMountTable } from '../../host/plan/mount-table.ts';
import type { ContainerDisk } from '../runtime.ts';
import { unlessNotFound } from './errors.ts';
import { logFile } from './logs.ts';

export function diskOf(docker: Docker, info: ContainerInspectInfo, dataRoot: string): ContainerDisk {
  // With the containerd image store `Data` is null, and from Docker 29 on `GraphDriver` is absent.
  const driver: { readonly Data?: Readonly<Record<string, string>> | null } | undefined = info.GraphDriver;
  const writableLayer =
    driver?.Data?.['UpperDir'] ?? upperFolder(info.Id, info.State.Pid) ?? (() => writtenBytes(docker, info.Id));
  // Only a container with the driver `json-file` has a `LogPath`.
  return { writableLayer, log: logFile(info, dataRoot), ...(!info.LogPath && { logFormat: 'local' }) };
}

/** The upper directory of a running container's root overlay, if this process can see the engine's files. */
export function upperFolder(id: string, pid: number): string | undefined {
  try {
    // If the engine runs in another PID namespace, the PID belongs to a different process here.
    if (pid <= 0 || !read(`/proc/${pid}`, 'cgroup').includes(id)) {
      return undefined;
    }
    const options = mountAt(parseMountTable(read(`/proc/${pid}`, 'mountinfo')), '/')?.options;
    const folder = options?.find((option) => option.startsWith('upperdir='))?.slice('upperdir='.length);
    return folder !== undefined && existsSync(folder) ? folder : undefined;
  } catch (error) {
    // The container exited meanwhile.
    return unlessSystemError(error);
  }
}

/** Asks Docker for the size, for storage drivers without an overlay: btrfs, zfs, vfs. */
async function writtenBytes(docker: Docker, id: string): Promise<number> {
  // dockerode's types lack both the option and the field.
  const sized = docker.getContainer(id).inspect({ size: true } as object) as Promise<{ readonly SizeRw?: number }>;
  return Math.max(0, (await sized.catch(unlessNotFound))?.SizeRw ?? 0);
}
