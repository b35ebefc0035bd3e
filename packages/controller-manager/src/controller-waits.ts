// The back-offs and the request limits that controllers.ts gives to single controllers. The others log the client's own.
import { declareWait } from '@wherry/daemon';

export const WORKLOAD_RETRIES = declareWait({
  id: 'workload-retries',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source:
      'pkg/controller/deployment/deployment_controller.go, NewDeploymentController, and its like for ReplicaSets, StatefulSets, DaemonSets, CronJobs and budgets',
    length: '5 ms, doubling to 1,000 s; a Deployment is given up after 15 retries',
  },
  standing: { kind: 'checked', experiment: 'workload-retries' },
});

export const JOB_RETRIES = declareWait({
  id: 'job-retries',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: { source: 'pkg/controller/job/job_controller.go, DefaultJobApiBackOff', length: '1 s, doubling to 1 min' },
  standing: { kind: 'checked', experiment: 'workload-retries' },
});

export const SLICE_RETRIES = declareWait({
  id: 'endpoint-slice-retries',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source:
      'pkg/controller/endpointslice/endpointslice_controller.go, defaultSyncBackOff, and its like for mirrored slices',
    length: '1 s, doubling to 1,000 s, and to 100 s for mirrored slices; 15 retries',
  },
  standing: {
    kind: 'unchecked',
    why: 'The API server would have to refuse the writes of slices for a while.',
  },
});

export const NODE_RETRIES = declareWait({
  id: 'node-status-retry',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'pkg/controller/nodelifecycle/node_lifecycle_controller.go, retrySleepTime',
    length: '20 ms, for 100 ms',
  },
  standing: {
    kind: 'differs',
    why: "A failed write of a node's status is repeated with the queue's back-off, and not only for 0.1 s in each check.",
  },
});

export const EVICTION_RETRIES = declareWait({
  id: 'taint-eviction-retries',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'pkg/controller/tainteviction/taint_eviction.go, deletePodHandler',
    length: "five attempts at once, and then until the node's taints or the pod's tolerations change",
  },
  standing: {
    kind: 'unchecked',
    why: 'The API server would have to refuse an eviction, while the manager keeps its Lease.',
  },
});

export const COLLECTOR_RETRIES = declareWait({
  id: 'garbage-collector-unknown-owner',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'pkg/controller/garbagecollector/garbagecollector.go, attemptToDeleteWorker',
    length: '5 ms, doubling to 1,000 s; the REST mapper, which resolves the kinds of owners, is emptied every 30 s',
  },
  standing: {
    kind: 'unchecked',
    why: 'The attempt that succeeds depends on the phase of the discovery, and each is twice as late as the one before. It also depends on which controller used the REST mapper last, and in Wherry only the garbage collector does.',
  },
});

export const NAMESPACE_RETRIES = declareWait({
  id: 'namespace-back-off',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'pkg/controller/namespace/namespace_controller.go, nsControllerRateLimiter',
    length: '5 ms, doubling to 60 s',
  },
  standing: { kind: 'checked', experiment: 'namespace-deletion' },
});

export const ATTACHMENT_RETRIES = declareWait({
  id: 'attachment-back-off',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'pkg/util/goroutinemap/exponentialbackoff/exponential_backoff.go, initialDurationBeforeRetry',
    length: '0.5 s, doubling to 2 min 2 s',
  },
  standing: {
    kind: 'differs',
    why: "Wherry sees at once that an attachment has succeeded after a failure, where upstream first waits for its back-off. Wherry's back-off after a failed write begins at 5 ms.",
  },
});

export const CERTIFICATE_RETRIES = declareWait({
  id: 'certificate-back-off',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'pkg/controller/certificates/certificate_controller.go, NewCertificateController',
    length: '200 ms, doubling to 1,000 s',
  },
  standing: {
    kind: 'unchecked',
    why: 'It shows only while the API server refuses to store a signed certificate.',
  },
});

export const CLOUD_RETRIES = declareWait({
  id: 'cloud-controller-retries',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'staging/src/k8s.io/cloud-provider/controllers/service/controller.go, minRetryDelay',
    length: '5 s, doubling to 5 min, for a load balancer',
  },
  standing: {
    kind: 'differs',
    why: "Wherry's controllers of load balancers, routes and machines stand in for a cloud provider. Their back-offs begin at 0.1 or 1 s, and end at 30 or 60 s.",
  },
});

export const JOB_REQUESTS = declareWait({
  id: 'job-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/job/job_controller.go, manageJob and flushUncountedAndRemoveFinalizers',
    length: 'two requests for each pod (--kube-api-qps)',
  },
  standing: { kind: 'checked', experiment: 'workload-requests' },
});

export const JOB_REMOVAL_REQUESTS = declareWait({
  id: 'job-removal-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/ttlafterfinished/ttlafterfinished_controller.go, processJob',
    length: 'two requests for each Job (--kube-api-qps)',
  },
  standing: {
    kind: 'unchecked',
    why: 'No experiment lets so many Jobs expire at once.',
  },
});

export const REPLICA_REQUESTS = declareWait({
  id: 'replica-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/replicaset/replica_set.go, manageReplicas',
    length: 'one request for each pod, in batches of 1, 2, 4 and so on, and 500 in a sync (--kube-api-qps)',
  },
  standing: { kind: 'checked', experiment: 'workload-requests' },
});

export const ROLLOUT_REQUESTS = declareWait({
  id: 'rollout-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/deployment/rolling.go, rolloutRolling, and its like for StatefulSets and DaemonSets',
    length: 'four to six requests for each pod of a rollout that replaces one at a time (--kube-api-qps)',
  },
  standing: {
    kind: 'differs',
    why: "Upstream's controllers write more statuses, and repeat those that conflict. So where pods are ready at once and the request limit sets the pace, a rollout takes up to 60 % longer on the official programs. Rollouts of many pods at a time agree.",
  },
});

export const NODE_REQUESTS = declareWait({
  id: 'node-marks-pods',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/util/node/controller_utils.go, MarkPodsNotReady',
    length: 'two requests for each pod (--kube-api-qps)',
  },
  standing: {
    kind: 'unchecked',
    why: 'It needs a node with many pods that fails alone, and hollow nodes fail together.',
  },
});

export const EVICTION_REQUESTS = declareWait({
  id: 'taint-eviction-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/tainteviction/taint_eviction.go, addConditionAndDeletePod',
    length: 'three requests for each pod (--kube-api-qps)',
  },
  standing: { kind: 'checked', experiment: 'taint-eviction' },
});

export const COLLECTOR_REQUESTS = declareWait({
  id: 'garbage-collector-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/garbagecollector/garbagecollector.go, attemptToDeleteItem',
    length: 'one to three requests for each dependent, at twice the rate (--kube-api-qps)',
  },
  standing: { kind: 'checked', experiment: 'garbage-collector-rate' },
});

export const NAMESPACE_REQUESTS = declareWait({
  id: 'namespace-requests',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'pkg/controller/namespace/deletion/namespaced_resources_deleter.go, deleteAllContent',
    length: 'two requests for each kind, at 20 times the rate (--kube-api-qps)',
  },
  standing: {
    kind: 'unchecked',
    why: "Its limit is 400 requests a second after a burst of 3,000, so the API server's speed usually decides.",
  },
});
