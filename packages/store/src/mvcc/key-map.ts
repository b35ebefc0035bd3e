import type { ByteString } from '../schema/keys.ts';
import { type KeyTable, keyColumns, NO_KEY } from './key-table.ts';
import type { KeyRow } from './rows.ts';

/** A power of two. */
const SHARDS = 256;
const SHARD_SLOTS_INITIAL = 16;
/** Keys with an identical hash to compare before giving up. Only deliberately colliding names exceed this. */
const COLLISIONS_MAX = 32;

/** A hash table with linear probing. */
interface Shard {
  keys: Int32Array;
  hashes: Int32Array;
  count: number;
}

/** Maps key names to rows. It is sharded because rehashing one table of a million keys would block the event loop. */
export class KeyMap {
  readonly #keys: KeyTable;
  readonly #shards: readonly Shard[] = Array.from({ length: SHARDS }, () => emptyShard(SHARD_SLOTS_INITIAL));
  #size = 0;

  constructor(keys: KeyTable) {
    this.#keys = keys;
  }

  get size(): number {
    return this.#size;
  }

  /** @returns undefined after too many collisions; the caller must then search the sorted index */
  find(name: ByteString, hash: number): KeyRow | undefined {
    const { keys, hashes } = this.#shardFor(hash);
    const mask = keys.length - 1;
    let collisions = 0;
    for (let slot = homeSlot(hash, mask); keys[slot] !== NO_KEY; slot = (slot + 1) & mask) {
      if (hashes[slot] !== hash) {
        continue;
      }
      const key = keys[slot] as KeyRow;
      if (this.#keys.isNamed(key, name)) {
        return key;
      }
      if (++collisions === COLLISIONS_MAX) {
        return undefined;
      }
    }
    return NO_KEY;
  }

  /** The key must not be present yet. */
  add(key: KeyRow, hash: number): void {
    const shard = this.#shardFor(hash);
    // Maximum load factor: 3/4.
    if (4 * shard.count >= 3 * shard.keys.length) {
      grow(shard);
    }
    insert(shard, key, hash);
    shard.count++;
    this.#size++;
  }

  /** Backward-shift deletion: moves up the entries that a probe would otherwise miss behind the empty slot. */
  remove(key: KeyRow): void {
    const hash = this.#keys.get(key, keyColumns.hash);
    const shard = this.#shardFor(hash);
    const { keys, hashes } = shard;
    const mask = keys.length - 1;
    let empty = homeSlot(hash, mask);
    while (keys[empty] !== key) {
      empty = (empty + 1) & mask;
    }
    for (let slot = (empty + 1) & mask; keys[slot] !== NO_KEY; slot = (slot + 1) & mask) {
      const home = homeSlot(hashes[slot] as number, mask);
      if (((slot - home) & mask) < ((slot - empty) & mask)) {
        continue;
      }
      keys[empty] = keys[slot] as number;
      hashes[empty] = hashes[slot] as number;
      empty = slot;
    }
    keys[empty] = NO_KEY;
    shard.count--;
    this.#size--;
  }

  #shardFor(hash: number): Shard {
    return this.#shards[hash & (SHARDS - 1)] as Shard;
  }
}

/** Hashes four characters per step. */
export function hashName(name: ByteString): number {
  const { length } = name;
  let hash = length;
  let i = 0;
  for (; i + 3 < length; i += 4) {
    const four =
      name.charCodeAt(i) |
      (name.charCodeAt(i + 1) << 8) |
      (name.charCodeAt(i + 2) << 16) |
      (name.charCodeAt(i + 3) << 24);
    hash = mix(hash ^ four);
  }
  for (; i < length; i++) {
    hash = mix(hash ^ name.charCodeAt(i));
  }
  return hash ^ (hash >>> 16);
}

function mix(hash: number): number {
  const product = Math.imul(hash, 0x9e3779b1 | 0);
  return product ^ (product >>> 15);
}

function emptyShard(slots: number): Shard {
  return { keys: new Int32Array(slots), hashes: new Int32Array(slots), count: 0 };
}

function grow(shard: Shard): void {
  const { keys, hashes } = shard;
  shard.keys = new Int32Array(2 * keys.length);
  shard.hashes = new Int32Array(2 * keys.length);
  for (let slot = 0; slot < keys.length; slot++) {
    const key = keys[slot] as KeyRow;
    if (key !== NO_KEY) {
      insert(shard, key, hashes[slot] as number);
    }
  }
}

function insert({ keys, hashes }: Shard, key: KeyRow, hash: number): void {
  const mask = keys.length - 1;
  let slot = homeSlot(hash, mask);
  while (keys[slot] !== NO_KEY) {
    slot = (slot + 1) & mask;
  }
  keys[slot] = key;
  hashes[slot] = hash;
}

/** Skips the low bits, which select the shard. */
function homeSlot(hash: number, mask: number): number {
  return (hash >>> 8) & mask;
}
