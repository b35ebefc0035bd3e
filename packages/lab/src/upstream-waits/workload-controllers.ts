// The waits of upstream's controllers of workloads and endpoints, and of kubectl, that Wherry does not have.
import type { UpstreamWait } from './upstream-wait.ts';

export const workloadControllerWaits: readonly UpstreamWait[] = [
  {
    name: 'cron-job-starting-deadline',
    source: 'pkg/controller/cronjob/utils.go, mostRecentScheduleTime',
    length: 'a run that is later than startingDeadlineSeconds waits for the next time',
    reasons: [],
    check: {
      kind: 'differs',
      why: "With a schedule of @every and a deadline that is shorter than its period, Wherry runs the Job, and upstream never does. Other schedules follow upstream's source.",
    },
  },
  {
    name: 'stale-status-writes',
    source:
      'pkg/controller/replicaset/replica_set_utils.go, updateReplicaSetStatus, and its like in the other controllers',
    length: 'one or two more requests for each status that is written from a stale cache',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's controllers wait until their caches show their own writes, so their statuses do not conflict. Upstream's repeat about one in five, which slows a rollout of single pods that is held by the request limit.",
    },
  },
  {
    name: 'stateful-set-conflicts',
    source: 'pkg/controller/statefulset/stateful_set_status_updater.go and stateful_pod_control.go, RetryOnConflict',
    length: '10 ms to 250 ms',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'After a conflict Wherry repeats the whole sync, with a back-off from 5 ms. Upstream first repeats the write alone, within a third of a second.',
    },
  },
  {
    name: 'edited-endpoints',
    source: 'pkg/controller/endpoint/endpoints_controller.go, NewEndpointController',
    length: 'until the Service or one of its pods changes',
    reasons: [],
    check: { kind: 'unchecked', why: 'Nothing ends this wait within an experiment but another change.' },
  },
  {
    name: 'endpoint-slice-stale-cache',
    source: 'pkg/controller/endpointslice/endpointslice_controller.go, StaleSlices',
    length: '1 s, doubling, if a sync begins before the cache shows the previous one',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry syncs as soon as its cache shows its own write. Upstream backs off, so the second of two changes that are milliseconds apart can reach the slice a second later.',
    },
  },
  {
    name: 'kubectl-request-limit',
    source: 'staging/src/k8s.io/client-go/rest/config.go, DefaultQPS',
    length: '5 requests a second, after a burst of 10',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's commands do not limit their requests. kubectl sends five a second, so it takes longer to drain a node that has more than a few pods.",
    },
  },
];
