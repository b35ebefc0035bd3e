import { fixedLeaderFlags } from '@wherry/client';
import { type FixedFlags, fixedLimit, type StandIn } from '@wherry/daemon';

export const standIn: StandIn = {
  program: 'kube-controller-manager',
  defaults: () => ({
    'bind-address': ['0.0.0.0'],
    kubeconfig: '',
    profiling: true,
    'authentication-tolerate-lookup-failure': false,
  }),
};

export const fixedFlags: FixedFlags = {
  ignored: {
    ...fixedLeaderFlags.ignored,
    'attach-detach-reconcile-sync-period': '1m',
    'cloud-config': '',
    'concurrent-ephemeralvolume-syncs': 5,
    'allow-untagged-cloud': false,
    'concurrent-service-syncs': 1,
    'concurrent-serviceaccount-token-syncs': 5,
    'concurrent-validating-admission-policy-status-syncs': 5,
    'controller-shutdown-timeout': '10s',
    'disable-attach-detach-reconcile-sync': false,
    'enable-hostpath-provisioner': false,
    'external-cloud-volume-plugin': '',
    'flex-volume-plugin-dir': '',
    'min-resync-period': '12h',
    'node-sync-period': '0s',
    'pv-recycler-increment-timeout-nfs': 30,
    'pv-recycler-minimum-timeout-hostpath': 60,
    'pv-recycler-minimum-timeout-nfs': 300,
    'pv-recycler-pod-template-filepath-hostpath': '',
    'pv-recycler-pod-template-filepath-nfs': '',
    'pv-recycler-timeout-increment-hostpath': 30,
    'route-reconciliation-period': '10s',
  },
  oneWay: { 'max-endpoints-per-slice': fixedLimit(100), 'mirroring-max-endpoints-per-subset': fixedLimit(1000) },
  refused: {
    ...fixedLeaderFlags.refused,
    'cidr-allocator-type': 'RangeAllocator',
    'enable-dynamic-provisioning': true,
    'enable-leader-migration': false,
    'leader-migration-config': '',
    'legacy-service-account-token-clean-up-period': '',
  },
};
