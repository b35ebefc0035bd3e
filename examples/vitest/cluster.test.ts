// A test against a Wherry cluster: needs wherry, vitest and @kubernetes/client-node, and neither root nor Docker.
import { AppsV1Api, CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Cluster, startCluster } from 'wherry';

const labels = { app: 'web' };
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas: 3,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } },
  },
};

let cluster: Cluster;
const config = new KubeConfig();

beforeAll(async () => {
  cluster = await startCluster({ hollowNodes: 2, manifests: [deployment] });
  config.loadFromFile(cluster.kubeconfig);
}, 60_000);

afterAll(() => cluster?.stop(), 60_000);

async function readyReplicas() {
  const { status } = await config
    .makeApiClient(AppsV1Api)
    .readNamespacedDeployment({ namespace: 'default', name: 'web' });
  return status?.readyReplicas;
}

test('the Deployment becomes ready', { timeout: 60_000 }, async () => {
  await expect.poll(readyReplicas, { timeout: 30_000 }).toBe(3);
});

test('a new pod waits while the scheduler is paused', { timeout: 60_000 }, async () => {
  const core = config.makeApiClient(CoreV1Api);
  const nodeName = async () => (await core.readNamespacedPod({ namespace: 'default', name: 'late' })).spec?.nodeName;

  const fault = await cluster.fault('pause', 'scheduler');
  await cluster.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'late' },
    spec: deployment.spec.template.spec,
  });
  expect(await nodeName()).toBeUndefined();

  await fault.clear();
  await expect.poll(nodeName, { timeout: 30_000 }).toBeDefined();
});
