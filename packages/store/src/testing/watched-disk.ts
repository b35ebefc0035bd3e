import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import type { Disk, DiskFile } from '../wal/disk.ts';

export interface WatchedDisk {
  readonly simulated: SimulatedDisk;
  readonly disk: Disk;
  /** The names under which the files were opened that are open now. */
  openFiles(): readonly string[];
  /** The name of the file of each `sync`. */
  readonly syncs: string[];
  readonly durableWrites: { readonly position: number; readonly sizeBytes: number }[];
}

/** A simulated disk on which a crash loses all that was not synced. */
export function watchedDisk(): WatchedDisk {
  const simulated = new SimulatedDisk({ random: () => 0 });
  const open = new Map<DiskFile, string>();
  const syncs: string[] = [];
  const durableWrites: WatchedDisk['durableWrites'] = [];
  const disk: Disk = {
    path: simulated.path,
    list: () => simulated.list(),
    read: (name) => simulated.read(name),
    rename: (from, to) => simulated.rename(from, to),
    remove: (name) => simulated.remove(name),
    syncDirectory: () => simulated.syncDirectory(),
    freeBytes: () => simulated.freeBytes(),
    async open(name) {
      const file = await simulated.open(name);
      open.set(file, name);
      return {
        ...file,
        writeDurably(bytes, position) {
          durableWrites.push({ position, sizeBytes: bytes.length });
          return file.writeDurably(bytes, position);
        },
        sync() {
          syncs.push(name);
          return file.sync();
        },
        async close() {
          if (!open.delete(file)) {
            throw new Error(`${name} was closed twice`);
          }
          await file.close();
        },
      };
    },
  };
  return { simulated, disk, syncs, durableWrites, openFiles: () => [...open.values()] };
}
