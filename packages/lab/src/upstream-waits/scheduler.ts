// The waits of kube-scheduler. Paths are below pkg/scheduler.
import type { UpstreamWait } from './upstream-wait.ts';

export const schedulerWaits: readonly UpstreamWait[] = [
  {
    name: 'scheduler-back-off',
    source: 'backend/queue/backoff_queue.go, calculateBackoffDuration',
    length: '1 s, doubling to 10 s (podInitialBackoffSeconds, podMaxBackoffSeconds)',
    reasons: ['the scheduler backed off after an error'],
    check: { kind: 'checked', experiment: 'scheduler-back-off' },
  },
  {
    name: 'scheduler-back-off-flush',
    source: 'backend/queue/backoff_queue.go, backoffQOrderingWindowDuration',
    length: 'until the next whole second after a back-off',
    reasons: ['the scheduler backed off after an error'],
    check: { kind: 'checked', experiment: 'scheduler-back-off' },
  },
  {
    name: 'unschedulable-timeout',
    source: 'backend/queue/scheduling_queue.go, DefaultPodMaxInUnschedulablePodsDuration',
    length: '5 min (--pod-max-in-unschedulable-pods-duration)',
    reasons: ['the pod stayed unschedulable, since no event helped it'],
    check: { kind: 'checked', experiment: 'unschedulable-flush' },
  },
  {
    name: 'unschedulable-flush',
    source: 'backend/queue/scheduling_queue.go, Run',
    length: 'every 30 s',
    reasons: ['the pod stayed unschedulable, since no event helped it'],
    check: { kind: 'checked', experiment: 'unschedulable-flush' },
  },
  {
    name: 'queueing-hints',
    source: 'framework/plugins, the functions isSchedulableAfter...',
    length: 'until an event that the plugin expects to help, or until the flush',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's hints let every event through that could help. Upstream's miss some, such as the deletion of a pod whose anti-affinity keeps another pod away, which then waits for up to 5.5 minutes.",
    },
  },
  {
    name: 'unschedulable-condition',
    source: 'schedule_one.go, handleSchedulingFailure',
    length: 'one request for each pod that does not fit, before the next pod is tried (--kube-api-qps)',
    reasons: [],
    check: { kind: 'checked', experiment: 'scheduler-requests' },
  },
  {
    name: 'volume-binding-poll',
    source: 'framework/plugins/volumebinding/binder.go, BindPodVolumes',
    length: 'every second, and not at once',
    reasons: ["the scheduler waited for the pod's volumes or devices"],
    check: { kind: 'checked', experiment: 'volume-binding-poll' },
  },
  {
    name: 'volume-binding-timeout',
    source: 'framework/plugins/volumebinding/binder.go, bindTimeout',
    length: '10 min (bindTimeoutSeconds)',
    reasons: [],
    check: { kind: 'unchecked', why: 'Only a configuration file shortens it, and an experiment cannot give one.' },
  },
  {
    name: 'extender-timeout',
    source: 'extender.go, DefaultExtenderTimeout',
    length: '5 s (httpTimeout)',
    reasons: [],
    check: { kind: 'unchecked', why: 'A simulated scheduler cannot call extenders.' },
  },
  {
    name: 'binding-without-answer',
    source: 'schedule_one.go, handleBindingCycleError',
    length: "the pod's back-off, after each failed attempt",
    reasons: [],
    check: {
      kind: 'differs',
      why: "If a binding gets no answer, Wherry's scheduler asks every second whether it took effect, and then backs off once. Upstream's backs off after each attempt, so it can bind up to 10 s later after an outage.",
    },
  },
  {
    name: 'device-filter-timeout',
    source: 'apis/config/types_pluginargs.go, DynamicResourcesFilterTimeoutDefault',
    length: '10 s (filterTimeout)',
    reasons: [],
    check: { kind: 'differs', why: "Wherry's search for devices counts steps, and not time." },
  },
  {
    name: 'scheduler-handlers-sync',
    source: 'eventhandlers.go, syncedPollPeriod',
    length: 'every 100 ms while it starts',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's scheduler begins as soon as its caches are filled, which is up to 0.1 s earlier.",
    },
  },
];
