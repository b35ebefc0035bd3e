import { securePortFlags } from '@wherry/client';
import type { FlagSpec, FlagValues } from '@wherry/daemon';

export const flags = {
  config: { kind: 'string', optional: true, help: 'KubeSchedulerConfiguration file; its settings override flags' },
  kubeconfig: { kind: 'string', optional: true, help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'list', default: ['0.0.0.0'], help: 'addresses of /healthz, /livez, /readyz and /metrics' },
  'secure-port': {
    kind: 'integer',
    default: 10259,
    min: 0,
    max: 65535,
    help: 'port for health checks, metrics and /attempts',
  },
  ...securePortFlags,
  'leader-elect': { kind: 'boolean', default: true, help: 'schedule only while holding the lease' },
  'leader-elect-lease-duration': {
    kind: 'duration',
    default: 15_000,
    help: 'how long after the last renewal another candidate may take the lease',
  },
  'leader-elect-renew-deadline': {
    kind: 'duration',
    default: 10_000,
    help: 'how long the leader tries to renew the lease before it stops leading',
  },
  'leader-elect-retry-period': {
    kind: 'duration',
    default: 2_000,
    help: 'interval between attempts to acquire or renew the lease',
  },
  'leader-elect-resource-name': { kind: 'string', default: 'kube-scheduler', help: 'name of the lease' },
  'leader-elect-resource-namespace': { kind: 'string', default: 'kube-system', help: 'namespace of the lease' },
} as const satisfies FlagSpec;

export type Flags = FlagValues<typeof flags>;
