// Upstream: pkg/registry/core/service/portallocator/allocator.go.
import { serviceUnavailable } from '@wherry/api';
import type { Random } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { StorageMediaType } from '../../cache/stored-object.ts';
import { unreadableError } from '../../cache/unreadable-objects.ts';
import { withStatusErrors } from '../../resources/object-store.ts';
import { migrateNodePorts } from '../../storage/migrate.ts';
import type { Storage } from '../../storage/storage.ts';
import { freeOffset } from './free-offset.ts';
import { decodeRecord, encodeRecord } from './node-port-record.ts';
import { PortBitmap, type PortRange } from './port-bitmap.ts';

const KEY = '/registry/ranges/servicenodeports';
const ATTEMPTS_MAX = 50;

/** The number of lowest ports that are allocated last (KEP-3668). Upstream: calculateRangeOffset. */
const staticBandOf = (count: number): number => (count <= 16 ? 0 : Math.min(Math.max(16, Math.floor(count / 32)), 128));

type Change<T> = (bits: PortBitmap) => { readonly write: boolean; readonly result: T };

/** Allocates node ports in a bitmap, a RangeAllocation that all API servers update by compare-and-swap. */
export class NodePorts {
  readonly #storage: Storage;
  readonly #random: Random;
  readonly #mediaType: StorageMediaType | undefined;
  readonly range: PortRange;
  /** Serializes this server's updates, which would otherwise only conflict with each other. */
  #queue: Promise<unknown> = Promise.resolve();
  /** The allocated ports for which the last repair found no Service. */
  #suspects: ReadonlySet<number> = new Set();

  constructor(storage: Storage, random: Random, range: PortRange, mediaType?: StorageMediaType) {
    this.#mediaType = mediaType;
    this.#storage = storage;
    this.#random = random;
    this.range = range;
  }

  inRange(port: number): boolean {
    return port >= this.range.from && port <= this.range.to;
  }

  /** Returns false if the port is already allocated. */
  take(port: number): Promise<boolean> {
    return this.#change((bits) => {
      if (bits.has(port)) {
        return { write: false, result: false };
      }
      bits.set(port, true);
      return { write: true, result: true };
    });
  }

  /** Undefined when the range is full. */
  takeAny(): Promise<number | undefined> {
    const count = this.range.to - this.range.from + 1;
    const offsets = { count, staticBand: staticBandOf(count) };
    return this.#change((bits) => {
      const isTaken = (offset: number): boolean => bits.has(this.range.from + offset);
      const offset = freeOffset(offsets, isTaken, (max) => this.#random.integer(max));
      if (offset === undefined) {
        return { write: false, result: undefined };
      }
      bits.set(this.range.from + offset, true);
      return { write: true, result: this.range.from + offset };
    });
  }

  release(ports: readonly number[]): Promise<void> {
    return this.#change((bits) => {
      for (const port of ports) {
        bits.set(port, false);
      }
      return { write: ports.length > 0, result: undefined };
    });
  }

  /**
   * Allocates the ports that Services hold, and frees those that no Service held in this repair and the one before: a
   * Service that is being created has its ports before it exists. Upstream: portallocator/controller/repair.go.
   * @returns the ports that were not allocated
   */
  async repair(held: Iterable<number>): Promise<ReadonlySet<number>> {
    const wanted = new Set(held);
    const found = await this.#change((bits) => {
      const before = bits.bytes.slice();
      const suspects = new Set<number>();
      const missing = new Set<number>();
      for (let port = this.range.from; port <= this.range.to; port++) {
        if (bits.has(port) && !wanted.has(port) && !this.#suspects.has(port)) {
          suspects.add(port);
        }
        if (!bits.has(port) && wanted.has(port)) {
          missing.add(port);
        }
        bits.set(port, wanted.has(port) || suspects.has(port));
      }
      return { write: Buffer.compare(before, bits.bytes) !== 0, result: { suspects, missing } };
    });
    this.#suspects = found.suspects;
    return found.missing;
  }

  #change<T>(change: Change<T>): Promise<T> {
    const result = this.#queue.then(() => this.#attempt(change));
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #attempt<T>(change: Change<T>): Promise<T> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const existing = await withStatusErrors(this.#storage.get(KEY));
      const record = existing === undefined ? undefined : this.#read(existing.value);
      const ports = record?.ports ?? new PortBitmap(this.range);
      const { write, result } = change(ports);
      if (!write && !record?.isOutdated) {
        return result;
      }
      const value = encodeRecord(ports, this.#mediaType);
      const outcome = await withStatusErrors(
        existing === undefined ? this.#storage.create(KEY, value) : this.#storage.update(KEY, value, existing.revision),
      );
      if (outcome.done) {
        return result;
      }
    }
    throw serviceUnavailable('node ports could not be allocated, too many conflicting updates');
  }

  /** @throws StatusError 500 */
  #read(value: Buffer): { readonly ports: PortBitmap; readonly isOutdated: boolean } {
    try {
      const migrated = migrateNodePorts(value);
      return { ports: decodeRecord(migrated, this.range), isOutdated: migrated !== value };
    } catch (error) {
      throw unreadableError({ key: KEY, failedStep: 'decoding', problem: messageOf(error) }, 'object');
    }
  }
}
