import { get } from 'node:http';
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';

const EVERY_MS = 50;
/** With `EVERY_MS` it bounds the requests under way. */
const ANSWER_MS_MAX = 3_000;
/** The requests that say how things are now: a second of them. */
const RECENT = 20;
const ANSWER_CHARACTERS_MAX = 200;

/** One request of an application's user. */
export interface Visit {
  readonly sentMs: number;
  /** Its beginning; absent when there was none, or no good one. */
  readonly answer?: string;
}

/** Users of an application: twenty requests a second, each on a connection of its own, so each finds its way anew. */
export class Traffic {
  /** In the order in which they ended. */
  readonly visits: Visit[] = [];
  readonly #clock: Clock;
  readonly #stop = new AbortController();
  readonly #done: Promise<void>;

  /** Begins at once. */
  constructor(url: string, clock: Clock) {
    this.#clock = clock;
    this.#done = this.#visitAll(url);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** How many of the last twenty failed; undefined before there were so many. */
  get recentFailures(): number | undefined {
    if (this.visits.length < RECENT) return undefined;
    return this.visits.slice(-RECENT).filter(({ answer }) => answer === undefined).length;
  }

  async #visitAll(url: string): Promise<void> {
    const underWay = new Set<Promise<unknown>>();
    while (await pause(this.#clock, EVERY_MS, this.#stop.signal)) {
      const sentMs = this.#clock.now();
      const visit: Promise<unknown> = answerOf(url).then((answer) => {
        this.visits.push(answer === undefined ? { sentMs } : { sentMs, answer });
        underWay.delete(visit);
      });
      underWay.add(visit);
    }
    await Promise.all(underWay);
  }
}

function answerOf(url: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const request = get(url, { agent: false, signal: AbortSignal.timeout(ANSWER_MS_MAX) }, (response) => {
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
 * Where a Service is reached from outside: its first node port, on the first node.
 * @param service `namespace/name`
 * @throws Error when it has no node port, or there is no node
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
