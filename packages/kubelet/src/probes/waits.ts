// The waits of a probe. Their records name the probe's kind in the reason and in the setting.
import { declareWait } from '@wherry/daemon';

export const START_JITTER = declareWait({
  id: 'probe-start-jitter',
  kind: 'period',
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/prober/worker.go, run',
    length: 'up to one period, while the kubelet is younger than that',
  },
  standing: { kind: 'unchecked', why: 'Its length is random, and depends on the age of the kubelet.' },
});

export const INITIAL_DELAY = declareWait({
  id: 'probe-initial-delay',
  kind: 'delay',
  upstream: {
    source: 'pkg/kubelet/prober/worker.go, doProbe',
    length: 'initialDelaySeconds, from a start time in whole seconds',
  },
  standing: { kind: 'checked', experiment: 'kubelet-probes' },
});

export const FIRST_TICK = declareWait({
  id: 'probe-first-tick',
  kind: 'period',
  promptMs: 0,
  upstream: {
    source: 'pkg/kubelet/prober/worker.go, run',
    length: 'up to 10 s (periodSeconds), since the timer starts before the container',
  },
  standing: { kind: 'checked', experiment: 'kubelet-probes' },
});

export const PERIOD = declareWait({
  id: 'probe-period',
  kind: 'period',
  upstream: {
    source: 'pkg/kubelet/prober/worker.go, run',
    length: "10 s (periodSeconds), or until the pod's next sync for a readiness probe that has not passed",
  },
  standing: { kind: 'checked', experiment: 'kubelet-probes' },
});

export const THRESHOLD = declareWait({
  id: 'probe-thresholds',
  kind: 'delay',
  upstream: {
    source: 'pkg/kubelet/prober/worker.go, doProbe',
    length: '3 failures (failureThreshold) or 1 success (successThreshold)',
  },
  standing: { kind: 'checked', experiment: 'kubelet-probes' },
});

export const TIMEOUT = declareWait({
  id: 'probe-timeout',
  kind: 'delay',
  upstream: { source: 'pkg/kubelet/prober/prober.go, runProbe', length: '1 s (timeoutSeconds)' },
  standing: { kind: 'unchecked', why: 'No experiment has a probe that hangs.' },
});
