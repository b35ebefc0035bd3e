// The flags of a hollow-nodes process. They have the kubelet's names where the kubelet has them.
import type { FlagSpec } from '@wherry/daemon';
import { apiLimitFlags } from '../apiclient/request-limits.ts';
import { healthzFlags } from '../config/healthz.ts';
import { pullFlags } from '../config/pull-flags.ts';

export const hollowFlags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of an identity that may impersonate each of the nodes' },
  'hollow-nodes': { kind: 'integer', min: 1, max: 10_000, help: 'number of nodes' },
  'hollow-node-prefix': { kind: 'string', default: 'hollow-node', help: 'nodes are named <prefix>-1, <prefix>-2, …' },
  'node-network': {
    kind: 'string',
    default: '127.128.0.0/16',
    help: 'CIDR from which the nodes get consecutive addresses',
  },
  'node-labels': { kind: 'list', default: ['type=hollow'], help: 'labels to register the nodes with, key=value' },
  'register-with-taints': {
    kind: 'list',
    default: [],
    help: 'taints to register the nodes with, key=value:effect',
  },
  'max-pods': { kind: 'integer', default: 110, min: 1, max: 1000, help: 'maximum number of pods on a node' },
  cpu: { kind: 'string', default: '32', help: 'CPU of a node as a quantity' },
  memory: { kind: 'string', default: '256Gi', help: 'memory of a node as a quantity' },
  'image-pull-time': { kind: 'duration', default: 0, help: 'time to pull an image that the node lacks' },
  ...pullFlags,
  'container-start-time': { kind: 'duration', default: 20, help: 'time to start a container' },
  'container-stop-time': { kind: 'duration', default: 10, help: 'time a container takes to exit after SIGTERM' },
  'node-lease-duration-seconds': {
    kind: 'integer',
    default: 40,
    min: 1,
    help: 'duration of a node lease, which is renewed every quarter of it',
  },
  ...apiLimitFlags,
  'status-writers': { kind: 'integer', default: 64, min: 1, max: 256, help: 'number of concurrent pod status writes' },
  'event-qps': {
    kind: 'integer',
    default: 50,
    min: 0,
    help: 'events per second for all nodes together; 0 disables events',
  },
  'event-burst': { kind: 'integer', default: 1_000, min: 0, help: 'burst of events allowed above --event-qps' },
  address: {
    kind: 'string',
    default: '0.0.0.0',
    help: 'address to serve on; the addresses of all nodes must be in it',
  },
  'listen-on-node-addresses': {
    kind: 'boolean',
    default: false,
    help: "serve on each node's address too, with a socket for each; for an --address that does not include them",
  },
  port: { kind: 'integer', default: 10250, min: 1, max: 65_535, help: 'port to serve on, the same for all nodes' },
  ...healthzFlags,
  'tls-cert-file': { kind: 'list', help: 'certificates to serve with; together they name the addresses of all nodes' },
  'tls-private-key-file': { kind: 'list', help: 'private keys of --tls-cert-file, in the same order' },
  'client-ca-file': { kind: 'string', help: 'CA that client certificates are verified against' },
} as const satisfies FlagSpec;
