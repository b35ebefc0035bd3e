// The machine's capacity, identity and current usage, read from the kernel.

import { readFile, statfs } from 'node:fs/promises';
import { arch, cpus, release, totalmem } from 'node:os';
import type { NodeSystemInfo } from '@wherry/api';
import { KUBERNETES_VERSION, type Logger } from '@wherry/daemon';
import { unlessSystemError } from './errors.ts';
import type { MachineInfo } from './plan/machine.ts';

async function readOr(path: string, fallback: string): Promise<string> {
  return (await readFile(path, 'utf8').catch(unlessSystemError))?.trim() ?? fallback;
}

/** Go's name of this machine's processor architecture. */
export function goArchitecture(): string {
  return arch() === 'x64' ? 'amd64' : arch();
}

/** @param directory on the file system that holds pods' data */
export async function machineInfo(directory: string, bootId?: string): Promise<MachineInfo> {
  const disk = await statfs(directory);
  return {
    cpuMillis: machineCpuMillis(),
    memoryBytes: totalmem(),
    diskBytes: disk.blocks * disk.bsize,
    architecture: goArchitecture(),
    hasAppArmor: (await readOr('/sys/module/apparmor/parameters/enabled', 'N')) === 'Y',
    systemInfo: (runtimeVersion) => systemInfo(runtimeVersion, bootId),
  };
}

/** The text of the first file that can be read, as cAdvisor's `getInfoFromFiles`. */
export async function readBootId(files: readonly string[], logger: Logger): Promise<string> {
  for (const file of files) {
    const text = await readFile(file, 'utf8').catch(unlessSystemError);
    if (text !== undefined) {
      return text.trim();
    }
  }
  logger.warn({}, `Couldn't collect info from any of the files in "${files.join(',')}"`);
  return '';
}

/** @param bootId by default the kernel's */
export async function systemInfo(runtimeVersion: string, bootId?: string): Promise<NodeSystemInfo> {
  const osRelease = await readOr('/etc/os-release', '');
  const machineId = await readOr('/etc/machine-id', '');
  return {
    architecture: goArchitecture(),
    bootID: bootId ?? (await readOr('/proc/sys/kernel/random/boot_id', '')),
    containerRuntimeVersion: runtimeVersion,
    kernelVersion: release(),
    kubeProxyVersion: '',
    kubeletVersion: KUBERNETES_VERSION,
    machineID: machineId,
    operatingSystem: 'linux',
    osImage: /^PRETTY_NAME="?([^"\n]*)/m.exec(osRelease)?.[1] ?? 'Linux',
    systemUUID: await readOr('/sys/class/dmi/id/product_uuid', machineId),
  };
}

export interface HostUsage {
  readonly memoryAvailableBytes: number;
  readonly memoryCapacityBytes: number;
  /** Free and total bytes of the file system that holds pods' data. */
  readonly diskAvailableBytes: number;
  readonly diskCapacityBytes: number;
  readonly inodesFree: number;
  readonly inodes: number;
  readonly processes: number;
  readonly processesMax: number;
}

export async function measureHost(directory: string): Promise<HostUsage> {
  const [memory, load, pidMax, disk] = await Promise.all([
    readFile('/proc/meminfo', 'utf8'),
    readFile('/proc/loadavg', 'utf8'),
    readFile('/proc/sys/kernel/pid_max', 'utf8'),
    statfs(directory),
  ]);
  return {
    memoryAvailableBytes: Number(/^MemAvailable:\s+(\d+)/m.exec(memory)?.[1] ?? 0) * 1024,
    memoryCapacityBytes: totalmem(),
    diskAvailableBytes: disk.bavail * disk.bsize,
    diskCapacityBytes: disk.blocks * disk.bsize,
    inodesFree: disk.ffree,
    inodes: disk.files,
    processes: Number(load.split(' ')[3]?.split('/')[1] ?? 0),
    processesMax: Number(pidMax),
  };
}

export const machineCpuMillis = (): number => cpus().length * 1000;
