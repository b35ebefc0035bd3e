import { get } from 'node:http';
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';

const INTERVAL_MS = 50;
/** Together with `INTERVAL_MS`, this bounds the requests in flight. */
const REQUEST_TIMEOUT_MS = 3_000;
/** How many requests make up the current state: one second's worth. */
const RECENT = 20;
const ANSWER_CHARACTERS_MAX = 200;

/** One request to the application. */
export interface TrafficRequest {
  readonly sentMs: number;
  /** The start of the response body; absent if the request failed. */
  readonly answer?: string;
  /** How long the answer took. */
  readonly tookMs?: number;
}

/** Sends twenty requests a second to an application, each on a new connection so that each is load-balanced again. */
export class Traffic {
  /** In order of completion. */
  readonly visits: TrafficRequest[] = [];
  readonly #clock: Clock;
  readonly #stop = new AbortController();
  readonly #done: Promise<void>;

  /** Starts sending immediately. */
  constructor(url: string, clock: Clock) {
    this.#clock = clock;
    this.#done = this.#sendRequests(url);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** How many of the last twenty requests failed; undefined until twenty have completed. */
  get recentFailures(): number | undefined {
    if (this.visits.length < RECENT) return undefined;
    return this.visits.slice(-RECENT).filter(({ answer }) => answer === undefined).length;
  }

  async #sendRequests(url: string): Promise<void> {
    const inFlight = new Set<Promise<unknown>>();
    while (await pause(this.#clock, INTERVAL_MS, this.#stop.signal)) {
      const sentMs = this.#clock.now();
      const visit: Promise<unknown> = fetchBody(url).then((answer) => {
        this.visits.push(answer === undefined ? { sentMs } : { sentMs, answer, tookMs: this.#clock.now() - sentMs });
        inFlight.delete(visit);
      });
      inFlight.add(visit);
    }
    await Promise.all(inFlight);
  }
}

function fetchBody(url: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const request = get(url, { agent: false, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => {
        text = (text + chunk).slice(0, ANSWER_CHARACTERS_MAX);
      });
      response.on('close', () => resolve(response.complete && response.statusCode === 200 ? text : undefined));
    });
    request.on('error', () => resolve(undefined));
  });
}

/**
 * The URL of a Service's first NodePort on the first real node.
 * @param service `namespace/name`
 * @throws Error when the Service has no NodePort, or there is no node
 */
export async function nodePortUrl(client: ApiClient, service: string): Promise<string> {
  const [namespace = '', name = ''] = service.split('/');
  const port = (await client.get(resources.services, name, { namespace })).spec?.ports?.[0]?.nodePort;
  if (port === undefined) throw new Error(`Service ${service} has no node port: give it the type NodePort`);
  const { items } = await client.list(resources.nodes, { labelSelector: 'type!=hollow' });
  const address = items[0]?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (address === undefined) throw new Error(`There is no node by which to reach Service ${service}`);
  return `http://${formatHostPort(address, port)}/`;
}
