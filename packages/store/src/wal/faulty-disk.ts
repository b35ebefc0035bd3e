import type { Clock, FaultRegistry } from '@wherry/daemon';
import type { Disk, DiskFile } from './disk.ts';

interface Written {
  readonly file: DiskFile;
  readonly position: number;
  readonly bytes: Buffer;
}

/** Wraps a disk so that injected disk faults apply to it. */
export function faultyDisk(disk: Disk, registry: FaultRegistry, clock: Clock): Disk {
  const withEffect = (effect: string) => registry.all('disk').filter((fault) => fault.effect === effect);
  /** Whether a fault has this effect. That counts as a hit. */
  const isHit = (effect: string): boolean => {
    const faults = withEffect(effect);
    registry.countHit(...faults);
    return faults.length > 0;
  };
  let last: Written | undefined;
  /** Each fault flips one bit, however often the member starts. A process that has not written yet waits for its first write. */
  const corruptOnce = async (): Promise<void> => {
    const due = withEffect('corrupt').filter((fault) => registry.stateOf(fault)?.hits === 0);
    if (last === undefined || due.length === 0) {
      return;
    }
    registry.countHit(...due);
    await corrupt(last);
  };
  registry.onChange(() => void corruptOnce());
  /** Runs before each durable write or sync. */
  const beforeSync = async () => {
    const delaysMs = registry.all('disk').map((fault) => (fault.effect === 'slow' ? fault.delayMs : 0));
    if (isHit('slow')) {
      const ms = Math.max(...delaysMs);
      await clock.sleep(ms);
      registry.logDelay({ ms });
    }
    if (isHit('fsync')) {
      throw failure('EIO', 'i/o error, fdatasync');
    }
  };
  const wrapFile = (file: DiskFile): DiskFile => ({
    ...file,
    async writeDurably(bytes, position, mayBlock) {
      if (isHit('torn')) {
        // Not `writeDurably`, which may fill its last block with zeros: a torn write keeps the bytes that it did not reach.
        await file.write(bytes.subarray(0, bytes.length >> 1), position);
        await file.sync();
        throw failure('EIO', 'the power went off in the middle of a write');
      }
      await beforeSync();
      await file.writeDurably(bytes, position, mayBlock);
      last = { file, position, bytes };
      if (!registry.isEmpty) {
        await corruptOnce();
      }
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
      if (withEffect('full').length > 0 && !(await disk.list()).includes(name) && isHit('full')) {
        throw failure('ENOSPC', `no space left on device, open ${name}`);
      }
      return wrapFile(await disk.open(name));
    },
    freeBytes: async () => (isHit('full') ? 0 : disk.freeBytes()),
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
