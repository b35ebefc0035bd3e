// The files and mounts of CSI volumes. Beside each path that a driver may have mounted is a `vol_data.json`, in upstream's
// layout, from which a restarted kubelet learns what it has to undo. A block volume has one such file for all its paths.
// Upstream: pkg/volume/csi/csi_util.go and pkg/kubelet/volumemanager/reconciler/reconstruct.go.

import { mkdir, rm, rmdir, unlink } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { type Logger, makeFolders, readTextIfExists, writeAtomically } from '@wherry/daemon';
import { explaining, hasCode, sha256 } from '@wherry/formats';
import type { RunCommand } from '../../host/commands.ts';
import { unlessMissing } from '../../host/errors.ts';
import { namesIn } from '../../host/files.ts';
import { type MountEntry, mountAt } from '../../host/plan/mount-table.ts';
import { CSI_DEVICES_FOLDER, linkDevice, removeIfEmpty } from '../mount/block-devices.ts';
import { mountsBelow, mountTable } from '../mount/mounts.ts';
import { applyFsGroup, type OwnershipOptions } from '../mount/ownership.ts';
import { podPaths, podsRoot } from '../mount/paths.ts';
import { VolumeError } from '../plan/volume-payload.ts';

/** What is in `vol_data.json`. The official kubelet does not always write the optional fields. */
export interface VolumeData {
  readonly driverName: string;
  readonly volumeHandle: string;
  readonly volumeLifecycleMode?: 'Persistent' | 'Ephemeral';
  readonly nodeName?: string;
  readonly attachmentID?: string;
  /** The volume was attached by a VolumeAttachment. Only Wherry's kubelet tells. */
  readonly attached?: boolean;
}

type StoredData = Omit<VolumeData, 'attached'> & { readonly attached?: string };

export interface VolumeRecord {
  readonly path: string;
  /** Undefined for a staging path. */
  readonly podUid: string | undefined;
  readonly data: VolumeData;
}

/** Each `path` is a staging path or a target path. */
export interface CsiDisk {
  records(): Promise<readonly VolumeRecord[]>;
  write(record: VolumeRecord): Promise<void>;
  /** @throws and keeps the record, if the path is mounted or holds files */
  remove(path: string): Promise<void>;
  /** Where else the file system at a staging path is mounted. */
  otherMounts(path: string): Promise<readonly string[]>;
  applyFsGroup(path: string, options: Pick<OwnershipOptions, 'group' | 'policy'>): Promise<void>;
  /** Whether its file system keeps SELinux labels. */
  hasLabels(path: string): Promise<boolean>;
}

const DATA_FILE = 'vol_data.json';
const DRIVERS_FOLDER = 'plugins/kubernetes.io/csi';
const STAGING_NAME = 'globalmount';

export function stagingPath(rootDirectory: string, driver: string, handle: string): string {
  return join(rootDirectory, DRIVERS_FOLDER, driver, sha256(handle).toString('hex'), STAGING_NAME);
}

/** @param name that of the PersistentVolume, or of the pod's inline volume */
export function targetPath(rootDirectory: string, podUid: string, name: string): string {
  return join(podPaths(rootDirectory, podUid).volume('csi', name), 'mount');
}

export function blockStagingPath(rootDirectory: string, name: string): string {
  return join(rootDirectory, CSI_DEVICES_FOLDER, 'staging', name);
}

export function blockTargetPath(rootDirectory: string, podUid: string, name: string): string {
  return join(rootDirectory, CSI_DEVICES_FOLDER, 'publish', name, podUid);
}

/** The staging path that goes with a record. */
export function stagingPathOf(rootDirectory: string, { path, podUid, data }: VolumeRecord): string {
  if (podUid === undefined) {
    return path;
  }
  const block = blockAt(rootDirectory, path);
  if (block !== undefined) {
    return blockStagingPath(rootDirectory, block.name);
  }
  return stagingPath(rootDirectory, data.driverName, data.volumeHandle);
}

interface BlockPath {
  /** The name of the PersistentVolume. */
  readonly name: string;
  /** Undefined for a staging path. */
  readonly podUid: string | undefined;
}

/** Undefined for a path where file systems are staged or published. */
function blockAt(rootDirectory: string, path: string): BlockPath | undefined {
  const prefix = `${join(rootDirectory, CSI_DEVICES_FOLDER)}/`;
  if (!path.startsWith(prefix)) {
    return undefined;
  }
  const [, name = '', podUid] = path.slice(prefix.length).split('/');
  return { name, podUid };
}

function blockDataFolder(rootDirectory: string, name: string): string {
  return join(rootDirectory, CSI_DEVICES_FOLDER, name, 'data');
}

export function realCsiDisk(rootDirectory: string, run: RunCommand, logger: Logger, table = mountTable): CsiDisk {
  return {
    records: () => readRecords(rootDirectory, logger),
    async write({ path, podUid, data }) {
      const block = blockAt(rootDirectory, path);
      await makeFolders(dirname(path), 0o750);
      if (block !== undefined) {
        await writeVolumeData(blockDataFolder(rootDirectory, block.name), data, block.name);
        if (podUid !== undefined) {
          await linkDevice(path, podPaths(rootDirectory, podUid).device('csi', block.name));
        }
      } else {
        await writeVolumeData(dirname(path), data, podUid === undefined ? undefined : basename(dirname(path)));
      }
      // The kubelet creates a staging path, and the driver a target path. An existing path is not examined, since only
      // the driver can repair a broken mount.
      const isMissing = podUid === undefined && !(await namesIn(dirname(path))).includes(basename(path));
      if (isMissing) {
        await mkdir(path, { mode: 0o750 });
      }
    },
    async remove(path) {
      const block = blockAt(rootDirectory, path);
      const mounts = await mountsBelow(block === undefined ? dirname(path) : path, table());
      if (mounts.length > 0) {
        throw new VolumeError(`${path} is still mounted`);
      }
      // A block volume is published on a file.
      await rmdir(path).catch((error: unknown) => (hasCode(error, 'ENOTDIR') ? unlink(path) : unlessMissing(error)));
      if (block === undefined) {
        await rm(dirname(path), { recursive: true, force: true });
      } else {
        await removeBlockRecord(rootDirectory, block);
      }
    },
    otherMounts: async (path) => otherMounts(await table(), path, rootDirectory),
    applyFsGroup: (path, options) => applyFsGroup(run, path, { ...options, readOnly: false, logger }),
    hasLabels: async (path) => mountAt(await table(), path)?.options.includes('seclabel') === true,
  };
}

/** The volume's data go with its last path. */
async function removeBlockRecord(rootDirectory: string, { name, podUid }: BlockPath): Promise<void> {
  if (podUid !== undefined) {
    await rm(podPaths(rootDirectory, podUid).device('csi', name), { force: true });
  }
  const isPublished = !(await removeIfEmpty(blockTargetPath(rootDirectory, '', name)));
  const isStaged = (await namesIn(blockStagingPath(rootDirectory, ''))).includes(name);
  if (isPublished || isStaged) {
    return;
  }
  const data = blockDataFolder(rootDirectory, name);
  await rm(data, { recursive: true, force: true });
  await removeIfEmpty(join(dirname(data), 'dev'));
  await removeIfEmpty(dirname(data));
}

/** Nodes on one machine see each other's mounts, so those of other kubelets' pods do not count. */
function otherMounts(table: readonly MountEntry[], path: string, rootDirectory: string): readonly string[] {
  const staged = table.findLast(({ point }) => point === path);
  return table
    .filter(({ device, root }) => device === staged?.device && root === staged.root)
    .map(({ point }) => point)
    .filter((point) => !point.includes(`/${DRIVERS_FOLDER}/`))
    .filter((point) => point.startsWith(`${rootDirectory}/`) || !/\/pods\/[^/]+\/volume/.test(point));
}

async function readRecords(rootDirectory: string, logger: Logger): Promise<readonly VolumeRecord[]> {
  const records: VolumeRecord[] = [];
  const skip = (path: string) => (error: unknown) => {
    logger.warn({ err: error, path }, 'Could not construct volume information');
    return undefined;
  };
  const list = async (folder: string) => (await namesIn(folder).catch(skip(folder))) ?? [];
  const read = async (path: string, podUid: string | undefined, folder = dirname(path)) => {
    const data = await readVolumeData(folder).catch(skip(path));
    if (data !== undefined) {
      records.push({ path, podUid, data });
    }
  };
  for (const uid of await namesIn(podsRoot(rootDirectory))) {
    for (const name of await list(podPaths(rootDirectory, uid).volume('csi', ''))) {
      await read(targetPath(rootDirectory, uid, name), uid);
    }
    for (const name of await list(podPaths(rootDirectory, uid).device('csi', ''))) {
      await read(blockTargetPath(rootDirectory, uid, name), uid, blockDataFolder(rootDirectory, name));
    }
  }
  for (const name of await list(blockStagingPath(rootDirectory, ''))) {
    await read(blockStagingPath(rootDirectory, name), undefined, blockDataFolder(rootDirectory, name));
  }
  const drivers = join(rootDirectory, DRIVERS_FOLDER);
  for (const driver of await namesIn(drivers)) {
    for (const hash of await list(join(drivers, driver))) {
      await read(join(drivers, driver, hash, STAGING_NAME), undefined);
    }
  }
  return records;
}

/**
 * All values are strings, or the official kubelet could not read the file, and would never unmount the volume.
 * @param specVolID the volume's name in a pod's directory
 */
async function writeVolumeData(folder: string, data: VolumeData, specVolID: string | undefined): Promise<void> {
  await makeFolders(folder, 0o750);
  const stored = { specVolID, ...data, attached: data.attached?.toString() };
  await writeAtomically(join(folder, DATA_FILE), JSON.stringify(stored), 0o666);
}

async function readVolumeData(folder: string): Promise<VolumeData | undefined> {
  const path = join(folder, DATA_FILE);
  const text = readTextIfExists(path);
  if (text === undefined) {
    return undefined;
  }
  const data = explaining(path, (): StoredData | null => JSON.parse(text));
  if (typeof data?.driverName !== 'string' || typeof data.volumeHandle !== 'string') {
    throw new Error(`${path} lacks driverName or volumeHandle`);
  }
  const { attached, ...others } = data;
  return attached === undefined ? others : { ...others, attached: attached === 'true' };
}
