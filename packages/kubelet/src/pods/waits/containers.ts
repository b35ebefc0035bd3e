// The waits in the start and the end of a container.
import { declareWait } from '@wherry/daemon';

export const STARTING = declareWait({
  id: 'container-start',
  kind: 'delay',
  reason: 'the runtime started the container',
  upstream: {
    source: 'pkg/kubelet/kuberuntime/kuberuntime_manager.go, SyncPod',
    length: 'as long as the runtime needs; a simulated one draws from the times of containerd on an idle machine',
  },
  standing: { kind: 'checked', experiment: 'kubelet-pods-in-series' },
});

export const PULLING = declareWait({
  id: 'image-pull-queue',
  kind: 'delay',
  reason: 'the image was pulled, or waited for the pulls before it',
  setting: 'image',
  upstream: {
    source: 'pkg/kubelet/images/puller.go, serialImagePuller',
    length: 'until the pulls before it have ended (--serialize-image-pulls)',
  },
  standing: { kind: 'unchecked', why: 'The experiments reach no registry, and a simulated pull takes no time.' },
});

export const PULL_BACKOFF = declareWait({
  id: 'image-pull-back-off',
  kind: 'retry',
  reason: 'the kubelet backed off before it pulled the image again',
  countdown: { beside: 'pod', outcome: 'pulls again' },
  upstream: {
    source: 'pkg/kubelet/kubelet.go, imageBackOffPeriod',
    length: '10 s, doubling up to 5 min, and looked at every 10 to 15 s',
  },
  standing: { kind: 'unchecked', why: 'The experiments reach no registry.' },
});

export const POST_START = declareWait({
  id: 'post-start-hook',
  kind: 'delay',
  reason: 'the postStart hook ran',
  setting: 'lifecycle.postStart',
  upstream: {
    source: 'pkg/kubelet/kuberuntime/kuberuntime_container.go, startContainer',
    length: 'until the hook ends (lifecycle.postStart)',
  },
  standing: { kind: 'unchecked', why: 'It lasts as long as the hook, and no experiment has one.' },
});

export const RUNNING = declareWait({
  id: 'container-run',
  kind: 'delay',
  reason: 'the container ran until it exited',
  setting: 'command',
  upstream: { source: 'pkg/kubelet/pleg/generic.go, Relist', length: "as long as the container's program runs" },
  standing: { kind: 'checked', experiment: 'kubelet-pods-in-series' },
});

export const CRASH_BACKOFF = declareWait({
  id: 'crash-back-off',
  kind: 'delay',
  reason: 'the kubelet backed off before it restarted the container',
  countdown: { beside: 'pod', outcome: 'restarts' },
  upstream: {
    source: 'pkg/kubelet/kubelet.go, newCrashLoopBackOff',
    length: '10 s, doubling up to 5 min (crashLoopBackOff.maxContainerRestartPeriod), or until the kubelet restarts',
  },
  standing: { kind: 'checked', experiment: 'kubelet-sync-periods' },
});

export const SYNC_AFTER_CRASH = declareWait({
  id: 'crash-back-off-sync',
  kind: 'period',
  reason: "until the kubelet's next sync of the pod",
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/pod_workers.go, completeWork',
    length: 'what is left of the back-off, at most 60 s, and up to half as much again',
  },
  standing: { kind: 'checked', experiment: 'kubelet-sync-periods' },
});

export const PRE_STOP = declareWait({
  id: 'pre-stop-hook',
  kind: 'delay',
  reason: 'the preStop hook ran',
  setting: 'lifecycle.preStop',
  upstream: {
    source: 'pkg/kubelet/kuberuntime/kuberuntime_container.go, executePreStopHook',
    length: 'until the hook ends, at most the grace period',
  },
  standing: { kind: 'checked', experiment: 'kubelet-termination' },
});

export const DRAINING = declareWait({
  id: 'service-drain',
  kind: 'delay',
  reason: 'SIGTERM was delayed for the proxies',
  setting: '--service-drain-period',
  upstream: { source: 'pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer', length: 'none' },
  standing: {
    kind: 'differs',
    why: 'Upstream sends SIGTERM at once. Wherry does too, unless --service-drain-period or the mitigation drain-before-stop is given.',
  },
});

export const GRACE_PERIOD = declareWait({
  id: 'termination-grace',
  kind: 'delay',
  reason: 'the container did not exit within its grace period',
  setting: 'terminationGracePeriodSeconds',
  upstream: {
    source: 'pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer',
    length:
      '30 s (terminationGracePeriodSeconds), within which a sidecar waits for the other containers, and at least 2 s after SIGTERM',
  },
  standing: { kind: 'checked', experiment: 'kubelet-termination' },
});

export const EXITING = declareWait({
  id: 'termination-exit',
  kind: 'delay',
  reason: 'the container went on after SIGTERM until it exited',
  upstream: {
    source: 'pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer',
    length: 'until the container exits, at most the grace period',
  },
  standing: { kind: 'checked', experiment: 'kubelet-termination' },
});
