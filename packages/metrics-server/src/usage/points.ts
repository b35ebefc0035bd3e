// Parses the Prometheus text of a kubelet's /metrics/resource.

/** One reading of a node's or container's CPU counter and memory gauge. */
export interface Point {
  readonly atMs: number;
  /** Undefined for a node. */
  readonly startedAtMs: number | undefined;
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** By container name. Containers with an incomplete reading are left out. */
export type PodPoints = ReadonlyMap<string, Point>;

export interface NodePoints {
  readonly node: Point | undefined;
  /** By `namespace/name`. */
  readonly pods: ReadonlyMap<string, PodPoints>;
}

interface Draft {
  atMs?: number;
  startedAtMs?: number;
  cpuSeconds?: number;
  memoryBytes?: number;
}

const line = /^([a-z_]+)(?:\{(.*)\})? (\S+)(?: (\d+))?$/;
const label = /([a-z_]+)="((?:[^"\\]|\\.)*)"/g;

function pointOf({ atMs, cpuSeconds, memoryBytes, startedAtMs }: Draft): readonly Point[] {
  if (atMs === undefined || cpuSeconds === undefined || memoryBytes === undefined) return [];
  return [{ atMs, cpuSeconds, memoryBytes, startedAtMs }];
}

/** Stores a sample in the draft. Other series are ignored. */
function take(draft: Draft, series: string, value: number, atMs: number): void {
  if (series === 'cpu_usage_seconds_total') Object.assign(draft, { cpuSeconds: value, atMs });
  else if (series === 'memory_working_set_bytes') draft.memoryBytes = value;
  else if (series === 'start_time_seconds') draft.startedAtMs = value * 1000;
}

/** @param nowMs the time of samples that have no timestamp */
export function parsePoints(text: string, nowMs: number): NodePoints {
  const node: Draft = {};
  const pods = new Map<string, Map<string, Draft>>();
  for (const row of text.split('\n')) {
    const found = row.startsWith('#') ? null : line.exec(row);
    if (found === null) continue;
    const [, name = '', labels = '', value = '', time] = found;
    const atMs = time === undefined ? nowMs : Number(time);
    if (name.startsWith('node_')) take(node, name.slice('node_'.length), Number(value), atMs);
    if (!name.startsWith('container_')) continue;
    const named = Object.fromEntries([...labels.matchAll(label)].map(([, key = '', text = '']) => [key, text]));
    const { container = '', namespace = '', pod = '' } = named;
    const key = `${namespace}/${pod}`;
    const containers = pods.get(key) ?? new Map<string, Draft>();
    pods.set(key, containers);
    const draft = containers.get(container) ?? {};
    containers.set(container, draft);
    take(draft, name.slice('container_'.length), Number(value), atMs);
  }
  return {
    node: pointOf(node)[0],
    pods: new Map(
      [...pods].map(([key, containers]) => [
        key,
        new Map([...containers].flatMap(([name, draft]) => pointOf(draft).map((point) => [name, point] as const))),
      ]),
    ),
  };
}
