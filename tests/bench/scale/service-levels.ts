/** One series of the histogram `apiserver_request_duration_seconds`. */
interface Calls {
  readonly verb: string;
  readonly resource: string;
  readonly scope: string;
  /** Cumulative counts by upper bound in seconds. */
  readonly buckets: ReadonlyMap<number, number>;
}

interface Level {
  readonly what: string;
  readonly atMostSeconds: number;
  readonly includes: (calls: Calls) => boolean;
}

const CHANGES = new Set(['POST', 'PUT', 'PATCH', 'DELETE', 'APPLY']);
const isRead = ({ verb }: Calls) => verb === 'GET' || verb === 'LIST';

/**
 * Upstream's SLOs: the 99th percentile for each resource and verb.
 * https://github.com/kubernetes/community/blob/master/sig-scalability/slos/api_call_latency.md
 */
const levels: readonly Level[] = [
  { what: 'changes', atMostSeconds: 1, includes: ({ verb }) => CHANGES.has(verb) },
  { what: 'reads of one object', atMostSeconds: 1, includes: (calls) => isRead(calls) && calls.scope === 'resource' },
  {
    what: 'lists',
    atMostSeconds: 30,
    includes: (calls) => isRead(calls) && (calls.scope === 'namespace' || calls.scope === 'cluster'),
  },
];
/** The fewest calls that give a meaningful 99th percentile. */
const CALLS_MIN = 20;

/** Parses the latency histograms from an API server's metrics. Subresources are counted separately. */
export function callsOf(metrics: string): ReadonlyMap<string, Calls> {
  const found = new Map<string, { verb: string; resource: string; scope: string; buckets: Map<number, number> }>();
  for (const line of metrics.split('\n')) {
    if (!line.startsWith('apiserver_request_duration_seconds_bucket{')) {
      continue;
    }
    const labels = Object.fromEntries([...line.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]));
    const { verb = '', resource = '', subresource = '', scope = '', le = '' } = labels;
    const name = subresource === '' ? resource : `${resource}/${subresource}`;
    const key = `${verb} ${name} ${scope}`;
    const calls = found.get(key) ?? { verb, resource: name, scope, buckets: new Map<number, number>() };
    const bound = le === '+Inf' ? Number.POSITIVE_INFINITY : Number(le);
    calls.buckets.set(bound, (calls.buckets.get(bound) ?? 0) + Number(line.slice(line.lastIndexOf(' '))));
    found.set(key, calls);
  }
  return found;
}

/** A line for each SLO: the slowest resource and verb between two samples, and whether the SLO is met. */
export function serviceLevels(before: ReadonlyMap<string, Calls>, after: ReadonlyMap<string, Calls>): string {
  const rows = levels.map(({ what, atMostSeconds, includes }) => {
    const measured = [...after]
      .filter(([, calls]) => includes(calls))
      .flatMap(([key, calls]) => {
        const earlier = before.get(key)?.buckets;
        const counts = [...calls.buckets].map(([bound, count]): [number, number] => [
          bound,
          count - (earlier?.get(bound) ?? 0),
        ]);
        const total = counts.at(-1)?.[1] ?? 0;
        return total < CALLS_MIN ? [] : [{ key, total, seconds: quantile(counts, total * 0.99) }];
      });
    const slowest = measured.reduce((a, b) => (b.seconds > a.seconds ? b : a), { key: 'none', total: 0, seconds: 0 });
    const verdict = slowest.seconds <= atMostSeconds ? 'held' : 'MISSED';
    const took = `p99 at most ${slowest.seconds} s (${slowest.key.trim()}, ${slowest.total} calls)`;
    return `  ${what.padEnd(22)} ${took}, allowed ${atMostSeconds} s: ${verdict}`;
  });
  return rows.join('\n');
}

/** The upper bound of the bucket that holds the quantile. */
function quantile(counts: readonly (readonly [number, number])[], rank: number): number {
  return counts.find(([, count]) => count >= rank)?.[0] ?? Number.POSITIVE_INFINITY;
}
