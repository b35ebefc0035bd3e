import type { FlagSpec, FlagValues } from '@wherry/daemon';

export const flags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'list', default: ['0.0.0.0'], help: 'addresses to listen on' },
  port: { kind: 'integer', default: 53, min: 0, max: 65_535, help: 'UDP and TCP port to listen on' },
  'publish-address': {
    kind: 'list',
    optional: true,
    help: 'addresses to publish as endpoints of Service kube-system/kube-dns, one for each IP family; by default the bind addresses',
  },
  'publish-name': {
    kind: 'string',
    default: 'kube-dns-wherry',
    help: 'name of the EndpointSlice of this server; each server needs its own',
  },
  'cluster-domain': { kind: 'string', default: 'cluster.local', help: 'domain of the cluster' },
  'resolv-conf': {
    kind: 'string',
    default: '/etc/resolv.conf',
    help: 'resolv.conf with the resolvers for names outside the cluster',
  },
  'healthz-bind-address': {
    kind: 'string',
    default: '127.0.0.1:10054',
    help: 'address of /healthz, /livez, /readyz, /health, /ready and /metrics',
  },
  'metrics-port': {
    kind: 'integer',
    optional: true,
    min: 1,
    max: 65_535,
    help: 'also serve /metrics on this port of the bind addresses, and publish it as the port "metrics" of kube-dns',
  },
} as const satisfies FlagSpec;

export type Flags = FlagValues<typeof flags>;
