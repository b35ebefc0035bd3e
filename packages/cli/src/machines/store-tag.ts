// Without `etcd.local.imageTag` in the ConfigMap kubeadm-config, `kubeadm upgrade` replaces the store with the etcd that
// it prefers. The tag is missing after a `kubeadm init` without our file.
// Upstream: cmd/kubeadm/app/phases/upgrade/staticpods.go, performEtcdStaticPodUpgrade.
import { resources } from '@wherry/api';
import { type ApiClient, readYaml, toYaml } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';

interface ClusterConfiguration {
  readonly etcd?: { readonly local?: { readonly imageTag?: string } };
}

const KEY = 'ClusterConfiguration';

/**
 * Sets the tag to that of the running members.
 * @returns the tag; undefined if nothing had to be changed
 * @throws Failure unless the members' pods have one tag
 */
export async function pinStoreTag(client: ApiClient, signal: AbortSignal): Promise<string | undefined> {
  const options = { namespace: 'kube-system', signal };
  const configMap = await client.get(resources.configmaps, 'kubeadm-config', options);
  const configuration = (readYaml(configMap.data?.[KEY] ?? '').value ?? {}) as ClusterConfiguration;
  const local = configuration.etcd?.local;
  if (local === undefined || local.imageTag) {
    return undefined;
  }

  const pods = await client.list(resources.pods, { ...options, labelSelector: 'component=etcd,tier=control-plane' });
  const tags = new Set(pods.items.map(({ spec }) => /:([^:/@]+)$/.exec(spec?.containers[0]?.image ?? '')?.[1]));
  const [imageTag] = tags;
  if (imageTag === undefined || tags.size > 1) {
    throw new Failure('the pods of etcd do not have one tag');
  }

  const pinned = { ...configuration, etcd: { ...configuration.etcd, local: { ...local, imageTag } } };
  await client.update(
    resources.configmaps,
    { ...configMap, data: { ...configMap.data, [KEY]: toYaml(pinned) } },
    options,
  );
  return imageTag;
}
