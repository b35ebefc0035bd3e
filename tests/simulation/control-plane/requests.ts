import { expired } from '@wherry/api';
import { type ApiRequest, type ApiResponse, connectionError, type Transport, WholeBody } from '@wherry/client';
import { ChunkQueue, type NetworkHost, type World } from '@wherry/simulation';

export interface RequestConditions {
  /** Maximum delay of a request, and of its response. */
  readonly delayMsMax: number;
  /** Fractions of the requests that are lost before they arrive, and after they were handled. */
  readonly lostBefore: number;
  readonly lostAfter: number;
  /** Watches end within this time. */
  readonly watchMsMax: number;
  /** Maximum delay of watch events. */
  readonly watchLagMsMax: number;
  /** Fraction of the watches that fail with 410 Expired. */
  readonly expired: number;
}

/** A write that has no answer, or none that says whether it took effect. */
export interface OpenWrite {
  readonly request: ApiRequest;
  readonly host: NetworkHost;
  hasFailed: boolean;
}

/** Several times as many as a run needs. */
const REQUESTS_MAX = 30_000;
const readerGone = new Error('the watch is not read any more');

/** Stands between each daemon and its connection to the API, to lose, delay and observe single requests. */
export class Requests {
  /** Undefined while there are no faults. */
  conditions: RequestConditions | undefined;
  count = 0;
  readonly open = new Set<OpenWrite>();
  /** The machines whose new requests are refused. Their watches go on. */
  readonly refused = new Set<string>();
  /** Called when a write has been handled, before its sender knows. */
  onWrite: (machine: string) => void = () => undefined;
  readonly #world: World;
  /** For each open watch, how to schedule its early end. */
  readonly #watches = new Set<() => void>();

  constructor(world: World) {
    this.#world = world;
    world.wrapTransport = (transport, host) => ({
      request: (request) => this.#request(transport, host, request),
      close: () => transport.close(),
    });
  }

  /** The conditions apply to the watches that are open, too. */
  worsen(conditions: RequestConditions): void {
    this.conditions = conditions;
    for (const endLater of this.#watches) {
      endLater();
    }
  }

  async #request(transport: Transport, host: NetworkHost, request: ApiRequest): Promise<ApiResponse> {
    const { random, timeline, trace } = this.#world;
    const { conditions } = this;
    const { method, path } = request;
    const happens = (share = 0) => share > 0 && random.next() < share;
    const delay = () => conditions && host.life.sleep(this.#skewed(conditions.delayMsMax), request.signal);
    const what = `${host.machine}  ${method} ${path}`;
    if (++this.count === REQUESTS_MAX) {
      timeline.fail(new Error(`Too many requests, probably a loop: ${what}`));
    }
    await delay();
    if (this.refused.has(host.machine)) {
      throw connectionError('ECONNREFUSED', 'the request is refused');
    }
    if (happens(conditions?.lostBefore)) {
      throw connectionError('ECONNRESET', 'the request is lost');
    }
    if (path.includes('watch=true')) {
      return happens(conditions?.expired) ? gone() : this.#watch(transport, host, request);
    }

    const write = { request, host, hasFailed: false };
    const isWrite = method !== 'GET' && !path.includes('/events');
    if (isWrite) {
      this.open.add(write);
    }
    try {
      const response = await transport.request(request);
      if (isWrite) {
        this.onWrite(host.machine);
      }
      const isLost = happens(conditions?.lostAfter);
      trace.note([response.status], () => `${what} → ${response.status}${isLost ? ' (lost)' : ''}`);
      await delay();
      if (isLost || host.life.isDead) {
        throw connectionError('ECONNRESET', 'the response is lost');
      }
      if (response.status < 500) {
        this.open.delete(write);
      }
      return response;
    } finally {
      write.hasFailed = true;
    }
  }

  /** Events arrive in order but late, and the stream ends early. */
  async #watch(transport: Transport, { life }: NetworkHost, request: ApiRequest): Promise<ApiResponse> {
    const ended = new AbortController();
    const signal = AbortSignal.any([ended.signal, request.signal ?? ended.signal]);
    const response = await transport.request({ ...request, signal });
    if (response.status !== 200) {
      return response;
    }
    const body = new ChunkQueue(() => {
      this.#watches.delete(endLater);
      ended.abort(readerGone);
    });
    let sent = Promise.resolve();
    const send = (deliver: () => unknown): void => {
      const due = this.conditions && life.sleep(this.#skewed(this.conditions.watchLagMsMax));
      sent = sent.then(() => due).then(() => void deliver());
    };
    const forward = async (): Promise<void> => {
      for await (const chunk of response.body) {
        send(() => body.write(chunk));
      }
      send(() => body.end());
    };
    const endLater = (): void => {
      if (this.conditions === undefined) {
        return;
      }
      const afterMs = this.#world.random.next() * this.conditions.watchMsMax;
      life.setTimer(afterMs, () => this.conditions && send(() => body.end()));
    };
    forward().catch((error: unknown) => body.end(error));
    this.#watches.add(endLater);
    endLater();
    return { ...response, body };
  }

  /** Most delays are short. */
  #skewed(msMax: number): number {
    const share = this.#world.random.next();
    return share * share * share * msMax;
  }
}

function gone(): ApiResponse {
  const body = new WholeBody(Buffer.from(JSON.stringify(expired('too old resource version').status)));
  return { status: 410, headers: { 'content-type': 'application/json' }, body };
}
