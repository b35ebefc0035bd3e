import type { Disk } from './disk.ts';

/** etcd's --unsafe-no-fsync. What is written survives the end of the process, but not that of the machine. */
export function withoutSync(disk: Disk): Disk {
  return {
    ...disk,
    skipsSync: true,
    syncDirectory: () => Promise.resolve(),
    async open(name) {
      const file = await disk.open(name);
      return {
        ...file,
        writeDurably: (bytes, position) => file.write(bytes, position),
        sync: () => Promise.resolve(),
      };
    },
  };
}
