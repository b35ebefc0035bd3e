import { resources } from '@wherry/api';
import { readBody } from '@wherry/client';
import { SimulatedCluster } from '@wherry/simulation';

const labels = { app: 'web' };
const deployment = {
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas: 3,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'wherry/echo:1' }] } },
  },
};

/** Kills the store's leader while a Deployment starts. It runs in Node.js and in a browser. */
export async function play(seed: number, nextTurn: (fn: () => void) => unknown) {
  const cluster = new SimulatedCluster({ seed, nextTurn, stores: 3, nodes: 1 });
  const { client } = cluster;
  await cluster.run(cluster.up());
  await cluster.run(client.create(resources.deployments, deployment));
  const leader = (await cluster.members()).find(({ kind, leader }) => kind === 'store' && leader);
  cluster.process(leader.name).kill();
  await cluster.advance(30_000);
  const { status } = await cluster.run(client.get(resources.deployments, 'web', { namespace: 'default' }));
  // These use encodings and hashes, which the polyfill of Buffer has its own code for.
  const read = async (method, path, accept, body = '') => {
    const headers = { accept, 'content-type': 'application/json' };
    const response = await client.raw({ method, path, headers, body });
    return [response.status, response.headers.etag, (await readBody(response)).toString('base64')];
  };
  const answers = [
    await cluster.run(read('GET', '/api/v1/pods?limit=1', 'application/vnd.kubernetes.protobuf')),
    await cluster.run(read('GET', '/api', 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList')),
    await cluster.run(read('POST', '/api/v1/namespaces/default/serviceaccounts/default/token', '*/*', '{"spec":{}}')),
  ];
  return { ready: status.readyReplicas, answers, trace: cluster.world.trace.hash };
}
