import type { ByteString } from '../schema/keys.ts';
import { hashName, KeyMap } from './key-map.ts';
import { type KeyTable, keyColumns, NO_KEY } from './key-table.ts';
import type { KeyRow } from './rows.ts';
import type { VersionTable } from './version-table.ts';

/** Keys per page before it is split in two. */
const PAGE_KEYS_MAX = 256;

/** A sorted run of keys, with totals that allow counting without visiting each key. */
interface Page {
  /** Index in `#numbered`. */
  readonly number: number;
  /** Lower bound of this page's keys, and upper bound of earlier pages. */
  readonly from: ByteString;
  readonly keys: Int32Array;
  count: number;
  /** Keys whose newest version is not a tombstone. */
  live: number;
  /** Highest modRevision of any change among these keys. */
  maxRevision: number;
}

/**
 * All keys in byte order: a hash table for lookups and sorted pages for ranges. An insert moves at most one page of row
 * numbers, and a seek is two binary searches. Upstream's counterpart: etcd, server/storage/mvcc/index.go.
 */
export class KeyIndex {
  readonly #keys: KeyTable;
  readonly #versions: VersionTable;
  readonly #map: KeyMap;
  /** The pages are sorted by `from`. */
  readonly #pages: Page[] = [];
  readonly #numbered: (Page | undefined)[] = [];
  readonly #freeNumbers: number[] = [];

  constructor(keys: KeyTable, versions: VersionTable) {
    this.#keys = keys;
    this.#versions = versions;
    this.#map = new KeyMap(keys);
    this.#pages.push(this.#makePage(''));
  }

  get size(): number {
    return this.#map.size;
  }

  find(name: ByteString): KeyRow {
    return this.#find(name, hashName(name));
  }

  /** Finds a key, creating it if needed. */
  ensure(name: ByteString): KeyRow {
    const hash = hashName(name);
    const found = this.#find(name, hash);
    return found === NO_KEY ? this.#insert(name, hash) : found;
  }

  /** Removes the key from the index without freeing its row. */
  remove(key: KeyRow): void {
    const page = this.#pageOf(key);
    const at = page.keys.indexOf(key);
    page.keys.copyWithin(at, at + 1, page.count);
    page.count--;
    this.#map.remove(key);
    // The first page is kept even when empty, so that every key has a page.
    if (page.count > 0 || page.from === '') {
      return;
    }
    this.#pages.splice(this.#pages.indexOf(page), 1);
    this.#numbered[page.number] = undefined;
    this.#freeNumbers.push(page.number);
  }

  /**
   * Records a change of a key.
   * @param live the change in the number of live keys: -1, 0 or 1
   */
  changed(key: KeyRow, revision: number, live: number): void {
    const page = this.#pageOf(key);
    page.live += live;
    if (revision > page.maxRevision) {
      page.maxRevision = revision;
    }
  }

  /**
   * Calls `visit` for each key in [start, end) in order until it returns false.
   * @param end exclusive; undefined: to the last key
   */
  walk(start: ByteString, end: ByteString | undefined, visit: (key: KeyRow) => boolean): void {
    for (let p = this.#pageAt(start); p < this.#pages.length; p++) {
      const page = this.#pages[p] as Page;
      if (end !== undefined && page.from >= end) {
        return;
      }
      const to = this.#endIn(p, end);
      for (let i = this.#startIn(page, start); i < to; i++) {
        if (!visit(page.keys[i] as KeyRow)) {
          return;
        }
      }
    }
  }

  /**
   * Counts the keys in [start, end) at `revision`. Pages unchanged since then contribute their total.
   * @param exists whether a key existed at the revision
   */
  count(start: ByteString, end: ByteString | undefined, revision: number, exists: (key: KeyRow) => boolean): number {
    let count = 0;
    for (let p = this.#pageAt(start); p < this.#pages.length; p++) {
      const page = this.#pages[p] as Page;
      if (end !== undefined && page.from >= end) {
        break;
      }
      const from = this.#startIn(page, start);
      const to = this.#endIn(p, end);
      if (from === 0 && to === page.count && page.maxRevision <= revision) {
        count += page.live;
      } else {
        for (let i = from; i < to; i++) {
          if (exists(page.keys[i] as KeyRow)) {
            count++;
          }
        }
      }
    }
    return count;
  }

  #find(name: ByteString, hash: number): KeyRow {
    const found = this.#map.find(name, hash);
    if (found !== undefined) {
      return found;
    }
    const page = this.#pages[this.#pageAt(name)] as Page;
    const at = this.#lowerBound(page, name);
    const candidate = at < page.count ? (page.keys[at] as KeyRow) : NO_KEY;
    return candidate !== NO_KEY && this.#keys.isNamed(candidate, name) ? candidate : NO_KEY;
  }

  #insert(name: ByteString, hash: number): KeyRow {
    const index = this.#pageAt(name);
    let page = this.#pages[index] as Page;
    let at = this.#lowerBound(page, name);
    if (page.count === PAGE_KEYS_MAX) {
      const upper = this.#split(index, page, at, name);
      if (upper.from <= name) {
        at -= page.count;
        page = upper;
      }
    }
    const key = this.#keys.add(name, hash);
    this.#keys.set(key, keyColumns.page, page.number);
    page.keys.copyWithin(at + 1, at, page.count);
    page.keys[at] = key;
    page.count++;
    this.#map.add(key, hash);
    return key;
  }

  /** Splits a page in the middle, or at the end if the new key goes there, so that ascending inserts fill pages. */
  #split(index: number, page: Page, insertAt: number, name: ByteString): Page {
    const middle = insertAt === page.count ? insertAt : page.count >> 1;
    const upper = this.#makePage(insertAt === page.count ? name : this.#keys.name(page.keys[middle] as KeyRow));
    upper.maxRevision = page.maxRevision;
    upper.keys.set(page.keys.subarray(middle, page.count));
    upper.count = page.count - middle;
    page.count = middle;
    for (let i = 0; i < upper.count; i++) {
      const key = upper.keys[i] as KeyRow;
      this.#keys.set(key, keyColumns.page, upper.number);
      if (!this.#versions.isDeleted(this.#keys.head(key))) {
        upper.live++;
      }
    }
    page.live -= upper.live;
    this.#pages.splice(index + 1, 0, upper);
    return upper;
  }

  #makePage(from: ByteString): Page {
    const number = this.#freeNumbers.pop() ?? this.#numbered.length;
    const page = { number, from, keys: new Int32Array(PAGE_KEYS_MAX), count: 0, live: 0, maxRevision: 0 };
    this.#numbered[number] = page;
    return page;
  }

  #pageOf(key: KeyRow): Page {
    return this.#numbered[this.#keys.get(key, keyColumns.page)] as Page;
  }

  /** Index of the page that holds or would hold `name`. */
  #pageAt(name: ByteString): number {
    let low = 0;
    let high = this.#pages.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.#pages[middle] as Page).from <= name) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  #startIn(page: Page, start: ByteString): number {
    return page.from >= start ? 0 : this.#lowerBound(page, start);
  }

  #endIn(index: number, end: ByteString | undefined): number {
    const page = this.#pages[index] as Page;
    const next = this.#pages[index + 1];
    return end === undefined || (next !== undefined && next.from <= end) ? page.count : this.#lowerBound(page, end);
  }

  /** Position of the page's first key that is ≥ `name`. */
  #lowerBound(page: Page, name: ByteString): number {
    const keys = this.#keys;
    let low = 0;
    let high = page.count;
    if (high === 0) {
      return 0;
    }
    // Fast path: keys are often inserted in ascending order.
    const last = page.keys[high - 1] as KeyRow;
    const lastCommon = keys.commonLength(last, name, 0);
    if (keys.isBefore(last, name, lastCommon)) {
      return high;
    }
    high--;
    // A key between two bounds shares their common prefix with `name`, so comparisons can skip it.
    let lowCommon = 0;
    let highCommon = lastCommon;
    while (low < high) {
      const middle = (low + high) >> 1;
      const key = page.keys[middle] as KeyRow;
      const common = keys.commonLength(key, name, Math.min(lowCommon, highCommon));
      if (keys.isBefore(key, name, common)) {
        low = middle + 1;
        lowCommon = common;
      } else {
        high = middle;
        highCommon = common;
      }
    }
    return low;
  }
}
