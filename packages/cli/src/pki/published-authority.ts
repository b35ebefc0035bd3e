import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { waitUntil, withAdminClient } from '../lifecycle/wait.ts';

const NAME = 'kube-root-ca.crt';
/** Kubelets refresh the ConfigMap volumes of running pods every minute. */
const PUBLISHED_MS_MAX = 180_000;

/**
 * Waits until every namespace has the current ca.crt.
 * @param inPods also wait for the volumes of all local pods
 * @param authorityOf reads the ca.crt in a pod's token volume
 */
export async function waitForPublishedAuthority(
  context: Context,
  layout: ClusterLayout,
  inPods: boolean,
  authorityOf: (pod: Pod) => Promise<string | undefined> = async (pod) => localAuthorityOf(layout, pod),
): Promise<void> {
  const authority = readFileSync(join(layout.pki, 'ca.crt'), 'utf8');
  const wait = { context, layout, needed: () => true, idleMsMax: PUBLISHED_MS_MAX, everyMs: 500, what: NAME };
  const check = async (client: ApiClient, signal: AbortSignal) => {
    const namespace = await findStaleNamespace(client, authority, signal);
    if (namespace !== undefined) {
      return { done: false, detail: `namespace ${namespace} has an outdated one` };
    }
    if (!inPods) {
      return { done: true, detail: '' };
    }
    const { items } = await client.list(resources.pods, { fieldSelector: 'status.phase=Running', signal });
    const staying = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    const found = await Promise.all(staying.map(authorityOf));
    const stale = staying.find((_, index) => (found[index] ?? authority) !== authority)?.metadata;
    return { done: stale === undefined, detail: `pod ${stale?.namespace}/${stale?.name} has an outdated one` };
  };
  await withAdminClient(layout, (client) => waitUntil(wait, (signal) => check(client, signal)));
}

async function findStaleNamespace(
  client: ApiClient,
  authority: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const [namespaces, maps] = await Promise.all([
    client.list(resources.namespaces, { fieldSelector: 'status.phase=Active', signal }),
    client.list(resources.configmaps, { fieldSelector: `metadata.name=${NAME}`, signal }),
  ]);
  const published = new Map(maps.items.map(({ metadata, data }) => [metadata.namespace, data?.['ca.crt']]));
  return namespaces.items.map(({ metadata }) => metadata.name).find((name) => published.get(name) !== authority);
}

/**
 * The API does not expose volume contents, so read the kubelet's token volume on disk. Hollow and joined nodes have
 * none here.
 */
function localAuthorityOf(layout: ClusterLayout, pod: Pod): string | undefined {
  const file = authorityFile(join(layout.data, pod.spec?.nodeName ?? ''), pod);
  return file !== undefined && existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

/** @param root the kubelet's --root-dir */
export function authorityFile(root: string, { metadata, spec }: Pod): string | undefined {
  const volume = spec?.volumes?.find(({ name }) => name.startsWith('kube-api-access-'));
  return volume && join(root, 'memory', metadata?.uid ?? '', volume.name, 'ca.crt');
}
