import { fdatasync, writeSync } from 'node:fs';
import { open, readdir, readFile, rename, stat, statfs, unlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeFolders, systemClock } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { BackgroundSync } from './background-sync.ts';
import { DirectWriter } from './direct-writer.ts';
import type { Disk, DiskFile } from './disk.ts';

/** Up to this size, a synchronous copy to the page cache is cheaper than using the thread pool. */
const COPY_BYTES_MAX = 256 << 10;

/** Opens a directory, creating it with mode 0700 if needed. */
export async function openRealDisk(path: string): Promise<Disk> {
  await makeFolders(path, 0o700);
  const { ino } = await stat(path);
  /** A restore may replace the directory of a running member, which must then leave the new one alone. */
  const pathOf = async (name: string): Promise<string> => {
    if ((await stat(path)).ino === ino) {
      return join(path, name);
    }
    throw new Error(`Cannot use ${path}: it was replaced while this member ran. Start the member again`);
  };
  return {
    path,
    list: () => readdir(path),
    read: async (name) => readFile(await pathOf(name)),
    open: async (name) => openFile(await pathOf(name)),
    rename: async (from, to) => rename(await pathOf(from), join(path, to)),
    remove: async (name) => unlink(await pathOf(name)),
    syncDirectory: () => syncDirectory(path),
    async freeBytes() {
      const { bavail, bsize } = await statfs(path);
      return bavail * bsize;
    },
  };
}

async function openFile(path: string): Promise<DiskFile> {
  const handle = await open(path, 'r+').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') {
      throw error;
    }
    return open(path, 'wx+', 0o600);
  });
  let direct: Promise<DirectWriter | undefined> | undefined;
  let isNameDurable = false;
  const background = new BackgroundSync(systemClock, async () => {
    await handle.datasync();
    if (!isNameDurable) {
      await syncDirectoryIfPresent(dirname(path));
    }
    isNameDurable = true;
  });
  const writeAll = async (bytes: Buffer, position: number): Promise<void> => {
    for (let done = 0; done < bytes.length;) {
      const { bytesWritten } = await handle.write(bytes, done, bytes.length - done, position + done);
      done += bytesWritten;
    }
  };
  return {
    async read(position, sizeBytes) {
      const bytes = Buffer.allocUnsafeSlow(sizeBytes);
      let done = 0;
      while (done < sizeBytes) {
        const { bytesRead } = await handle.read(bytes, done, sizeBytes - done, position + done);
        if (bytesRead === 0) {
          break;
        }
        done += bytesRead;
      }
      return bytes.subarray(0, done);
    },
    size: async () => (await handle.stat()).size,
    async writeDurably(bytes, position, mayBlock = false) {
      direct ??= DirectWriter.open(path, handle.fd);
      const written = (await direct)?.write(bytes, position, mayBlock);
      if (written !== undefined) {
        await written;
        return;
      }
      // Copy to the page cache synchronously; only the fdatasync is worth a trip to the thread pool.
      if (bytes.length <= COPY_BYTES_MAX) {
        copyToCache(handle.fd, bytes, position);
      } else {
        await writeAll(bytes, position);
      }
      await dataSync(handle.fd);
    },
    async write(bytes, position) {
      (await direct)?.forget();
      await writeAll(bytes, position);
    },
    async writeLazily(bytes, position) {
      copyToCache(handle.fd, bytes, position);
      background.changed();
    },
    sync: () => handle.sync(),
    async truncate(sizeBytes) {
      (await direct)?.forget();
      await handle.truncate(sizeBytes);
    },
    async close() {
      await (await direct)?.close();
      await background.close().finally(() => handle.close());
    },
  };
}

function copyToCache(fd: number, bytes: Buffer, position: number): void {
  for (let done = 0; done < bytes.length;) {
    done += writeSync(fd, bytes, done, bytes.length - done, position + done);
  }
}

/** The callback API costs half as much as FileHandle's, and this runs for every write. */
function dataSync(fd: number): Promise<void> {
  return new Promise((resolve, reject) => {
    fdatasync(fd, (error) => (error === null ? resolve() : reject(error)));
  });
}

/** A member goes on writing to its open files when their directory is moved or removed. */
async function syncDirectoryIfPresent(path: string): Promise<void> {
  try {
    await syncDirectory(path);
  } catch (error) {
    if (!hasCode(error, 'ENOENT')) {
      throw error;
    }
  }
}

async function syncDirectory(path: string): Promise<void> {
  const handle = await open(path, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
