import { type ApiClient, readBody } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { httpVisit, nodePortUrl, Traffic } from '@wherry/lab';
import { NODE_CARDS_MAX } from '../objects/map.ts';
import { keyOf } from '../objects/record.ts';
import type { ObjectMap, ProbeView } from '../view/view.ts';

const STATS_EVERY_MS = 3_000;
/** Two seconds of requests. */
const REQUESTS_SHOWN = 40;

/** The fields of a kubelet's /stats/summary that are used. */
interface Summary {
  readonly pods?: readonly {
    readonly podRef: { readonly namespace: string; readonly name: string };
    readonly network?: { readonly time?: string; readonly rxBytes?: number; readonly txBytes?: number };
  }[];
}

interface Counter {
  readonly atMs: number;
  readonly bytes: number;
  readonly rate: number;
}

/** The traffic of applications: what the kubelets count for each pod, and requests of its own to one Service. */
export class TrafficWatcher {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  #counters = new Map<string, Counter>();
  #probe: { readonly service: string; readonly traffic: Traffic } | undefined;

  constructor(client: ApiClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  /** @param shown the map that a page shows now, if any */
  async run(shown: () => ObjectMap | undefined, signal: AbortSignal): Promise<void> {
    while (await pause(this.#clock, STATS_EVERY_MS, signal)) {
      this.#probe?.traffic.visits.splice(0, this.#probe.traffic.visits.length - REQUESTS_SHOWN);
      const nodes = shown()?.nodes.filter(({ pods, tone }) => pods.items.length > 0 && tone !== 'bad') ?? [];
      // A node that does not answer has no figures; the map shows by other means that it is down.
      const answers = await Promise.allSettled(nodes.slice(0, NODE_CARDS_MAX).map(({ name }) => this.#summary(name)));
      const counters = new Map<string, Counter>();
      for (const { podRef, network } of answers.flatMap((each) => ('value' in each && each.value.pods) || [])) {
        const key = keyOf('pods', podRef.namespace, podRef.name);
        const now = { atMs: Date.parse(network?.time ?? ''), bytes: (network?.rxBytes ?? 0) + (network?.txBytes ?? 0) };
        const last = this.#counters.get(key) ?? { ...now, rate: 0 };
        const rate = now.atMs > last.atMs ? ((now.bytes - last.bytes) * 1000) / (now.atMs - last.atMs) : last.rate;
        counters.set(key, { ...now, rate });
      }
      this.#counters = counters;
    }
    await this.send(undefined);
  }

  async #summary(node: string): Promise<Summary> {
    const path = `/api/v1/nodes/${encodeURIComponent(node)}/proxy/stats/summary`;
    const response = await this.#client.raw({ method: 'GET', path, signal: AbortSignal.timeout(STATS_EVERY_MS) });
    return JSON.parse((await readBody(response)).toString());
  }

  get podRates(): Readonly<Record<string, number>> {
    const busy = [...this.#counters].filter(([, { rate }]) => rate >= 1);
    return Object.fromEntries(busy.map(([key, { rate }]) => [key, Math.round(rate)]));
  }

  /** Sends requests to this Service's NodePort from now on, or to none. @param service its key */
  async send(service: string | undefined): Promise<void> {
    const url = service && (await nodePortUrl(this.#client, service.replace('services/', '')));
    const previous = this.#probe;
    this.#probe = service && url ? { service, traffic: new Traffic(httpVisit(url), this.#clock) } : undefined;
    await previous?.traffic.stop();
  }

  probe({ services }: ObjectMap): ProbeView | undefined {
    if (this.#probe === undefined) return undefined;
    const { service, traffic } = this.#probe;
    const requests = traffic.visits.slice(-REQUESTS_SHOWN);
    const answers = requests.flatMap(({ answer }) => answer ?? []);
    const words = new Set(answers.flatMap((answer) => answer.split(/[^\w.-]+/)));
    const endpoints = services.items.find(({ key }) => key === service)?.endpoints.items ?? [];
    const pods = endpoints.flatMap(({ pod }) => (pod !== undefined && words.has(pod.split('/')[2] ?? '') ? [pod] : []));
    return { service, answered: answers.length, failed: requests.length - answers.length, pods };
  }
}
