import type { UpstreamWait } from './upstream-wait.ts';

/** The waits of upstream's kubelet that Wherry does not have. */
export const kubeletWaits: readonly UpstreamWait[] = [
  {
    name: 'volume-loops',
    source: 'pkg/kubelet/volumemanager/volume_manager.go, reconcilerLoopSleepPeriod',
    length: '100 ms for the populator, and 100 ms for the reconciler',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry has no such loops, so each attempt to mount or unmount a volume comes up to 0.2 s sooner.',
    },
  },
  {
    name: 'volume-mount-timeout',
    source: 'pkg/kubelet/volumemanager/volume_manager.go, podAttachAndMountTimeout',
    length: '123 s, and then the back-off of a failed sync',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Upstream's sync gives up after 123 s without its volumes, and pauses for 10 to 15 s. A pod whose volumes are mounted in that pause starts up to 15 s sooner on Wherry.",
    },
  },
  {
    name: 'kubelet-first-ready',
    source: 'pkg/kubelet/kubelet.go, fastStatusUpdateOnce',
    length: 'up to 0.1 s, in the first 2 min',
    reasons: [],
    check: { kind: 'checked', experiment: 'kubelet-restart' },
  },
  {
    name: 'container-gc',
    source: 'pkg/kubelet/kubelet.go, ContainerGCPeriod',
    length: '1 min',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry removes a pod's old containers in that pod's syncs, and has no periodic collection.",
    },
  },
  {
    name: 'pod-housekeeping',
    source: 'pkg/kubelet/kubelet.go, housekeepingPeriod',
    length: '2 s',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry stops the containers of a pod that it does not know as soon as it sees them, which is up to 2 s sooner.',
    },
  },
  {
    name: 'resize-retry',
    source: 'pkg/kubelet/allocation/allocation_manager.go, retryDelay',
    length: '30 s at first, and then 3 min',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry tries a deferred resize again only when a pod ends or is resized. Upstream also does so every 3 minutes.',
    },
  },
];
