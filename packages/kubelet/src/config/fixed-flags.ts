import { type FixedFlags, fixedLimit, type OneWaySetting } from '@wherry/daemon';

/** Stricter values give pods resources of their own, refuse pods, or limit the node's daemons. */
export const oneWayFlags = {
  'cpu-manager-policy': { always: 'none', isStricter: (text) => text !== '', lacks: 'CPU manager' },
  'enforce-node-allocatable': { always: 'pods', isStricter: (text) => text.includes('-reserved') },
  'max-open-files': fixedLimit(1_000_000),
  'memory-manager-policy': { always: 'None', isStricter: (text) => text !== '', lacks: 'memory manager' },
  'topology-manager-policy': {
    always: 'none',
    isStricter: (text) => text !== 'best-effort',
    lacks: 'topology manager',
  },
} as const satisfies Record<string, OneWaySetting>;

/** With these values upstream refuses pods that use a feature, demands more permissions, or limits memory. */
export const restrictingGates: Readonly<Record<string, boolean>> = {
  ContainerRestartRules: false,
  EnvFiles: false,
  HostnameOverride: false,
  ImageVolume: false,
  InPlacePodVerticalScaling: false,
  KubeletFineGrainedAuthz: false,
  MemoryQoS: true,
  PodLevelResources: false,
  QOSReserved: true,
  UserNamespacesSupport: false,
};

export const fixedKubeletFlags: FixedFlags = {
  ignored: {
    'cgroups-per-qos': true,
    'contention-profiling': false,
    'cpu-cfs-quota': true,
    'cpu-cfs-quota-period': '100ms',
    'cpu-manager-reconcile-period': '10s',
    'enable-controller-attach-detach': true,
    'eviction-minimum-reclaim': '',
    'file-check-frequency': '20s',
    'hairpin-mode': 'promiscuous-bridge',
    'housekeeping-interval': '10s',
    'http-check-frequency': '20s',
    'kernel-memcg-notification': false,
    'kube-api-content-type': 'application/json',
    'kube-reserved-cgroup': '',
    'kubelet-cgroups': '',
    'local-storage-capacity-isolation': true,
    'log-flush-frequency': '5s',
    'oom-score-adj': 0,
    'runtime-cgroups': '',
    'sync-frequency': '1m',
    'system-cgroups': '',
    'system-reserved-cgroup': '',
    'topology-manager-scope': 'container',
    vmodule: '',
    'volume-plugin-dir': '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/',
    'volume-stats-agg-period': '1m',
  },
  oneWay: oneWayFlags,
  refused: {
    'cgroup-root': '/',
    'image-credential-provider-bin-dir': '',
    'image-credential-provider-config': '',
    'image-service-endpoint': '',
  },
};
