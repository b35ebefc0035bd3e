import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { ClusterLayout } from '../cluster/layout.ts';
import { adminClient, waitUntil } from '../cluster/wait.ts';
import type { Context } from '../context.ts';

const NAME = 'kube-root-ca.crt';
/** Kubelets read the ConfigMaps of running pods again every minute. */
const PUBLISHED_MS_MAX = 180_000;

/** Waits until the cluster's ca.crt is in all namespaces. @param inPods and in the files of all pods that run here */
export async function waitForPublishedAuthority(
  context: Context,
  layout: ClusterLayout,
  inPods: boolean,
): Promise<void> {
  const { signal } = context;
  const authority = readFileSync(join(layout.pki, 'ca.crt'), 'utf8');
  const client = adminClient(layout);
  const wait = { context, layout, needed: () => true, msMax: PUBLISHED_MS_MAX, everyMs: 500, what: NAME };
  await waitUntil(wait, async () => {
    const namespace = await namespaceBehind(client, authority, signal);
    if (namespace !== undefined) return { done: false, detail: `namespace ${namespace} has another one` };
    if (!inPods) return { done: true, detail: '' };
    const { items } = await client.list(resources.pods, { fieldSelector: 'status.phase=Running', signal });
    const behind = items.find((pod) => isBehind(layout, pod, authority))?.metadata;
    return { done: behind === undefined, detail: `pod ${behind?.namespace}/${behind?.name} has another one` };
  }).finally(() => client.close());
}

async function namespaceBehind(client: ApiClient, authority: string, signal: AbortSignal): Promise<string | undefined> {
  const [namespaces, maps] = await Promise.all([
    client.list(resources.namespaces, { fieldSelector: 'status.phase=Active', signal }),
    client.list(resources.configmaps, { fieldSelector: `metadata.name=${NAME}`, signal }),
  ]);
  const published = new Map(maps.items.map(({ metadata, data }) => [metadata?.namespace, data?.['ca.crt']]));
  return namespaces.items.map(({ metadata }) => metadata?.name).find((name) => published.get(name) !== authority);
}

/** No API tells what is in a volume; but where a kubelet keeps them is upstream's layout. */
function isBehind(layout: ClusterLayout, { metadata, spec }: Pod, authority: string): boolean {
  const volume = spec?.volumes?.find(({ name }) => name.startsWith('kube-api-access-'));
  if (volume === undefined || metadata?.deletionTimestamp !== undefined) return false;
  const pod = join(layout.data, spec?.nodeName ?? '', 'pods', metadata?.uid ?? '');
  const file = join(pod, 'volumes/kubernetes.io~projected', volume.name, 'ca.crt');
  return existsSync(file) && readFileSync(file, 'utf8') !== authority;
}
