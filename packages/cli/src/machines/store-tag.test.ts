import { readDocuments, readYaml } from '@wherry/client';
import { expect, test } from 'vitest';
import { kubeadmConfig } from './installer/kubeadm-config.ts';
import { pinStoreTag } from './store-tag.ts';

const IMAGE = 'registry.k8s.io/etcd:3.6.5-0';

/** @returns the configurations that were written */
async function pin(etcd, images = [IMAGE, IMAGE]) {
  const written = [];
  const ClusterConfiguration = `clusterName: kubernetes\netcd: ${JSON.stringify(etcd)}\n`;
  const client = {
    get: async () => ({ metadata: { resourceVersion: '7' }, data: { ClusterConfiguration } }),
    list: async () => ({ items: images.map((image) => ({ spec: { containers: [{ image }] } })) }),
    update: async (_, { metadata, data }) => written.push([metadata, readYaml(data.ClusterConfiguration).value]),
  };
  await pinStoreTag(client, new AbortController().signal);
  return written;
}

test("the file for kubeadm init names the store's tag", () => {
  const [cluster] = readDocuments(kubeadmConfig({ kubernetes: 'v1.35.0', coredns: 'v1.8.0', etcd: '3.6.5-0' }, true));
  expect(cluster).toMatchObject({ etcd: { local: { imageTag: '3.6.5-0' } } });
});

test('a cluster without a tag gets that of its members, and keeps its other settings', async () => {
  const etcd = { local: { dataDir: '/var/lib/etcd', imageTag: '3.6.5-0' } };
  expect(await pin({ local: { dataDir: '/var/lib/etcd' } })).toEqual([
    [{ resourceVersion: '7' }, { clusterName: 'kubernetes', etcd }],
  ]);
});

test.each([{ local: { imageTag: '3.5.0-0' } }, { external: { endpoints: [] } }])('%j is left alone', async (etcd) => {
  expect(await pin(etcd)).toEqual([]);
});

test.each([[[]], [['localhost:5000/etcd']], [[IMAGE, 'etcd:3.5.0-0']]])('no tag is guessed from %j', async (images) => {
  await expect(pin({ local: {} }, images)).rejects.toThrow('do not have one tag');
});
