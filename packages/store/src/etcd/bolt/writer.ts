import {
  BUCKET_BYTES,
  BUCKET_FLAG,
  ELEMENT_BYTES,
  fnv64,
  META_BYTES,
  META_MAGIC,
  META_VERSION,
  PAGE_BYTES,
  PAGE_HEADER_BYTES,
  PAGE_ITEMS_MAX,
  pageFlags,
  writePageHeader,
} from './pages.ts';

/** A bucket to write. `sizes` and `items` must yield the same items, in key order. */
export interface BucketSource {
  readonly name: string;
  /** Lengths of each item's key and value. */
  sizes(): Iterable<readonly [keyBytes: number, valueBytes: number]>;
  items(): Iterable<readonly [key: Buffer, value: Buffer]>;
}

/** Items measured between two yields. */
const ITEMS_PER_SLICE = 2000;
/** Size of an output chunk, unless one item is larger. */
const CHUNK_BYTES = 128 << 10;
const FREELIST_PAGE = 2;
const ROOT_PAGE = 3;
const FIRST_BUCKET_PAGE = 4;

interface BucketPlan {
  readonly source: BucketSource;
  readonly firstPage: number;
  readonly leaves: number;
  readonly keyBytesMax: number;
  /** Total of leaf and branch pages. */
  readonly pages: number;
  readonly rootPage: number;
}

/**
 * Writes a bbolt file sequentially. The meta pages come first and point to the roots, so a first pass computes the
 * layout. Only page numbers are kept between the passes.
 */
export class BoltWriter {
  readonly #sources: readonly BucketSource[];
  #plans: readonly BucketPlan[] = [];
  #pages = 0;

  /** @param sources sorted by name */
  constructor(sources: readonly BucketSource[]) {
    this.#sources = sources;
  }

  /** The file's size; valid after `measure`. */
  get sizeBytes(): number {
    return this.#pages * PAGE_BYTES;
  }

  /** First pass. Yields periodically, so that the caller can run the event loop. */
  *measure(): Generator<void, void> {
    const plans: BucketPlan[] = [];
    let page = FIRST_BUCKET_PAGE;
    for (const source of this.#sources) {
      const plan = yield* measureBucket(source, page);
      plans.push(plan);
      page += plan.pages;
    }
    this.#plans = plans;
    this.#pages = page;
  }

  /** Second pass: yields the file in chunks. Each chunk is overwritten by the next. */
  *write(): Generator<Buffer, void> {
    const pages = new PageBuffer();
    this.#meta(pages, 0);
    this.#meta(pages, 1);
    writePageHeader(pages.take(PAGE_BYTES), FREELIST_PAGE, pageFlags.freelist, 0, 0);
    this.#root(pages);
    for (const plan of this.#plans) {
      yield* writeBucket(plan, pages);
    }
    yield pages.filled();
  }

  #meta(pages: PageBuffer, id: number): void {
    const page = pages.take(PAGE_BYTES);
    writePageHeader(page, id, pageFlags.meta, 0, 0);
    const meta = page.subarray(PAGE_HEADER_BYTES);
    meta.writeUInt32LE(META_MAGIC, 0);
    meta.writeUInt32LE(META_VERSION, 4);
    meta.writeUInt32LE(PAGE_BYTES, 8);
    meta.writeBigUInt64LE(BigInt(ROOT_PAGE), 16);
    meta.writeBigUInt64LE(BigInt(FREELIST_PAGE), 32);
    meta.writeBigUInt64LE(BigInt(this.#pages), 40);
    meta.writeBigUInt64LE(BigInt(id), 48);
    meta.writeBigUInt64LE(fnv64(meta.subarray(0, META_BYTES)), META_BYTES);
  }

  #root(pages: PageBuffer): void {
    const items = this.#plans.map(({ source, rootPage }) => {
      const value = Buffer.alloc(BUCKET_BYTES);
      value.writeBigUInt64LE(BigInt(rootPage), 0);
      return [Buffer.from(source.name), value] as const;
    });
    const written = leafPage(pages, ROOT_PAGE, items, BUCKET_FLAG);
    if (written !== 1) {
      throw new Error(`Cannot write ${items.length} buckets: they must fit in a page`);
    }
  }
}

/** The output buffer, reused for a whole backup. Allocating per page would trigger constant garbage collection. */
class PageBuffer {
  #buffer = Buffer.alloc(CHUNK_BYTES + PAGE_BYTES);
  #used = 0;

  get full(): boolean {
    return this.#used >= CHUNK_BYTES;
  }

  /** Reserves `bytes` zeroed bytes for the caller to fill at once. */
  take(bytes: number): Buffer {
    if (this.#used + bytes > this.#buffer.length) {
      const larger = Buffer.alloc(this.#used + bytes);
      this.#buffer.copy(larger, 0, 0, this.#used);
      this.#buffer = larger;
    }
    const page = this.#buffer.subarray(this.#used, this.#used + bytes).fill(0);
    this.#used += bytes;
    return page;
  }

  /** Returns the bytes reserved since the last call. */
  filled(): Buffer {
    const bytes = this.#buffer.subarray(0, this.#used);
    this.#used = 0;
    return bytes;
  }
}

/** Groups items into pages, the same way in both passes. */
class LeafPacker {
  #usedBytes = PAGE_HEADER_BYTES;
  #count = 0;

  /**
   * Adds an item.
   * @returns true if it starts a new page
   */
  opensPage(keyBytes: number, valueBytes: number): boolean {
    const bytes = ELEMENT_BYTES + keyBytes + valueBytes;
    const opens = this.#count > 0 && (this.#usedBytes + bytes > PAGE_BYTES || this.#count >= PAGE_ITEMS_MAX);
    if (opens) {
      this.#usedBytes = PAGE_HEADER_BYTES;
      this.#count = 0;
    }
    this.#usedBytes += bytes;
    this.#count++;
    return opens;
  }

  /** Pages that the current leaf needs, including overflow. */
  get pages(): number {
    return Math.ceil(this.#usedBytes / PAGE_BYTES);
  }
}

function* measureBucket(source: BucketSource, firstPage: number): Generator<void, BucketPlan> {
  const packer = new LeafPacker();
  let leaves = 1;
  let pages = 0;
  let keyBytesMax = 0;
  let seen = 0;
  let open = packer.pages;
  for (const [keyBytes, valueBytes] of source.sizes()) {
    if (packer.opensPage(keyBytes, valueBytes)) {
      pages += open;
      leaves++;
    }
    open = packer.pages;
    keyBytesMax = Math.max(keyBytesMax, keyBytes);
    if (++seen % ITEMS_PER_SLICE === 0) {
      yield;
    }
  }
  pages += open;
  const rootLeaf = firstPage + pages - open;
  for (const level of branchLevels(leaves, keyBytesMax)) {
    pages += level;
  }
  const rootPage = leaves === 1 ? rootLeaf : firstPage + pages - 1;
  return { source, firstPage, leaves, keyBytesMax, pages, rootPage };
}

/** The number of branch pages on each level above the leaves, with the root's level last. */
function branchLevels(leaves: number, keyBytesMax: number): number[] {
  const levels: number[] = [];
  const perPage = Math.max(2, Math.floor((PAGE_BYTES - PAGE_HEADER_BYTES) / (ELEMENT_BYTES + keyBytesMax)));
  for (let below = leaves; below > 1;) {
    below = Math.ceil(below / perPage);
    levels.push(below);
  }
  return levels;
}

interface Child {
  readonly page: number;
  readonly firstKey: Buffer;
}

function* writeBucket(plan: BucketPlan, pages: PageBuffer): Generator<Buffer, void> {
  const packer = new LeafPacker();
  let page = plan.firstPage;
  let items: (readonly [Buffer, Buffer])[] = [];
  let children: Child[] = [];
  const close = () => {
    children.push({ page, firstKey: items[0]?.[0] ?? Buffer.alloc(0) });
    page += leafPage(pages, page, items, 0);
    items = [];
  };
  for (const item of plan.source.items()) {
    if (packer.opensPage(item[0].length, item[1].length)) {
      close();
    }
    items.push(item);
    if (pages.full) {
      yield pages.filled();
    }
  }
  close();
  for (const count of branchLevels(plan.leaves, plan.keyBytesMax)) {
    const parents: Child[] = [];
    for (let i = 0; i < count; i++) {
      // Spread evenly, so that no page is left with a single child.
      const from = Math.floor((i * children.length) / count);
      const below = children.slice(from, Math.floor(((i + 1) * children.length) / count));
      branchPage(pages, page, below);
      if (pages.full) {
        yield pages.filled();
      }
      parents.push({ page, firstKey: (below[0] as Child).firstKey });
      page++;
    }
    children = parents;
  }
  if (page !== plan.firstPage + plan.pages) {
    throw new Error(`Bucket ${plan.source.name} changed while it was written`);
  }
}

/** @returns the number of pages written */
function leafPage(
  to: PageBuffer,
  id: number,
  items: readonly (readonly [Buffer, Buffer])[],
  itemFlags: number,
): number {
  let bytes = PAGE_HEADER_BYTES + items.length * ELEMENT_BYTES;
  for (const [key, value] of items) {
    bytes += key.length + value.length;
  }
  const pages = Math.ceil(bytes / PAGE_BYTES);
  const page = to.take(pages * PAGE_BYTES);
  writePageHeader(page, id, pageFlags.leaf, items.length, pages - 1);
  let element = PAGE_HEADER_BYTES;
  let position = PAGE_HEADER_BYTES + items.length * ELEMENT_BYTES;
  for (const [key, value] of items) {
    page.writeUInt32LE(itemFlags, element);
    // The position is relative to the element header.
    page.writeUInt32LE(position - element, element + 4);
    page.writeUInt32LE(key.length, element + 8);
    page.writeUInt32LE(value.length, element + 12);
    position += key.copy(page, position);
    position += value.copy(page, position);
    element += ELEMENT_BYTES;
  }
  return pages;
}

function branchPage(to: PageBuffer, id: number, children: readonly Child[]): void {
  const page = to.take(PAGE_BYTES);
  writePageHeader(page, id, pageFlags.branch, children.length, 0);
  let element = PAGE_HEADER_BYTES;
  let position = PAGE_HEADER_BYTES + children.length * ELEMENT_BYTES;
  for (const child of children) {
    page.writeUInt32LE(position - element, element);
    page.writeUInt32LE(child.firstKey.length, element + 4);
    page.writeBigUInt64LE(BigInt(child.page), element + 8);
    position += child.firstKey.copy(page, position);
    element += ELEMENT_BYTES;
  }
}
