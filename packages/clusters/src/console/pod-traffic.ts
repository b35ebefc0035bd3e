import { type ApiClient, readBody } from '@wherry/client';
import { type ConsoleHost, type Count, keyOf, nextCount, type ObjectMap, ratesOf } from '@wherry/console';
import type { Clock } from '@wherry/daemon';

const STATS_EVERY_MS = 3_000;
/** Older figures are from a time when a page was last open. */
const STATS_MS_MAX = 10_000;

/** The fields of a kubelet's /stats/summary that are used. */
interface Summary {
  readonly pods?: readonly {
    readonly podRef: { readonly namespace: string; readonly name: string };
    readonly network?: { readonly time?: string; readonly rxBytes?: number; readonly txBytes?: number };
  }[];
}

/** What the kubelets count for each pod. They are asked only while a page is open, and it gets their previous answer. */
export function podTraffic(client: ApiClient, clock: Clock): NonNullable<ConsoleHost['podTraffic']> {
  let counts = new Map<string, Count>();
  let askedMs = Number.NEGATIVE_INFINITY;
  const summary = async (node: string): Promise<Summary> => {
    const path = `/api/v1/nodes/${encodeURIComponent(node)}/proxy/stats/summary`;
    const response = await client.raw({ method: 'GET', path, signal: AbortSignal.timeout(STATS_EVERY_MS) });
    return JSON.parse((await readBody(response)).toString());
  };
  const ask = async ({ nodes }: ObjectMap): Promise<void> => {
    const shown = nodes.filter(({ pods, tone }) => pods.items.length > 0 && tone !== 'bad');
    // A node that does not answer has no figures; the map shows by other means that it is down.
    const answers = await Promise.allSettled(shown.map(({ name }) => summary(name)));
    const pods = answers.flatMap((each) => (each.status === 'fulfilled' ? (each.value.pods ?? []) : []));
    counts = new Map(
      pods.map(({ podRef, network: { time = '', rxBytes = 0, txBytes = 0 } = {} }) => {
        const key = keyOf('pods', podRef.namespace, podRef.name);
        return [key, nextCount(counts.get(key), rxBytes + txBytes, Date.parse(time) || 0)];
      }),
    );
  };
  return (map) => {
    const ageMs = clock.monotonicMs() - askedMs;
    if (ageMs > STATS_MS_MAX) {
      counts = new Map();
    }
    if (ageMs >= STATS_EVERY_MS) {
      askedMs = clock.monotonicMs();
      void ask(map);
    }
    return ratesOf(counts);
  };
}
