// Upstream: pkg/registry/core/service/portallocator/allocator.go.
import { serviceUnavailable } from '@wherry/api';
import type { Random } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { readStored } from '../../cache/stored-object.ts';
import { unreadableError } from '../../cache/unreadable-objects.ts';
import { withStatusErrors } from '../../resources/object-store.ts';
import type { Storage } from '../../storage/storage.ts';
import { freeOffset } from './free-offset.ts';

const KEY = '/registry/ranges/servicenodeports';
const ATTEMPTS_MAX = 50;

export interface PortRange {
  readonly from: number;
  /** Inclusive. */
  readonly to: number;
}

/** @throws Error unless the text is `from-to` */
export function parsePortRange(text: string): PortRange {
  const [from, to] = text.split('-').map(Number);
  if (Number(to) > 65_535) throw new Error(`the port range cannot be greater than 65535: ${text}`);
  if (Number(to) < Number(from)) throw new Error(`end port cannot be less than start port: ${text}`);
  if (from === undefined || to === undefined || !(from >= 1 && to <= 65_535 && from <= to)) {
    throw new Error(`Cannot use ${JSON.stringify(text)} as node port range: it must look like 30000-32767`);
  }
  return { from, to };
}

/** The number of lowest ports that are allocated last (KEP-3668). Upstream: calculateRangeOffset. */
const staticBandOf = (count: number): number => (count <= 16 ? 0 : Math.min(Math.max(16, Math.floor(count / 32)), 128));

/** Allocates node ports in a bitmap, a RangeAllocation that all API servers update by compare-and-swap. */
export class NodePorts {
  readonly #storage: Storage;
  readonly #random: Random;
  readonly range: PortRange;
  /** Serializes this server's updates, which would otherwise only conflict with each other. */
  #queue: Promise<unknown> = Promise.resolve();
  /** The allocated ports for which the last repair found no Service. */
  #suspects: ReadonlySet<number> = new Set();

  constructor(storage: Storage, random: Random, range: PortRange) {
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
      if (has(bits, port - this.range.from)) {
        return { write: false, result: false };
      }
      set(bits, port - this.range.from, true);
      return { write: true, result: true };
    });
  }

  /** Undefined when the range is full. */
  takeAny(): Promise<number | undefined> {
    const count = this.range.to - this.range.from + 1;
    const offsets = { count, staticBand: staticBandOf(count) };
    return this.#change((bits) => {
      const isTaken = (offset: number): boolean => has(bits, offset);
      const offset = freeOffset(offsets, isTaken, (max) => this.#random.integer(max));
      if (offset === undefined) return { write: false, result: undefined };
      set(bits, offset, true);
      return { write: true, result: this.range.from + offset };
    });
  }

  release(ports: readonly number[]): Promise<void> {
    return this.#change((bits) => {
      for (const port of ports) {
        set(bits, port - this.range.from, false);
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
      const before = bits.slice();
      const suspects = new Set<number>();
      const missing = new Set<number>();
      for (let port = this.range.from; port <= this.range.to; port++) {
        const offset = port - this.range.from;
        if (has(bits, offset) && !wanted.has(port) && !this.#suspects.has(port)) suspects.add(port);
        if (!has(bits, offset) && wanted.has(port)) missing.add(port);
        set(bits, offset, wanted.has(port) || suspects.has(port));
      }
      return { write: Buffer.compare(before, bits) !== 0, result: { suspects, missing } };
    });
    this.#suspects = found.suspects;
    return found.missing;
  }

  #change<T>(change: (bits: Uint8Array) => { readonly write: boolean; readonly result: T }): Promise<T> {
    const result = this.#queue.then(() => this.#attempt(change));
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #attempt<T>(change: (bits: Uint8Array) => { readonly write: boolean; readonly result: T }): Promise<T> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const existing = await withStatusErrors(this.#storage.get(KEY));
      const bits = this.#bits(existing?.value);
      const { write, result } = change(bits);
      if (!write) {
        return result;
      }
      const value = this.#encode(bits);
      const outcome = await withStatusErrors(
        existing === undefined ? this.#storage.create(KEY, value) : this.#storage.update(KEY, value, existing.revision),
      );
      if (outcome.done) {
        return result;
      }
    }
    throw serviceUnavailable('node ports could not be allocated, too many conflicting updates');
  }

  #bits(value: Buffer | undefined): Uint8Array {
    const bytes = Math.ceil((this.range.to - this.range.from + 1) / 8);
    const bits = new Uint8Array(bytes);
    if (value !== undefined) {
      const record = readAllocation(value);
      // A bitmap of another range is ignored; the next repair rebuilds it.
      if (record.range === this.#rangeText() && record.data !== undefined) {
        bits.set(Buffer.from(record.data, 'base64').subarray(0, bytes));
      }
    }
    return bits;
  }

  #encode(bits: Uint8Array): Buffer {
    const record = {
      kind: 'RangeAllocation',
      apiVersion: 'v1',
      metadata: { creationTimestamp: null },
      range: this.#rangeText(),
      data: Buffer.from(bits).toString('base64'),
    };
    return Buffer.from(JSON.stringify(record));
  }

  #rangeText(): string {
    return `${this.range.from}-${this.range.to}`;
  }
}

interface RangeAllocation {
  readonly range: string;
  readonly data: string;
}

/** @throws StatusError 500 */
function readAllocation(value: Buffer): Partial<RangeAllocation> {
  try {
    return readStored(value).object as Partial<RangeAllocation>;
  } catch (error) {
    throw unreadableError({ key: KEY, failedStep: 'decoding', problem: messageOf(error) }, 'object');
  }
}

function has(bits: Uint8Array, index: number): boolean {
  return (((bits[index >> 3] ?? 0) >> (index & 7)) & 1) === 1;
}

function set(bits: Uint8Array, index: number, value: boolean): void {
  const byte = bits[index >> 3];
  if (byte !== undefined) {
    bits[index >> 3] = value ? byte | (1 << (index & 7)) : byte & ~(1 << (index & 7));
  }
}
