import { Cluster } from '../../harness/cluster.ts';

/** A control plane with one hollow node, for all clients that need nothing else. */
export const cluster = new Cluster({
  name: 'clients',
  nodes: 1,
  port: 17_544,
  flags: ['--runtime', 'hollow', '--kube-controller-manager-arg=namespace-deletion-delay=250ms'],
});
