/** The unit that a disk writes atomically. */
const SECTOR_BYTES = 512;
const PAGE_BITS = 12;
const ZEROS = Buffer.alloc(64 << 10);

/** An unsynced write, which a crash may undo wholly or partly. */
interface Change {
  readonly position: number;
  /** The overwritten bytes; empty if the file only grew. */
  readonly before: Buffer;
  readonly sizeBefore: number;
  /** Whether the write contained non-zero bytes. */
  readonly isData: boolean;
  /** A sync failed, so later syncs do not write this change. */
  lost: boolean;
}

/** A file of the simulated disk. Trailing zeros take no memory. */
export class SimulatedFile {
  sizeBytes = 0;
  /** Offset of the last durable write. Data before it must never change again. */
  settledBytes = 0;
  #bytes = Buffer.alloc(0);
  #changes: Change[] = [];

  read(position = 0, sizeBytes = this.sizeBytes): Buffer {
    const bytes = Buffer.alloc(Math.max(0, Math.min(sizeBytes, this.sizeBytes - position)));
    this.#bytes.copy(bytes, 0, Math.min(position, this.#bytes.length));
    return bytes;
  }

  write(bytes: Buffer, position: number): void {
    const end = position + bytes.length;
    const sizeBefore = this.sizeBytes;
    this.sizeBytes = Math.max(sizeBefore, end);
    const isData = !isZero(bytes);
    // Zeros beyond the stored bytes need no memory.
    if (isData) {
      this.#reach(end);
    }
    const before = Buffer.from(this.#bytes.subarray(position, end));
    bytes.copy(this.#bytes, position);
    this.#changes.push({ position, before, sizeBefore, isData, lost: false });
  }

  truncate(sizeBytes: number): void {
    const before = Buffer.from(this.#bytes.subarray(sizeBytes));
    const isData = false;
    this.#changes.push({ position: sizeBytes, before, sizeBefore: this.sizeBytes, isData, lost: false });
    this.#bytes = Buffer.from(this.#bytes.subarray(0, sizeBytes));
    this.sizeBytes = sizeBytes;
  }

  /** Forgets the last change if it only overwrote the one before, so that a file that is never synced stays small. */
  mergeOverwrites(): void {
    const last = this.#changes.at(-1);
    const earlier = this.#changes.at(-2);
    if (last === undefined || earlier === undefined) {
      return;
    }
    const isSamePlace = last.position === earlier.position && last.before.length === earlier.before.length;
    // The write that made the file is kept apart, so that a crash may leave earlier content and not only none.
    if (isSamePlace && last.sizeBefore === earlier.sizeBefore) {
      this.#changes.pop();
    }
  }

  /** Makes all changes durable. */
  settle(): void {
    this.#changes = [];
  }

  /** The changes that a sync started now would cover. */
  get unsynced(): readonly Change[] {
    return [...this.#changes];
  }

  synced(covered: readonly Change[]): void {
    for (const { position, isData } of covered) {
      if (isData) {
        this.settledBytes = position;
      }
    }
    const written = (change: Change) => covered.some((other) => !other.lost && sharesPage(other, change));
    this.#changes = this.#changes.filter((change) => (change.lost ? !written(change) : !covered.includes(change)));
  }

  /** Marks changes as lost after a failed sync. */
  forget(covered: readonly Change[]): void {
    for (const change of covered) {
      change.lost = true;
    }
  }

  /** Undoes unsynced sectors: either all after some point, or a random subset. */
  crash(random: () => number): void {
    const inOrder = random() < 0.5;
    const share = random();
    for (const { position, before, sizeBefore } of this.#changes.splice(0).reverse()) {
      // The write may start in the middle of a sector.
      const ahead = position % SECTOR_BYTES;
      const sectors = before.length === 0 ? 0 : Math.ceil((ahead + before.length) / SECTOR_BYTES);
      let undone = 0;
      for (let sector = 0; sector < sectors; sector++) {
        if (inOrder ? sector < share * sectors : random() <= share) {
          continue;
        }
        undone++;
        const from = Math.max(0, sector * SECTOR_BYTES - ahead);
        const to = Math.min(before.length, (sector + 1) * SECTOR_BYTES - ahead);
        this.#reach(position + to);
        before.copy(this.#bytes, position + from, from, to);
      }
      if (undone === sectors && (sectors > 0 || random() > share)) {
        this.sizeBytes = sizeBefore;
      } else {
        this.sizeBytes = Math.max(this.sizeBytes, position + before.length);
      }
      if (this.#bytes.length > this.sizeBytes) {
        this.#bytes = Buffer.from(this.#bytes.subarray(0, this.sizeBytes));
      }
    }
  }

  flip(offset: number): void {
    this.#reach(offset + 1);
    this.#bytes[offset] = (this.#bytes[offset] ?? 0) ^ 1;
  }

  #reach(sizeBytes: number): void {
    if (sizeBytes <= this.#bytes.length) {
      return;
    }
    const grown = Buffer.alloc(Math.max(sizeBytes, Math.min(this.sizeBytes, 2 * this.#bytes.length)));
    this.#bytes.copy(grown);
    this.#bytes = grown;
  }
}

/** Whether two changes share a page. Syncing a page also writes what an earlier failed sync lost in it. */
function sharesPage(one: Change, other: Change): boolean {
  const pages = ({ position, before }: Change) => [position, position + before.length].map((at) => at >> PAGE_BITS);
  const [from = 0, to = 0] = pages(one);
  const [first = 0, last = 0] = pages(other);
  return from <= last && first <= to;
}

function isZero(bytes: Buffer): boolean {
  for (let i = 0; i < bytes.length; i += ZEROS.length) {
    const part = bytes.subarray(i, i + ZEROS.length);
    if (!part.equals(ZEROS.subarray(0, part.length))) {
      return false;
    }
  }
  return true;
}
