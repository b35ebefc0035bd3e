import type { ApiRequest, ApiResponse, Transport } from '@wherry/client';
import type { Random } from '@wherry/daemon';
import type { Life, Timeline, Trace } from '@wherry/simulation';
import type { Handle } from '../../../packages/apiserver/src/request/exchange.ts';
import { bytesOf, type Identity, serverRequest } from './server-request.ts';
import { WatchBody } from './watch-body.ts';

export interface NetworkConditions {
  /** Maximum one-way delay. */
  delayMsMax: number;
  /** Fractions of the requests that are lost before they arrive, and after they were handled. */
  lostBefore: number;
  lostAfter: number;
  /** Watches end after this long on average. */
  watchMs: number;
  /** Maximum additional delay of watch events. */
  watchLagMsMax: number;
  /** Fraction of the watches that fail with 410 Expired. */
  expired: number;
}

/** A request with a lost or inconclusive response: the write may have happened. */
export interface Lost {
  readonly atMs: number;
  readonly method: string;
  readonly path: string;
}

interface Client {
  readonly name: string;
  readonly identity: Identity;
  readonly life: Life;
}

const EXPIRED = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  message: 'too old resource version',
  reason: 'Expired',
  code: 410,
};

/** Three times as many as a run needs. */
const REQUESTS_MAX = 15_000;

/** The network between clients and API servers. Requests and responses may be delayed or lost. */
export class Network {
  readonly conditions: NetworkConditions;
  readonly lost: Lost[] = [];
  requests = 0;
  /** By client: kills it after this many more writes. */
  readonly killAfterWrite = new Map<string, { writes: number; kill(): void }>();
  readonly #timeline: Timeline;
  readonly #random: Random;
  readonly #trace: Trace;
  readonly #servers: { readonly life: Life; readonly handle: Handle }[] = [];
  /** The open connections of each process, which break when it dies. */
  readonly #wires = new Map<Life, Set<AbortController>>();
  readonly #cutOff = new Set<string>();

  constructor(timeline: Timeline, random: Random, trace: Trace, conditions: NetworkConditions) {
    this.#timeline = timeline;
    this.#random = random;
    this.#trace = trace;
    this.conditions = conditions;
  }

  get hasServer(): boolean {
    return this.#servers.length > 0;
  }

  serve(life: Life, handle: Handle): void {
    if (!life.isDead) this.#servers.push({ life, handle });
  }

  /** Breaks the connections of a process that has died. */
  ended(life: Life): void {
    const at = this.#servers.findIndex((server) => server.life === life);
    if (at !== -1) this.#servers.splice(at, 1);
    for (const wire of [...(this.#wires.get(life) ?? [])]) wire.abort(new Error('connection reset'));
    this.#wires.delete(life);
  }

  cutOff(client: string): void {
    this.#cutOff.add(client);
  }

  heal(client: string): void {
    this.#cutOff.delete(client);
  }

  transport(client: Client): Transport {
    return { request: (request) => this.#request(client, request), close: () => Promise.resolve() };
  }

  #request(client: Client, request: ApiRequest): Promise<ApiResponse> {
    const { signal } = request;
    if (signal?.aborted === true) return Promise.reject(signal.reason);
    const wire = new AbortController();
    const onAbort = () => wire.abort(signal?.reason);
    signal?.addEventListener('abort', onAbort, { once: true });
    this.#hold(client.life, wire);
    return raced(this.#exchange(client, request, wire), wire.signal);
  }

  async #exchange(client: Client, request: ApiRequest, wire: AbortController): Promise<ApiResponse> {
    const { conditions, requests } = this;
    const what = `${client.name}  ${request.method} ${request.path}`;
    this.requests++;
    if (this.requests === REQUESTS_MAX) this.#timeline.fail(new Error(`Too many requests, probably a loop: ${what}`));
    await this.#travel();
    const server = this.#servers[this.#random.integer(this.#servers.length)];
    if (server === undefined || this.#cutOff.has(client.name)) throw new Error('connection refused');
    if (this.#random.next() < conditions.lostBefore) throw new Error('connection reset');
    if (request.path.includes('watch=true') && this.#random.next() < conditions.expired) return json(410, EXPIRED);
    // A request in flight may still arrive after its sender died or aborted it.
    const isLate = wire.signal.aborted && this.#random.next() < 0.5;
    this.#hold(server.life, wire);
    const { signal } = isLate ? new AbortController() : wire;
    const doubt = () => void this.lost.push({ atMs: this.#timeline.nowMs, method: request.method, path: request.path });
    wire.signal.addEventListener('abort', doubt, { once: true });
    const response = await server.handle(serverRequest(client.identity, request), signal);
    const isLost = this.#random.next() < conditions.lostAfter || response.status >= 500;
    if (request.method !== 'GET' && !request.path.includes('/events')) this.#wrote(client.name);
    this.#trace.note([requests, response.status], () => `${what} → ${response.status}${isLost ? ' (lost)' : ''}`);
    if (isLost) doubt();
    if (response.kind === 'stream') {
      const body = new WatchBody(client.life, this.#random, conditions, () => this.#release(wire));
      response.run(body, wire.signal);
      wire.signal.addEventListener('abort', () => body.break(wire.signal.reason), { once: true });
      return { status: response.status, headers: lower(response.headers), body };
    }
    const bytes = await bytesOf(response);
    await client.life.sleep(this.#delayMs(), wire.signal);
    if (isLost && response.status < 500) throw new Error('connection reset');
    wire.signal.removeEventListener('abort', doubt);
    this.#release(wire);
    return { status: response.status, headers: lower(response.headers), body: once(bytes) };
  }

  #wrote(client: string): void {
    const condemned = this.killAfterWrite.get(client);
    if (condemned === undefined || --condemned.writes > 0) return;
    this.killAfterWrite.delete(client);
    condemned.kill();
  }

  #delayMs(): number {
    return this.#random.next() ** 3 * this.conditions.delayMsMax;
  }

  #travel(): Promise<void> {
    return new Promise((resolve) => void this.#timeline.after(this.#delayMs(), resolve));
  }

  #hold(life: Life, wire: AbortController): void {
    if (life.isDead) return;
    const wires = this.#wires.get(life) ?? new Set();
    this.#wires.set(life, wires.add(wire));
  }

  #release(wire: AbortController): void {
    for (const wires of this.#wires.values()) wires.delete(wire);
  }
}

function raced<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal.reason);
    signal.addEventListener('abort', onAbort, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}

function json(status: number, value: object): ApiResponse {
  return { status, headers: { 'content-type': 'application/json' }, body: once(Buffer.from(JSON.stringify(value))) };
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

function lower(headers: ApiResponse['headers']): ApiResponse['headers'] {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
}
