import { type Clock, pause } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { ApiLoad } from '../clients/api-load.ts';
import type { Totals } from '../clients/tally.ts';
import type { DaemonState } from '../members/member.ts';
import type { Curve } from './result.ts';

const SAMPLE_EVERY_MS = 1_000;
/** Each curve has at most this many points. The rest of a longer run is left out. */
const POINTS_MAX = 10_000;

interface Sources {
  readonly clock: Clock;
  /** The keys are the names of the clients' steps. */
  readonly clients: ReadonlyMap<string, Pick<ApiLoad, 'tally' | 'isStopped'>>;
  /** The daemons whose memory is of interest. */
  readonly daemons: () => Promise<readonly DaemonState[]>;
}

/**
 * Samples the load once a second. It asks no daemon, since a scrape of an overloaded server is slow and adds to its load.
 * So the queue is that which the clients see, and it is measured alike on Wherry and on upstream's programs.
 */
export class CurveSampler {
  readonly #sources: Sources;
  readonly #curves = new Map<string, Curve & { readonly points: [atMs: number, value: number | null][] }>();
  readonly #last = new Map<Pick<ApiLoad, 'tally'>, Totals>();
  #lastMs: number;

  constructor(sources: Sources) {
    this.#sources = sources;
    this.#lastMs = sources.clock.now();
  }

  /** Returns the curves, without those that are zero throughout. */
  get curves(): readonly Curve[] {
    return [...this.#curves.values()].filter(({ points }) => points.some(([, value]) => (value ?? 0) > 0));
  }

  async run(signal: AbortSignal): Promise<void> {
    while (await pause(this.#sources.clock, SAMPLE_EVERY_MS, signal)) {
      await this.sample();
    }
  }

  async sample(): Promise<void> {
    const { clock, clients, daemons } = this.#sources;
    const seconds = Math.max(1, clock.now() - this.#lastMs) / 1000;
    this.#lastMs = clock.now();
    for (const [name, load] of clients) {
      const { totals, waiting } = load.tally;
      const before = this.#last.get(load) ?? { served: 0, waitedMs: 0, rejected: 0, failed: 0 };
      const served = totals.served - before.served;
      const failed = totals.failed - before.failed;
      const ended = served + failed;
      this.#last.set(load, totals);

      this.#add(name, 'working', load.isStopped ? null : load.tally.clientsThat(true));
      this.#add(name, 'queue', waiting);
      // While all requests still wait, the latest ones that ended stand for them.
      const latestMs = waiting === 0 ? null : (this.#curves.get(`latency ${name}`)?.points.at(-1)?.[1] ?? null);
      this.#add(name, 'latency', ended === 0 ? latestMs : (totals.waitedMs - before.waitedMs) / ended);
      this.#add(name, 'served', served / seconds);
      this.#add(name, 'rejected', (totals.rejected - before.rejected) / seconds);
      this.#add(name, 'failed', failed / seconds);
    }
    for (const { name, memoryBytes } of await daemons()) {
      this.#add(name, 'memory', memoryBytes ?? null);
    }
  }

  #add(of: string, kind: Curve['kind'], value: number | null): void {
    const key = `${kind} ${of}`;
    const curve = getOrInsert(this.#curves, key, () => ({ of, kind, points: [] }));
    if (curve.points.length < POINTS_MAX) {
      curve.points.push([this.#lastMs, value === null ? null : Number(value.toFixed(1))]);
    }
  }
}
