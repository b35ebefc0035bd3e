// Upstream: CoreDNS, plugin/forward.

import type { Clock, Logger, Random } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { FLAG, type Query, TYPE_OPT } from '../wire/query.ts';
import { EDNS_BYTES, optRecord, withRecords } from '../wire/response.ts';
import { HEADER_BYTES, scanMessage } from '../wire/scan.ts';
import { AnswerCache } from './answer-cache.ts';
import type { Exchanges } from './exchange.ts';
import type { ForwardMetrics } from './forward-metrics.ts';
import type { ForwardPolicy } from './forward-policy.ts';
import type { Upstream } from './upstreams.ts';

/** Concurrent upstream queries, as `max_concurrent` in kubeadm's Corefile. Further ones get REFUSED. */
const IN_FLIGHT_MAX = 1000;
/** Timeouts of one attempt and of all attempts, as in CoreDNS. Clients give up after 5 s. */
const TRY_MS_MAX = 2_000;
const TOTAL_MS_MAX = 5_000;
/** How long an upstream that failed counts as unhealthy. */
const UNHEALTHY_MS = 10_000;

export type Forwarded =
  | { readonly kind: 'answer'; readonly message: Buffer; readonly ageSeconds: number }
  | { readonly kind: 'failed'; readonly reason: string }
  /** No upstream is configured. */
  | { readonly kind: 'noUpstream' }
  | { readonly kind: 'overloaded' };

/** The parts of a query that are forwarded. The client's ID and other flags are not. */
export type ForwardQuestion = Pick<Query, 'question' | 'name' | 'type' | 'edns' | 'checkingDisabled'>;

export interface ForwarderOptions {
  /** The upstreams for a name, in order of preference. Called for each query. */
  readonly upstreams: (name: string) => readonly Upstream[];
  readonly policy: ForwardPolicy;
  readonly exchanges: Exchanges;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: ForwardMetrics;
  /** @default 1000 */
  readonly inFlightMax?: number;
  /** @default 2000 */
  readonly tryMsMax?: number;
}

/** Resolves names outside the cluster through upstream resolvers. */
export class Forwarder {
  readonly #options: ForwarderOptions;
  readonly #cache: AnswerCache;
  #inFlight = 0;
  readonly #unhealthyUntilMs = new Map<string, number>();

  constructor(options: ForwarderOptions) {
    this.#options = options;
    this.#cache = new AnswerCache(options.clock);
    options.metrics.trackCacheSize(() => this.#cache.size);
  }

  async resolve(question: ForwardQuestion): Promise<Forwarded> {
    const { metrics, inFlightMax = IN_FLIGHT_MAX } = this.#options;
    const key = keyOf(question);
    const cached = this.#cache.get(key);
    if (cached !== undefined) {
      metrics.hit(cached.kind);
      return { kind: 'answer', message: cached.message, ageSeconds: cached.ageSeconds };
    }
    metrics.missed();
    if (this.#inFlight >= inFlightMax) {
      metrics.rejected();
      return { kind: 'overloaded' };
    }
    this.#inFlight++;
    try {
      return await this.#forward(key, question);
    } finally {
      this.#inFlight--;
    }
  }

  async #forward(key: string, question: ForwardQuestion): Promise<Forwarded> {
    const { policy, clock, logger, tryMsMax = TRY_MS_MAX } = this.#options;
    const deadlineMs = clock.monotonicMs() + TOTAL_MS_MAX;
    let refusal: Buffer | undefined;
    let reason = '';
    const upstreams = this.#attempts(question.name.join('.'));
    if (upstreams.length === 0) {
      return { kind: 'noUpstream' };
    }
    for (const upstream of upstreams) {
      const leftMs = deadlineMs - clock.monotonicMs();
      if (leftMs <= 0) {
        break;
      }
      try {
        const message = await this.#queryUpstream(upstream, question, Math.min(tryMsMax, leftMs));
        const rcode = message.readUInt16BE(2) & 0xf;
        if (policy.passedOver.includes(rcode)) {
          refusal ??= message;
          continue;
        }
        this.#unhealthyUntilMs.delete(hostPort(upstream));
        this.#cache.put(key, message);
        return { kind: 'answer', message, ageSeconds: 0 };
      } catch (error) {
        reason = messageOf(error);
        this.#unhealthyUntilMs.set(hostPort(upstream), clock.monotonicMs() + UNHEALTHY_MS);
        logger.debug({ upstream, reason }, 'upstream did not answer');
      }
    }
    return refusal === undefined ? { kind: 'failed', reason } : { kind: 'answer', message: refusal, ageSeconds: 0 };
  }

  #attempts(name: string): readonly Upstream[] {
    const { policy, clock, random } = this.#options;
    const nowMs = clock.monotonicMs();
    const isUnhealthy = (upstream: Upstream) => (this.#unhealthyUntilMs.get(hostPort(upstream)) ?? 0) > nowMs;
    const upstreams = this.#options.upstreams(name);
    const healthy = upstreams.filter((upstream) => !isUnhealthy(upstream));
    return policy.attempts(healthy, upstreams.filter(isUnhealthy), random);
  }

  /**
   * Queries one upstream, and repeats over TCP if the response is truncated.
   * @returns it without its OPT record
   */
  async #queryUpstream(upstream: Upstream, question: ForwardQuestion, timeoutMs: number): Promise<Buffer> {
    const { clock, random, metrics } = this.#options;
    const request = requestFor(question, random.integer(0x1_0000));
    const startMs = clock.monotonicMs();
    const accepts = (response: Buffer) => isResponseTo(request, response);
    const options = { upstream, request, timeoutMs, clock, accepts };
    const to = hostPort(upstream);
    metrics.asked(to);
    let response = await this.#options.exchanges.udp(options);
    if ((response.readUInt16BE(2) & FLAG.TRUNCATED) !== 0) {
      response = await this.#options.exchanges.tcp(options);
    }
    metrics.answered(to, response.readUInt16BE(2) & 0xf, clock.monotonicMs() - startMs);
    return withoutOpt(response);
  }
}

function hostPort({ address, port }: Upstream): string {
  return `${address}:${port}`;
}

/** The cache key. Responses depend on the DNSSEC flags, but not on the client or its UDP size. */
function keyOf({ name, type, edns, checkingDisabled }: ForwardQuestion): string {
  // A label may contain a dot, so the separator is NUL.
  return `${name.join('\0')} ${type} ${edns?.dnssecOk === true} ${checkingDisabled}`;
}

function requestFor({ question, edns, checkingDisabled }: ForwardQuestion, id: number): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt16BE(id, 0);
  header.writeUInt16BE(FLAG.RECURSION_DESIRED | (checkingDisabled ? FLAG.CHECKING_DISABLED : 0), 2);
  header.writeUInt16BE(1, 4);
  if (edns === undefined) {
    return Buffer.concat([header, question]);
  }
  header.writeUInt16BE(1, 10);
  return Buffer.concat([header, question, optRecord(EDNS_BYTES, 0, edns.dnssecOk)]);
}

function isResponseTo(request: Buffer, response: Buffer): boolean {
  const asked = scanMessage(request);
  const answered = scanMessage(response);
  if (asked?.question === undefined || answered?.question === undefined) {
    return false;
  }
  return (
    answered.id === asked.id &&
    (answered.flags & FLAG.RESPONSE) !== 0 &&
    answered.question.type === asked.question.type &&
    answered.question.class === asked.question.class &&
    answered.question.labels.join('\0').toLowerCase() === asked.question.labels.join('\0').toLowerCase()
  );
}

/** EDNS0 is hop-by-hop, so the OPT record is removed, together with any records after it. */
function withoutOpt(response: Buffer): Buffer {
  const scanned = scanMessage(response);
  if (scanned === undefined) {
    throw new Error('Cannot use a response: it is malformed');
  }
  const index = scanned.records.findIndex(({ type }) => type === TYPE_OPT);
  return withRecords(response, scanned, index === -1 ? scanned.records : scanned.records.slice(0, index));
}
