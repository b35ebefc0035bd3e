// Upstream: CoreDNS, plugin/cache.

import type { Clock } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import { RCODE } from '../wire/query.ts';
import { scanMessage } from '../wire/scan.ts';

/** `cache 30` of kubeadm's Corefile. */
export const TTL_SECONDS_MAX = 30;
const SERVFAIL_SECONDS = 5;
const ENTRIES_MAX = 9984;
/** Larger responses are not cached. */
const ENTRY_BYTES_MAX = 16 * 1024;
const TYPE_SOA = 6;

export interface CachedAnswer {
  readonly message: Buffer;
  readonly ageSeconds: number;
  readonly kind: 'success' | 'denial';
}

interface Entry {
  readonly message: Buffer;
  readonly kind: CachedAnswer['kind'];
  readonly storedAtMs: number;
  readonly endsAtMs: number;
}

/** An LRU cache of upstream responses, which expire by their TTL. */
export class AnswerCache {
  readonly #clock: Clock;
  readonly #entriesMax: number;
  /** Least recently used first. */
  readonly #entries = new Map<string, Entry>();

  constructor(clock: Clock, entriesMax = ENTRIES_MAX) {
    this.#clock = clock;
    this.#entriesMax = entriesMax;
  }

  get size(): number {
    return this.#entries.size;
  }

  get(key: string): CachedAnswer | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) {
      return undefined;
    }
    this.#entries.delete(key);
    const nowMs = this.#clock.monotonicMs();
    if (nowMs >= entry.endsAtMs) {
      return undefined;
    }
    this.#entries.set(key, entry);
    const ageSeconds = Math.floor((nowMs - entry.storedAtMs) / 1000);
    return { message: entry.message, kind: entry.kind, ageSeconds };
  }

  put(key: string, message: Buffer): void {
    const lifetime = message.length > ENTRY_BYTES_MAX ? undefined : lifetimeOf(message);
    if (lifetime === undefined) {
      return;
    }
    const storedAtMs = this.#clock.monotonicMs();
    const endsAtMs = storedAtMs + lifetime.ttlSeconds * 1000;
    setNewest(this.#entries, key, { message, kind: lifetime.kind, storedAtMs, endsAtMs }, this.#entriesMax);
  }
}

/**
 * RFC 2308: an answer is cached for its smallest TTL, a negative answer for its SOA's, and SERVFAIL briefly.
 * Other responses are not cached.
 */
function lifetimeOf(message: Buffer): { readonly kind: CachedAnswer['kind']; readonly ttlSeconds: number } | undefined {
  const scanned = scanMessage(message);
  if (scanned === undefined) {
    return undefined;
  }
  const { records, question, flags } = scanned;
  const rcode = flags & 0xf;
  if (rcode === RCODE.SERVFAIL) {
    return { kind: 'denial', ttlSeconds: SERVFAIL_SECONDS };
  }
  const answers = records.filter(({ section }) => section === 'answer');
  const ttls = answers.map(({ ttl }) => ttl);
  const isAnswered = answers.some(({ type }) => type === question?.type);
  if (rcode === RCODE.NOERROR && isAnswered) {
    return unlessExpired('success', ttls);
  }
  if (rcode !== RCODE.NOERROR && rcode !== RCODE.NXDOMAIN) {
    return undefined;
  }
  const soa = records.find(({ section, type }) => section === 'authority' && type === TYPE_SOA);
  if (soa === undefined || soa.end - soa.dataStart < 22) {
    return undefined;
  }
  return unlessExpired('denial', [...ttls, soa.ttl, message.readUInt32BE(soa.end - 4)]);
}

function unlessExpired(kind: CachedAnswer['kind'], ttls: readonly number[]) {
  const ttlSeconds = Math.min(TTL_SECONDS_MAX, ...ttls);
  return ttlSeconds > 0 ? { kind, ttlSeconds } : undefined;
}
