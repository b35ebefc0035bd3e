import { type Clock, type Logger, type Random, shuffled } from '@wherry/daemon';
import { type Answer, decode } from 'dns-packet';
import { TTL_SECONDS_MAX } from '../forward/answer-cache.ts';
import type { Forwarder } from '../forward/forwarder.ts';
import { parseQuery, type Query, RCODE } from '../wire/query.ts';
import { encodeRefusal, encodeResponse, finish, relayed } from '../wire/response.ts';
import { typeName } from '../wire/types.ts';
import { answerQuestion, type ZoneAnswer, type ZoneConfig, type ZoneRecord } from '../zone/answer.ts';
import type { ClusterView } from '../zone/cluster-view.ts';
import { addressOfReverseName, type Labels, labelsBelow, labelsOf } from '../zone/names.ts';
import type { ServerMetrics } from './server-metrics.ts';

export interface HandlerOptions {
  readonly view: ClusterView;
  /** Whether the informers have synced. Until then, cluster names that are not found get SERVFAIL. */
  readonly isComplete: () => boolean;
  readonly zone: ZoneConfig;
  readonly forwarder: Forwarder;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: ServerMetrics;
}

export type Protocol = 'udp' | 'tcp';

/** Answers a DNS request: cluster names from the caches, and all others through the forwarder. */
export class Handler {
  readonly #options: HandlerOptions;
  readonly #zoneLabels: Labels;

  constructor(options: HandlerOptions) {
    this.#options = options;
    this.#zoneLabels = labelsOf(options.zone.clusterDomain);
  }

  /** @returns undefined when the message must be ignored */
  async handle(request: Buffer, protocol: Protocol): Promise<Buffer | undefined> {
    const { clock, metrics } = this.#options;
    const startMs = clock.monotonicMs();
    const parsed = parseQuery(request);
    if (parsed.kind === 'ignored') {
      return undefined;
    }
    const zone = this.#zoneOf(parsed.query);
    metrics.asked(zone, protocol, typeName(parsed.query?.type ?? 0));
    const response =
      parsed.kind === 'refused'
        ? encodeRefusal(parsed.rcode, parsed.header, parsed.query)
        : finish(await this.#answer(parsed.query), parsed.query, parsed.query, protocol);
    metrics.answered(zone, response.readUInt16BE(2) & 0xf, clock.monotonicMs() - startMs);
    return response;
  }

  /** The `zone` label of the metrics. */
  #zoneOf(query: Query | undefined): string {
    const isOurs = query !== undefined && labelsBelow(query.name, this.#zoneLabels) !== undefined;
    return isOurs ? `${this.#options.zone.clusterDomain}.` : '.';
  }

  async #answer(query: Query): Promise<Buffer> {
    const { view, zone, isComplete, forwarder } = this.#options;
    const answer = answerQuestion({ name: query.name, type: typeName(query.type) }, view, zone);
    if (!isComplete() && answer.kind !== 'records' && this.#mayBeInCluster(query)) {
      return failure(query, RCODE.SERVFAIL);
    }
    if (answer.kind === 'alias') {
      return this.#chase(query, answer);
    }
    if (answer.kind !== 'elsewhere') {
      return this.#local(query, answer);
    }
    const forwarded = await forwarder.resolve(query);
    switch (forwarded.kind) {
      case 'answer':
        return relayed(forwarded.message, query, forwarded.ageSeconds, TTL_SECONDS_MAX);
      case 'overloaded':
        return failure(query, RCODE.REFUSED);
      case 'failed':
        this.#options.logger.warn({ name: query.name.join('.'), reason: forwarded.reason }, 'cannot forward');
        return failure(query, RCODE.SERVFAIL);
      case 'noUpstream':
        return failure(query, RCODE.SERVFAIL);
    }
  }

  #mayBeInCluster({ name }: Query): boolean {
    return labelsBelow(name, this.#zoneLabels) !== undefined || addressOfReverseName(name) !== undefined;
  }

  #local(query: Query, answer: Exclude<ZoneAnswer, { kind: 'elsewhere' | 'alias' }>): Buffer {
    const found = answer.kind === 'records';
    return encodeResponse(query, {
      rcode: answer.kind === 'noName' ? RCODE.NXDOMAIN : RCODE.NOERROR,
      authoritative: true,
      answers: shuffledAddresses(answer.answers, this.#options.random),
      authorities: found ? [] : [answer.soa],
      additionals: found ? answer.additionals : [],
    });
  }

  /** Resolves the external target of a CNAME too, because stub resolvers expect a recursive answer. */
  async #chase(query: Query, { answers, target }: Extract<ZoneAnswer, { kind: 'alias' }>): Promise<Buffer> {
    const respond = (rcode: number, more: readonly Answer[] = [], authorities: readonly Answer[] = []) =>
      encodeResponse(query, {
        rcode,
        authoritative: true,
        answers: [...answers, ...more],
        authorities,
        additionals: [],
      });
    const forwarded = await this.#options.forwarder.resolve({
      ...query,
      name: target,
      question: questionBytes(target, query.type),
    });
    // Without an upstream, the CNAME alone is the answer.
    if (forwarded.kind === 'noUpstream') {
      return respond(RCODE.NOERROR);
    }
    const found = forwarded.kind === 'answer' ? decoded(forwarded.message) : undefined;
    return found === undefined ? respond(RCODE.SERVFAIL) : respond(found.rcode, found.answers, found.authorities);
  }
}

function failure(query: Query, rcode: number): Buffer {
  return encodeResponse(query, { rcode, authoritative: false, answers: [], authorities: [], additionals: [] });
}

/** Shuffles A and AAAA records, as CoreDNS's `loadbalance` does. CNAMEs stay first. */
function shuffledAddresses(records: readonly ZoneRecord[], random: Random): readonly ZoneRecord[] {
  const isAddress = ({ type }: ZoneRecord) => type === 'A' || type === 'AAAA';
  return [...records.filter((record) => !isAddress(record)), ...shuffled(random, records.filter(isAddress))];
}

function questionBytes(name: Labels, type: number): Buffer {
  const labels = name.flatMap((label) => [Buffer.from([label.length]), Buffer.from(label, 'latin1')]);
  const tail = Buffer.from([0, type >> 8, type & 0xff, 0, 1]);
  return Buffer.concat([...labels, tail]);
}

interface Decoded {
  readonly rcode: number;
  readonly answers: readonly Answer[];
  readonly authorities: readonly Answer[];
}

/** Decodes an upstream's records, since their compression pointers are invalid in another message. */
function decoded(message: Buffer): Decoded | undefined {
  try {
    const { answers = [], authorities = [], flags = 0 } = decode(message);
    return { rcode: flags & 0xf, answers, authorities };
  } catch (error) {
    if (error instanceof Error) {
      return undefined;
    }
    throw error;
  }
}
