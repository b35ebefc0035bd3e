// The fields of KubeletConfiguration that this kubelet does not act on.
// Upstream: k8s.io/kubelet/config/v1beta1/types.go, and pkg/kubelet/apis/config/validation.
import { type FixedField, fixedLoggingFields } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import { oneWayFlags } from './fixed-flags.ts';

const unsupported = (shape: Shape): FixedField => ({ always: null, shape });
const period = (always: string): FixedField => ({ always, shape: 'validDuration' });

const options: Shape = { '*': 'string' };

export const fixedKubeletFields: Readonly<Record<string, FixedField>> = {
  ...fixedLoggingFields,
  enableProfilingHandler: { always: false },
  enableContentionProfiling: { always: false },
  enableDebugFlagsHandler: { always: false },
  enableSystemLogQuery: { always: false },
  showHiddenMetricsForVersion: unsupported('string'),
  'tracing.endpoint': unsupported('string'),
  'tracing.samplingRatePerMillion': { always: null, shape: 'int32', range: [0, 1_000_000] },

  nodeStatusReportFrequency: period('5m0s'),
  volumeStatsAggPeriod: period('1m0s'),
  cpuManagerReconcilePeriod: period('10s'),

  cgroupRoot: { always: '/', isStricter: () => true },
  cgroupsPerQOS: { always: true },
  kubeletCgroups: unsupported('string'),
  systemCgroups: unsupported('string'),
  kubeReservedCgroup: unsupported('string'),
  systemReservedCgroup: unsupported('string'),
  enforceNodeAllocatable: {
    ...oneWayFlags['enforce-node-allocatable'],
    always: ['pods'],
    shape: ['string'],
    choices: [
      'pods',
      'none',
      'kube-reserved',
      'kube-reserved-compressible',
      'system-reserved',
      'system-reserved-compressible',
    ],
  },
  reservedMemory: unsupported([{ numaNode: 'int32', limits: { '*': 'quantity' } }]),
  qosReserved: unsupported(options),
  cpuCFSQuota: { always: true },
  cpuCFSQuotaPeriod: { ...period('100ms'), shape: 'nullableDuration' },
  cpuManagerPolicy: oneWayFlags['cpu-manager-policy'],
  cpuManagerPolicyOptions: unsupported(options),
  memoryManagerPolicy: oneWayFlags['memory-manager-policy'],
  memoryThrottlingFactor: { always: null, shape: 'float', range: [0, 1] },
  'memorySwap.swapBehavior': { always: 'NoSwap', choices: ['NoSwap', 'LimitedSwap'] },
  topologyManagerPolicy: oneWayFlags['topology-manager-policy'],
  topologyManagerPolicyOptions: unsupported(options),
  topologyManagerScope: { always: 'container', choices: ['container', 'pod'] },
  singleProcessOOMKill: unsupported('boolean'),
  kernelMemcgNotification: { always: false },
  evictionMinimumReclaim: unsupported(options),
  localStorageCapacityIsolation: { always: true },
  maxOpenFiles: { ...oneWayFlags['max-open-files'], shape: 'int64' },
  oomScoreAdj: { always: 0, range: [-1000, 1000] },
  'userNamespaces.idsPerPod': { always: null, shape: 'int64', range: [65_536, 2 ** 32 - 1] },

  staticPodURLHeader: unsupported({ '*': ['string'] }),
  runOnce: { always: false, isStricter: () => true },
  imageServiceEndpoint: unsupported('string'),
  containerLogMaxWorkers: { always: 1, range: [1], keepsZero: true },
  configMapAndSecretChangeDetectionStrategy: { always: null, choices: ['Get', 'Cache', 'Watch'] },
  shutdownGracePeriodByPodPriority: unsupported([{ priority: 'int32', shutdownGracePeriodSeconds: 'int64' }]),
  enableControllerAttachDetach: { always: true },
  volumePluginDir: unsupported('string'),
  contentType: { always: 'application/json' },
  hairpinMode: { always: 'promiscuous-bridge', choices: ['promiscuous-bridge', 'hairpin-veth', 'none'] },
  iptablesDropBit: { always: 15, range: [0, 31] },
  iptablesMasqueradeBit: { always: 14, range: [0, 31] },
  // `complete` has applied and removed that of --config. In a drop-in it has no effect upstream either.
  mergeDefaultEvictionSettings: { always: false },
};
