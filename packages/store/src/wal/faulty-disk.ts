import type { Clock, FaultRegistry } from '@wherry/daemon';
import type { Disk, DiskFile } from './disk.ts';

interface Written {
  readonly file: DiskFile;
  readonly position: number;
  readonly bytes: Buffer;
}

/** Wraps a disk so that injected disk faults apply to it. */
export function faultyDisk(disk: Disk, registry: FaultRegistry, clock: Clock): Disk {
  const effect = () => registry.of('disk')?.effect;
  let last: Written | undefined;
  registry.onChange(() => {
    if (effect() === 'corrupt' && last !== undefined) void corrupt(last);
  });
  /** Runs before each durable write or sync. */
  const beforeSync = async () => {
    const fault = registry.of('disk');
    if (fault?.effect === 'slow') await clock.sleep(fault.delayMs);
    if (fault?.effect === 'fsync') throw failure('EIO', 'i/o error, fdatasync');
  };
  const wrapFile = (file: DiskFile): DiskFile => ({
    ...file,
    async writeDurably(bytes, position, mayBlock) {
      if (effect() === 'torn') {
        await file.writeDurably(bytes.subarray(0, bytes.length >> 1), position);
        throw failure('EIO', 'the power went off in the middle of a write');
      }
      await beforeSync();
      await file.writeDurably(bytes, position, mayBlock);
      last = { file, position, bytes };
    },
    async sync() {
      await beforeSync();
      await file.sync();
    },
  });
  return {
    ...disk,
    open: async (name) => {
      // Existing files keep their preallocated space.
      if (effect() === 'full' && !(await disk.list()).includes(name)) {
        throw failure('ENOSPC', `no space left on device, open ${name}`);
      }
      return wrapFile(await disk.open(name));
    },
    freeBytes: async () => (effect() === 'full' ? 0 : disk.freeBytes()),
  };
}

/** Flips one bit in the middle of the last write. */
async function corrupt({ file, position, bytes }: Written): Promise<void> {
  const at = bytes.length >> 1;
  await file.write(Buffer.from([(bytes[at] ?? 0) ^ 1]), position + at);
}

function failure(code: string, text: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`${code}: ${text} (a fault of the failure lab)`), { code });
}
