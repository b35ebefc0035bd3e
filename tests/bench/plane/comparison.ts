import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { printRows, type Row } from '../figures.ts';
import type { Daemon } from './commands.ts';
import { type Make, MeasuredDaemons } from './measured-daemons.ts';
import { profiled } from './profile.ts';

/** Flags of all benchmarks that compare control planes, for `parseArgs`. */
export const comparisonFlags = {
  repeats: { type: 'string', default: '3' },
  /** Measures only Wherry, to try a change. */
  alone: { type: 'boolean', default: false },
  /** A Wherry daemon to profile in each measurement. Implies `--alone`, since profiling slows it down. */
  profile: { type: 'string' },
} as const;

interface Chosen {
  readonly repeats: string;
  readonly alone: boolean;
  readonly profile?: string | undefined;
}

/** The rows that one measurement gives, by the names of its figures. */
export type Figures<K extends string> = Readonly<Record<K, Omit<Row, 'ours' | 'peer'>>>;

/**
 * Measures control planes in interleaved runs, so that background load affects all alike. Prints the table at the end.
 */
export class Comparison implements AsyncDisposable {
  readonly planes: MeasuredDaemons[] = [];
  readonly #peer: Make;
  readonly #chosen: Chosen;
  readonly #rows: Row[] = [];

  static async of(subjects: readonly Make[], peer: Make, chosen: Chosen): Promise<Comparison> {
    const comparison = new Comparison(peer, chosen);
    const isAlone = chosen.alone || chosen.profile !== undefined;
    const other: readonly Make[] = process.env.WHERRY_BENCH_CHECKOUT === undefined ? [] : ['other-checkout'];
    for (const make of isAlone ? subjects.slice(0, 1) : [...subjects, ...other, peer]) {
      if (make === 'official' && (await officialApiServerProgram()) === undefined) {
        process.stderr.write('No official programs here, so no peer: set WHERRY_OFFICIAL_DIR\n');
      } else {
        comparison.planes.push(await MeasuredDaemons.prepare(make));
      }
    }
    return comparison;
  }

  private constructor(peer: Make, chosen: Chosen) {
    this.#peer = peer;
    this.#chosen = chosen;
  }

  async measure<K extends string>(
    figures: Figures<K>,
    take: (plane: MeasuredDaemons) => Promise<Readonly<Record<NoInfer<K>, number>>>,
  ): Promise<void> {
    const { planes } = this;
    const names = Object.keys(figures) as K[];
    const taken = new Map(planes.map(({ make }) => [make, [] as Readonly<Record<K, number>>[]]));
    for (let repeat = 0; repeat < Number(this.#chosen.repeats); repeat++) {
      for (const plane of planes) {
        const values = await take(plane);
        taken.get(plane.make)?.push(values);
        const told = names.map((name) => `${figures[name].what.trim()}: ${values[name].toFixed(2)}`);
        process.stderr.write(`  ${plane.make}: ${told.join('; ')}\n`);
      }
    }
    for (const name of names) {
      const series = (make: Make) => taken.get(make)?.map((values) => values[name]) ?? [];
      const peer = taken.has(this.#peer) ? { peer: { name: this.#peer, series: series(this.#peer) } } : {};
      for (const make of taken.keys()) {
        const other = make === planes[0]?.make ? {} : { what: `    the same, ${make}`, goal: '' };
        if (make !== this.#peer) {
          this.#rows.push({ ...figures[name], ...other, ours: series(make), ...peer });
        }
      }
    }
  }

  /** Marks the part of a measurement that `--profile` covers. */
  observed<T>(plane: MeasuredDaemons, work: () => Promise<T>): Promise<T> {
    const { profile } = this.#chosen;
    return profile === undefined ? work() : profiled(plane.pid(profile as Daemon), work);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    printRows(this.#rows);
    for (const plane of this.planes) {
      await plane[Symbol.asyncDispose]();
    }
  }
}
