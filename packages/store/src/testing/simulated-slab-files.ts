import type { SlabFile, SlabFiles } from '../slabs/slab.ts';

/** Slab files in memory, so small that a few values fill one. A read overwrites the one before, as it may on a disk. */
export class SimulatedSlabFiles implements SlabFiles {
  readonly residentBytes = 0;
  readonly slabBytes = 512;
  /** The files that exist. */
  readonly contents = new Set<Buffer>();
  readonly #page = Buffer.alloc(this.slabBytes);

  write(bytes: Buffer, written: (file: SlabFile) => void): void {
    queueMicrotask(() => {
      const content = Buffer.from(bytes);
      this.contents.add(content);
      written({
        read: (offset, length) => this.#page.subarray(0, content.copy(this.#page.fill(0), 0, offset, offset + length)),
        remove: () => void this.contents.delete(content),
      });
    });
  }
}
