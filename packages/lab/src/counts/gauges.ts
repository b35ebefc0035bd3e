import { type Resource, resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { messageOf, ownValue } from '@wherry/formats';
import type { CountQuery, Expectation, Step } from '../experiments/experiment.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import { counterOf, countSeries } from './count.ts';
import { DEFAULT_DAEMON, metricValue, type Scrape } from './metrics.ts';
import type { Point, Series } from './series.ts';

const LIST_MS_MAX = 10_000;
/** A metric is read at most this often for one expectation. Its value is unknown after that. */
const SAMPLES_MAX = 100_000;

interface Sources {
  readonly clock: Clock;
  readonly client: ApiClient;
  readonly labNamespace: string;
  readonly changesOf: (plural: string) => readonly ObjectChange[];
  /** A daemon's metrics in Prometheus' text format. */
  readonly scrape: (daemon: string) => Promise<string>;
}

interface Sampling {
  readonly points: Point[];
  readonly stop: AbortController;
  done?: Promise<void>;
  /** Why the latest sample has no value. */
  problem?: unknown;
}

/** Reads the metrics and the counts that a run's expectations need. A failure fails the expectation, not a step. */
export class Gauges {
  readonly #expect: readonly Expectation[];
  readonly #sources: Sources;
  /** The keys have the form `daemon@step`. */
  readonly #scrapes = new Map<string, Scrape>();
  readonly #samplings = new Map<Expectation, Sampling>();
  readonly #listed = new Map<Expectation, number | Error>();

  constructor(expect: readonly Expectation[], sources: Sources) {
    this.#expect = expect;
    this.#sources = sources;
  }

  /** Call it at each named step. */
  async readAt({ name: step, kind }: Step): Promise<void> {
    const concerned = this.#expect.filter(({ from, to }) => from === step || to === step);
    const metrics = concerned.filter(({ metric }) => metric !== undefined);
    for (const daemon of new Set(metrics.map((each) => each.daemon ?? DEFAULT_DAEMON))) {
      this.#scrapes.set(`${daemon}@${step}`, await this.#scrape(daemon));
    }
    for (const expectation of concerned) {
      const { from, to, everyMs, count, measure } = expectation;
      if (everyMs !== undefined && from === step) {
        this.#startSampling(expectation, everyMs);
      }
      if (to === step) {
        this.#samplings.get(expectation)?.stop.abort();
      }
      // The watch may not have brought the step's own write yet.
      if (to === step && count !== undefined && measure === 'value' && ['apply', 'delete', 'run'].includes(kind)) {
        this.#listed.set(expectation, await this.#list(count));
      }
    }
  }

  async stop(): Promise<void> {
    for (const { stop } of this.#samplings.values()) {
      stop.abort();
    }
    await Promise.all([...this.#samplings.values()].map(({ done }) => done));
  }

  scrapeAt(daemon: string, step: string): Scrape {
    return this.#scrapes.get(`${daemon}@${step}`) ?? new Error(`${daemon} was not read`);
  }

  /** The count at the expectation's last step, if that step has changed objects itself. */
  listedFor(expectation: Expectation): number | Error | undefined {
    return this.#listed.get(expectation);
  }

  /**
   * @returns undefined for a metric that is read only at its steps
   * @throws Error if the metric could never be read
   */
  seriesOf(expectation: Expectation): Series | undefined {
    const { count } = expectation;
    if (count !== undefined) {
      const { changesOf, labNamespace } = this.#sources;
      return countSeries(changesOf(count.resource), counterOf(count, labNamespace));
    }
    const sampling = this.#samplings.get(expectation);
    if (sampling?.points.every(([, value]) => value === null)) {
      throw sampling.problem;
    }
    return sampling?.points;
  }

  #startSampling(expectation: Expectation, everyMs: number): void {
    const { clock } = this.#sources;
    const { metric = '', daemon = DEFAULT_DAEMON, from = '', to, measure } = expectation;
    const first = this.scrapeAt(daemon, from);
    const sampling: Sampling = { points: [], stop: new AbortController() };
    const add = (scrape: Scrape): void => {
      try {
        const value = metricValue({ metric, daemon }, measure === 'increase' ? first : undefined, scrape);
        sampling.points.push([clock.now(), value]);
      } catch (error) {
        sampling.points.push([clock.now(), null]);
        sampling.problem = error;
      }
    };
    const sample = async (): Promise<void> => {
      add(first);
      while (sampling.points.length < SAMPLES_MAX && (await pause(clock, everyMs, sampling.stop.signal))) {
        add(await this.#scrape(daemon));
      }
      add(this.scrapeAt(daemon, to));
    };
    sampling.done = sample();
    this.#samplings.set(expectation, sampling);
  }

  #scrape(daemon: string): Promise<Scrape> {
    const failed = (error: unknown) => new Error(`cannot read the metrics of ${daemon}: ${messageOf(error)}`);
    return this.#sources.scrape(daemon).catch(failed);
  }

  async #list(query: CountQuery): Promise<number | Error> {
    const { client, clock, labNamespace } = this.#sources;
    const resource = ownValue<Resource>(resources, query.resource) ?? resources.pods;
    try {
      const { items } = await withTimeout(clock, LIST_MS_MAX, (signal) => client.list(resource, { signal }));
      return items.filter(counterOf(query, labNamespace)).length;
    } catch (error) {
      return new Error(`cannot list ${query.resource}: ${messageOf(error)}`);
    }
  }
}
