// Parses the Prometheus text of a kubelet's /metrics/resource.
import { getOrInsert } from '@wherry/formats';

/** One reading of a node's or container's CPU counter and memory gauge. */
export interface Point {
  readonly atMs: number;
  /** Undefined for a node. */
  readonly startedAtMs: number | undefined;
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** The keys are the names of containers. Containers with an incomplete reading are left out. */
export type PodPoints = ReadonlyMap<string, Point>;

export interface NodePoints {
  readonly node: Point | undefined;
  /** The keys are `namespace/name`. */
  readonly pods: ReadonlyMap<string, PodPoints>;
}

interface Draft {
  atMs?: number;
  startedAtMs?: number;
  cpuSeconds?: number;
  memoryBytes?: number;
}

const line = /^(node|container)_([a-z_]+)(?:\{(.*)\})? (\S+)(?: (\d+))?$/gm;
const label = /([a-z_]+)="((?:[^"\\]|\\.)*)"/g;

function pointOf({ atMs, cpuSeconds, memoryBytes, startedAtMs }: Draft): readonly Point[] {
  if (atMs === undefined || cpuSeconds === undefined || memoryBytes === undefined) {
    return [];
  }
  return [{ atMs, cpuSeconds, memoryBytes, startedAtMs }];
}

/** Stores a sample in the draft. Other series are ignored. */
function take(draft: Draft, series: string, value: number, atMs: number): void {
  if (series === 'cpu_usage_seconds_total') {
    Object.assign(draft, { cpuSeconds: value, atMs });
  } else if (series === 'memory_working_set_bytes') {
    draft.memoryBytes = value;
  } else if (series === 'start_time_seconds') {
    draft.startedAtMs = value * 1000;
  }
}

/** @param nowMs the time of samples that have no timestamp */
export function parsePoints(text: string, nowMs: number): NodePoints {
  const node: Draft = {};
  /** The drafts are keyed by the text of their labels, which a container's series have in common. */
  const drafts = new Map<string, Draft>();
  const pods = new Map<string, Map<string, Draft>>();
  const draftOf = (labels: string): Draft => {
    const named = new Map([...labels.matchAll(label)].map(([, key = '', value = '']) => [key, value]));
    const containers = getOrInsert(pods, `${named.get('namespace') ?? ''}/${named.get('pod') ?? ''}`, () => new Map());
    // A copy, because V8 keeps the whole text alive for a substring of it.
    return getOrInsert(containers, JSON.parse(JSON.stringify(named.get('container') ?? '')) as string, () => ({}));
  };
  for (const [, owner, series = '', labels = '', value, time] of text.matchAll(line)) {
    const draft = owner === 'node' ? node : getOrInsert(drafts, labels, () => draftOf(labels));
    take(draft, series, Number(value), time === undefined ? nowMs : Number(time));
  }
  const points = new Map<string, PodPoints>();
  for (const [key, containers] of pods) {
    const complete = new Map<string, Point>();
    for (const [name, draft] of containers) {
      for (const point of pointOf(draft)) {
        complete.set(name, point);
      }
    }
    points.set(key, complete);
  }
  return { node: pointOf(node)[0], pods: points };
}
