// The waits of kube-scheduler. Paths are below pkg/scheduler.
import type { UpstreamWait } from './upstream-wait.ts';

export const schedulerWaits: readonly UpstreamWait[] = [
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
