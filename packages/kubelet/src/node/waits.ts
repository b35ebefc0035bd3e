// The waits of the node's registration, status and Lease.
import { declareWait } from '@wherry/daemon';

/** The first delay, which doubles. */
export const REGISTRATION_BACKOFF = declareWait({
  id: 'kubelet-registration',
  kind: 'retry',
  awaits: 'api',
  reason: 'the kubelet backed off before it registered again',
  ms: 100,
  upstream: {
    source: 'pkg/kubelet/kubelet_node_status.go, registerWithAPIServer',
    length: '0.1 s, doubling up to 7 s',
  },
  standing: { kind: 'unchecked', why: 'No experiment starts a kubelet while its API server is away.' },
});

export const STATUS_CHECK = declareWait({
  id: 'node-status-check',
  kind: 'period',
  reason: "until the kubelet's next check of the node's status",
  setting: 'nodeStatusUpdateFrequency',
  ms: 10_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, Run', length: '10 to 10.4 s (--node-status-update-frequency)' },
  standing: { kind: 'unchecked', why: "No experiment measures when a change of the node's condition is reported." },
});

/** How often an unchanged status is written. */
export const STATUS_REPORT = declareWait({
  id: 'node-status-report',
  ms: 300_000,
  upstream: {
    source: 'pkg/kubelet/kubelet_node_status.go, isUpdateStatusPeriodExpired',
    length: '5 min, and 2.5 to 7.5 min after a change (nodeStatusReportFrequency)',
  },
  standing: {
    kind: 'unchecked',
    why: 'The wait is longer than an experiment of the oracle.',
  },
});

export const RUNTIME_CALL = declareWait({
  id: 'runtime-request-timeout',
  kind: 'timeout',
  reason: "the node's status waited for the runtime",
  setting: 'runtimeRequestTimeout',
  ms: 120_000,
  upstream: {
    source: 'pkg/kubelet/apis/config/v1beta1/defaults.go, RuntimeRequestTimeout',
    length: '2 min (--runtime-request-timeout)',
  },
  standing: {
    kind: 'unchecked',
    why: 'The lab cannot make the same runtime fail under the official kubelet and in the simulation.',
  },
});

export const IMAGE_LIST = declareWait({
  id: 'node-status-images',
  kind: 'timeout',
  reason: "the node's status waited for the list of images",
  ms: 5_000,
  upstream: {
    source: 'pkg/kubelet/images/image_gc_manager.go, GetImageList',
    length: 'none, since another loop lists the images',
  },
  standing: {
    kind: 'differs',
    why: "Once a minute, Wherry's node status waits up to 5 s for the runtime's list of images. Upstream's reads a cache.",
  },
});

export const HEARTBEAT_TIMEOUT = declareWait({
  id: 'heartbeat-timeout',
  kind: 'timeout',
  setting: 'nodeStatusUpdateFrequency',
  upstream: { source: 'cmd/kubelet/app/server.go, run', length: '10 s (nodeStatusUpdateFrequency)' },
  standing: {
    kind: 'unchecked',
    why: 'A heartbeat that hangs is written as soon as the API server answers again, so no object shows its timeouts.',
  },
});

export const LEASE_PERIOD = declareWait({
  id: 'node-lease-period',
  /** The period is this share of the Lease's duration. */
  share: 0.25,
  upstream: {
    source: 'staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go, Run',
    length: '10 to 10.4 s (a quarter of nodeLeaseDurationSeconds)',
  },
  standing: { kind: 'unchecked', why: 'It has no setting that an experiment can vary.' },
});

/** The first delay, which doubles. */
export const LEASE_BACKOFF = declareWait({
  id: 'node-lease-back-off',
  kind: 'retry',
  awaits: 'api',
  reason: "the kubelet backed off before it renewed the node's Lease",
  ms: 200,
  upstream: {
    source: 'staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go, backoffEnsureLease',
    length: 'after five attempts 0.2 s, doubling up to 7 s',
  },
  standing: {
    kind: 'unchecked',
    why: "The lab's nodes reach the official API server through a balancer, which resets a connection where the server would refuse it.",
  },
});
