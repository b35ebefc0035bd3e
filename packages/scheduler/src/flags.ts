import { leaderElectionFlags, requestLimitFlags, securePortFlags } from '@wherry/client';
import { type FlagSpec, type FlagValues, standInOption } from '@wherry/daemon';

/** Upstream's default. */
export const REQUEST_LIMIT = { qps: 50, burst: 100 };

export const flags = {
  config: { kind: 'string', optional: true, help: 'KubeSchedulerConfiguration file; its settings override flags' },
  kubeconfig: { kind: 'string', optional: true, help: 'kubeconfig of the API server' },
  master: { kind: 'string', optional: true, help: 'URL of the API server, in the place of that in the kubeconfig' },
  'config-hides-flags': standInOption('with --config, ignore --kubeconfig and --profiling'),
  ...requestLimitFlags(REQUEST_LIMIT),
  'pod-max-in-unschedulable-pods-duration': {
    kind: 'duration',
    optional: true,
    help: 'how long an unschedulable pod waits for an event before it is tried again (default 5m)',
  },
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
  ...leaderElectionFlags('kube-scheduler'),
} as const satisfies FlagSpec;

export type Flags = FlagValues<typeof flags>;
