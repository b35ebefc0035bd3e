import { resources } from '@wherry/api';
import { Cluster } from '../../harness/cluster.ts';

const scope = { namespace: 'default' };

/** A control plane with encrypted Secrets. */
export function encryptedCluster(name, port, flags = [], expectedErrors = []) {
  return new Cluster({
    name,
    nodes: 0,
    port,
    expectedErrors,
    flags: ['--bind-address=127.0.0.1', '--secrets-encryption', ...flags],
    environment: { WHERRY_CLUSTER: name },
  });
}

export function createSecret(cluster, name) {
  return cluster.withClient((client) => client.create(resources.secrets, { metadata: { name } }, scope));
}

export async function secretNames(cluster) {
  const { items } = await cluster.withClient((client) => client.list(resources.secrets, scope));
  return items.map(({ metadata }) => metadata.name);
}
