// File systems on local block devices: mounted on the node once (upstream's global mount), and from there into the folder of
// each pod that uses them. Who uses one is read from the kernel's table of mounts.
import { mkdir, readdir, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { CommandError, type RunCommand } from '../host/commands.ts';
import { mountsBelow, mountTable } from './mount/mounts.ts';
import { podPaths, podsRoot } from './mount/paths.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** A large disk takes a while. */
const formatMsMax = 600_000;
const fsTypeDefault = 'ext4';

export interface DeviceVolume {
  readonly name: string;
  readonly device: string;
  readonly fsType: string | undefined;
  readonly mountOptions: readonly string[];
}

const globalFolder = (rootDirectory: string): string =>
  join(rootDirectory, 'plugins/kubernetes.io/local-volume/mounts');

/** @returns where the pod finds the files */
export async function mountDevice(
  run: RunCommand,
  rootDirectory: string,
  podUid: string,
  { name, device, fsType = fsTypeDefault, mountOptions }: DeviceVolume,
): Promise<string> {
  const shared = join(globalFolder(rootDirectory), name);
  await mkdir(shared, { recursive: true, mode: 0o750 });
  if (!(await mountsBelow(shared)).includes(shared)) {
    const present = await fileSystemOn(run, device);
    if (present === undefined) await format(run, device, fsType);
    const options = ['defaults', ...mountOptions].join();
    await run('mount', ['-t', present ?? fsType, '-o', options, device, shared]);
  }
  const own = podPaths(rootDirectory, podUid).volume('local-volume', name);
  await mkdir(own, { recursive: true, mode: 0o750 });
  if (!(await mountsBelow(own)).includes(own)) await run('mount', ['--bind', shared, own]);
  return own;
}

/** Unmounts what no pod has any more. */
export async function releaseDevices(run: RunCommand, rootDirectory: string): Promise<void> {
  const folder = globalFolder(rootDirectory);
  const names = await readdir(folder).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  });
  if (names.length === 0) return;
  const table = await mountTable();
  const pods = `${podsRoot(rootDirectory)}/`;
  for (const name of names) {
    const shared = join(folder, name);
    const device = table.find(({ point }) => point === shared)?.device;
    if (device !== undefined) {
      if (table.some((entry) => entry.device === device && entry.point.startsWith(pods))) continue;
      await run('umount', [shared]);
    }
    await rmdir(shared);
  }
}

/** The type of what is on the device; undefined when it is blank. */
async function fileSystemOn(run: RunCommand, device: string): Promise<string | undefined> {
  try {
    const found = await run('blkid', ['-p', '-s', 'TYPE', '-s', 'PTTYPE', '-o', 'export', device]);
    const type = /^TYPE=(.+)$/m.exec(found)?.[1];
    if (type !== undefined) return type;
  } catch (error) {
    // Exit code 2: it found nothing that it knows.
    if (error instanceof CommandError && error.message.includes('(exit code 2)')) return undefined;
    throw error;
  }
  throw new VolumeError(`device ${device} holds data that is no file system: it is not formatted`);
}

async function format(run: RunCommand, device: string, fsType: string): Promise<void> {
  const options = fsType.startsWith('ext') ? ['-F', '-m0'] : [];
  await run(`mkfs.${fsType}`, [...options, device], { timeoutMs: formatMsMax });
}
