import type { DaemonView, LoadHistory } from '../view/view.ts';
import { countUntil, makeRoom } from './sorted.ts';

/** An older sample's figures, which change all the time, are not shown. */
export const SAMPLE_MS_MAX = 5_000;

const LOAD_MS = 300_000;

interface Sample {
  readonly atMs: number;
  readonly daemons: readonly DaemonView[];
  /** Whether a daemon's state differs from the sample before. */
  readonly isChange: boolean;
}

function stateOf({ name, state, healthy, isUnanswered, leader, raft }: DaemonView): string {
  if (state !== 'running') {
    return `${name} is ${state === 'gone' ? 'not running' : state}`;
  }
  if (isUnanswered) {
    return `${name} has not answered within 1 s`;
  }
  const role = raft?.role ?? (leader ? 'leader' : 'running');
  const term = raft?.term === undefined ? '' : ` in term ${raft.term}`;
  const health = healthy ? '' : ', and unhealthy';
  return `${name} is ${role}${term}${health}`;
}

const withoutFigures = ({ raft, rate: _, load: __, ...daemon }: DaemonView): DaemonView => ({
  ...daemon,
  ...(raft && { raft: { role: raft.role, ...(raft.term !== undefined && { term: raft.term }) } }),
});

/** The daemons over time: all recent samples, and of the older ones those in which a state changed. */
export class DaemonSamples {
  readonly #max: number;
  #samples: Sample[] = [];

  constructor(max: number) {
    this.#max = max;
  }

  get first(): Sample | undefined {
    return this.#samples[0];
  }

  get last(): Sample | undefined {
    return this.#samples.at(-1);
  }

  /** @returns a sentence about the first daemon whose state has changed, if any */
  add(atMs: number, daemons: readonly DaemonView[]): string | undefined {
    const before = new Set(this.last?.daemons.map(stateOf));
    const change = daemons.map(stateOf).find((state) => !before.has(state));
    if (this.#samples.length >= this.#max) {
      this.#samples = this.#samples.filter(({ isChange }, index) => isChange || index >= this.#max / 2);
    }
    makeRoom(this.#samples, this.#max);
    this.#samples.push({ atMs, daemons, isChange: change !== undefined });
    return change;
  }

  /** The load of the API servers in the five minutes up to this time. */
  loadUntil(untilMs: number): readonly LoadHistory[] {
    const recent = this.#samples.slice(
      countUntil(this.#samples, untilMs - LOAD_MS),
      countUntil(this.#samples, untilMs),
    );
    const servers = (recent.at(-1)?.daemons ?? []).filter(({ kind }) => kind === 'apiserver');
    return servers.map(({ name }) => ({
      daemon: name,
      points: recent.map(({ atMs, daemons }) => ({ atMs, ...daemons.find((each) => each.name === name)?.load })),
    }));
  }

  /** @returns undefined before the first sample */
  at(atMs: number): readonly DaemonView[] | undefined {
    const sample = this.#samples[countUntil(this.#samples, atMs) - 1];
    if (sample === undefined) {
      return undefined;
    }
    const isOld = atMs - sample.atMs > SAMPLE_MS_MAX;
    return isOld ? sample.daemons.map(withoutFigures) : sample.daemons;
  }
}
