// Upstream: k8s.io/component-base/config/options/leaderelectionconfig.go.
import type { FlagSpec } from '@wherry/daemon';

/** The flags of a daemon that elects a leader, besides `--leader-elect` itself. */
export const leaderElectionFlags = (leaseName: string) =>
  ({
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
    'leader-elect-resource-name': { kind: 'string', default: leaseName, help: 'name of the lease' },
    'leader-elect-resource-namespace': { kind: 'string', default: 'kube-system', help: 'namespace of the lease' },
  }) as const satisfies FlagSpec;
