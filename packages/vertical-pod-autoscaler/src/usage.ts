import { milliValue, quantityValue } from '@wherry/api';
import { type ApiClient, readBody } from '@wherry/client';
import type { Usage } from './history/running-container.ts';

interface PodMetricsList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly timestamp?: string;
    readonly containers?: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[];
  }[];
}

/** The current usage of a namespace's containers from metrics.k8s.io, by `<pod>/<container>`. */
export async function readUsage(
  client: ApiClient,
  namespace: string,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Usage>> {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods`;
  const response = await client.raw({
    method: 'GET',
    path,
    headers: { accept: 'application/json' },
    whole: true,
    signal,
  });
  const { items = [] } = JSON.parse((await readBody(response)).toString()) as PodMetricsList;
  const found = new Map<string, Usage>();
  for (const { metadata, timestamp = '', containers = [] } of items) {
    for (const { name, usage } of containers) {
      const { cpu = '0', memory = '0' } = usage;
      const cores = milliValue(cpu) / 1000;
      found.set(`${metadata?.name}/${name}`, { atMs: Date.parse(timestamp), cores, bytes: quantityValue(memory) });
    }
  }
  return found;
}
