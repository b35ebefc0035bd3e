// The waits between the syncs of a pod, and for its volumes.
import { declareWait } from '@wherry/daemon';

const NEXT_LIST = "until the kubelet's next list of its containers";

/** The pause between the end of one relist and the start of the next. */
export const RELIST = declareWait({
  id: 'pleg-relist',
  kind: 'period',
  reason: NEXT_LIST,
  ms: 1_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, genericPlegRelistPeriod', length: '1 s' },
  standing: { kind: 'checked', experiment: 'kubelet-pods-in-series' },
});

export const LIST_BEFORE_SYNC = declareWait({
  id: 'pod-worker-next-list',
  kind: 'delay',
  reason: NEXT_LIST,
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/pod_workers.go, podWorkerLoop',
    length: 'up to 1 s after a sync that has failed or changed nothing',
  },
  standing: { kind: 'checked', experiment: 'kubelet-pods-in-series' },
});

export const LIST_BEFORE_TERMINATION = declareWait({
  id: 'pod-terminal-phase',
  kind: 'delay',
  reason: NEXT_LIST,
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/status/status_manager.go, mergePodStatus',
    length: 'until the sandbox has stopped, one list later',
  },
  standing: { kind: 'checked', experiment: 'kubelet-pods-in-series' },
});

export const LIST_BEFORE_REMOVAL = declareWait({
  id: 'pod-object-deletion',
  kind: 'delay',
  reason: NEXT_LIST,
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/kubelet.go, SyncTerminatedPod',
    length: 'up to 1 s after the last container has exited',
  },
  standing: { kind: 'checked', experiment: 'kubelet-pods-in-series' },
});

/** The sync loop looks this often for pods that are due. */
export const SYNC_TICK = declareWait({
  id: 'pod-sync-tick',
  ms: 1_000,
  promptMs: 0,
  upstream: { source: 'pkg/kubelet/kubelet.go, syncLoop', length: 'up to 1 s' },
  standing: { kind: 'short' },
});

export const SYNC_FREQUENCY = declareWait({
  id: 'pod-sync-frequency',
  ms: 60_000,
  upstream: { source: 'pkg/kubelet/pod_workers.go, completeWork', length: '60 to 90 s (--sync-frequency)' },
  standing: { kind: 'checked', experiment: 'kubelet-sync-periods' },
});

/** Only the next sync brings the reason of a failed start into the pod's status. */
export const FAILED_SYNC = declareWait({
  id: 'pod-sync-error',
  kind: 'retry',
  reason: 'the kubelet backed off after a failed sync',
  ms: 10_000,
  promptMs: 2_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, backOffPeriod', length: '10 to 15 s' },
  standing: { kind: 'checked', experiment: 'kubelet-sync-periods' },
});

export const NETWORK_RETRY = declareWait({
  id: 'pod-network-retry',
  kind: 'retry',
  ms: 1_000,
  upstream: { source: 'pkg/kubelet/pod_workers.go, backOffOnTransientErrorPeriod', length: '1 to 1.5 s' },
  standing: { kind: 'unchecked', why: "A simulated node's network is never late once the node is Ready." },
});

export const UNHEALTHY_RUNTIME = declareWait({
  id: 'sync-loop-back-off',
  reason: 'a sync waited for a healthy runtime',
  ms: 1_000,
  upstream: {
    source: 'pkg/kubelet/kubelet.go, syncLoop',
    length: '0.1 s, doubling up to 5 s, while the runtime is unhealthy',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry looks every second whether the runtime is healthy again, so its pods are synced up to 4 s sooner.',
  },
});

export const STATIC_PREDECESSOR = declareWait({
  id: 'static-pod-predecessor',
  reason: 'a static pod waited for its last version to end',
  ms: 500,
  upstream: { source: 'pkg/kubelet/pod_workers.go, allowPodStart', length: '10 to 15 s' },
  standing: {
    kind: 'differs',
    why: 'The next version of a static pod starts as soon as the last one has ended. Upstream looks only every 10 to 15 s.',
  },
});

/** The first delay, which doubles. */
export const CLAIM_RETRY = declareWait({
  id: 'claim-preparation-retry',
  reason: "a pod's ResourceClaims could not be prepared",
  ms: 1_000,
  upstream: {
    source: 'pkg/kubelet/kuberuntime/kuberuntime_manager.go, SyncPod',
    length: "until the pod's periodic sync, 60 to 90 s",
  },
  standing: {
    kind: 'differs',
    why: "Wherry repeats the failed preparation of a pod's ResourceClaims after 1 to 30 s.",
  },
});

export const ACTIVE_DEADLINE = declareWait({
  id: 'active-deadline',
  kind: 'delay',
  reason: 'the pod was active until its deadline',
  setting: 'activeDeadlineSeconds',
  upstream: {
    source: 'pkg/kubelet/active_deadline.go',
    length: 'activeDeadlineSeconds, from a start time in whole seconds',
  },
  standing: { kind: 'checked', experiment: 'kubelet-termination' },
});

/** Upstream's first look is always too early, since another loop mounts the volumes. */
export const MOUNT_POLL = declareWait({
  id: 'volume-mount-poll',
  kind: 'delay',
  reason: "until the kubelet's next check of the pod's volumes",
  ms: 300,
  promptMs: 0,
  upstream: { source: 'pkg/kubelet/volumemanager/volume_manager.go, podAttachAndMountRetryInterval', length: '300 ms' },
  standing: { kind: 'short' },
});

/** A sync fails after this time without its volumes. Those that are mounted during the back-off wait for the next. */
export const MOUNT_TIMEOUT = declareWait({
  id: 'volume-mount-timeout',
  kind: 'delay',
  reason: 'the kubelet backed off after it had waited for the volumes in vain',
  ms: 123_000,
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/volumemanager/volume_manager.go, podAttachAndMountTimeout',
    length: '123 s, and then the back-off of a failed sync',
  },
  standing: { kind: 'checked', experiment: 'volume-mount-timeout' },
});

export const MANIFEST_FILE_CHECK = declareWait({
  id: 'static-pod-file-check',
  ms: 20_000,
  upstream: {
    source: 'pkg/kubelet/config/file_linux.go, startWatch',
    length: 'at once after a change, and every 20 s (--file-check-frequency)',
  },
  standing: { kind: 'unchecked', why: 'The simulation has no static pods, so no experiment compares it.' },
});

export const MANIFEST_URL_CHECK = declareWait({
  id: 'static-pod-url-check',
  ms: 20_000,
  upstream: { source: 'pkg/kubelet/config/http.go, NewSourceURL', length: '20 s (--http-check-frequency)' },
  standing: { kind: 'unchecked', why: 'The simulation has no static pods, so no experiment compares it.' },
});

export const HOUSEKEEPING = declareWait({
  id: 'pod-housekeeping',
  reason: 'the kubelet found containers of a pod that it does not know',
  upstream: { source: 'pkg/kubelet/kubelet.go, housekeepingPeriod', length: '2 s' },
  standing: {
    kind: 'differs',
    why: 'Wherry stops the containers of a pod that it does not know as soon as it sees them, which is up to 2 s sooner.',
  },
});

export const RESIZE_RETRY = declareWait({
  id: 'resize-retry',
  reason: 'a resize was deferred',
  upstream: {
    source: 'pkg/kubelet/allocation/allocation_manager.go, retryDelay',
    length: '30 s at first, and then 3 min',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry tries a deferred resize again only when a pod ends or is resized. Upstream also does so every 3 minutes.',
  },
});
