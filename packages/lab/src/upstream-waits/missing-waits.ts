// Upstream's waits for which Wherry has no constant and no code that waits, and so no place to declare them.
import type { DeclaredWait } from '@wherry/daemon';

export const missingWaits: readonly DeclaredWait[] = [
  {
    id: 'admission-discovery',
    upstream: {
      source: 'staging/src/k8s.io/apiserver/pkg/server/options/admission.go, discoveryRESTMapper',
      length: 'every 30 s',
    },
    standing: {
      kind: 'differs',
      why: "Wherry's admission knows a new kind at once. Upstream's needs up to 30 s, for example for the parameters of a policy.",
    },
  },
  {
    id: 'definition-established',
    upstream: {
      source:
        'staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go, updateCustomResourceDefinition',
      length: '5 s if --apiserver-count is above 1',
    },
    standing: {
      kind: 'differs',
      why: "Wherry's API server takes no --apiserver-count above 1, which upstream has deprecated.",
    },
  },
  {
    id: 'aggregated-discovery',
    upstream: {
      source: 'staging/src/k8s.io/kube-aggregator/pkg/apiserver/handler_discovery.go, Run',
      length: 'every minute',
    },
    standing: {
      kind: 'differs',
      why: 'Wherry reads the discovery of an extension API server at each check of its availability, so every 30 s.',
    },
  },
  {
    id: 'retry-after',
    upstream: {
      source: 'staging/src/k8s.io/client-go/rest/with_retry.go, checkWait',
      length: 'as the header Retry-After says, ten times',
    },
    standing: {
      kind: 'unchecked',
      why: 'No fault of the official programs makes the API server refuse a chosen request with Retry-After.',
    },
  },
  {
    id: 'manager-token-retries',
    upstream: {
      source: 'staging/src/k8s.io/controller-manager/pkg/clientbuilder/client_builder_dynamic.go, Token',
      length: '0.5, 1 and 2 s',
    },
    standing: {
      kind: 'differs',
      why: "A request whose token cannot be had fails at once, and its controller's own back-off decides the next attempt.",
    },
  },
  {
    id: 'informer-resync',
    upstream: {
      source: 'cmd/kube-controller-manager/app/controllermanager.go, ResyncPeriod',
      length: '12 to 24 h (--min-resync-period)',
    },
    standing: {
      kind: 'differs',
      why: "Wherry's informers do not hand all objects to their controllers again, and the flag is ignored.",
    },
  },
  {
    id: 'quota-discovery',
    upstream: {
      source: 'pkg/controller/resourcequota/resource_quota_controller.go, Sync',
      length: '30 s, and then until the next resync',
    },
    standing: {
      kind: 'differs',
      why: 'If an object of the new kind is deleted just when upstream finds the kind, a race decides whether it counts then or at its next resync. Wherry counts then.',
    },
  },
  {
    id: 'attach-detach-loop',
    upstream: {
      source: 'pkg/controller/volume/attachdetach/attach_detach_controller.go, ReconcilerLoopPeriod',
      length: '100 ms',
    },
    standing: {
      kind: 'differs',
      why: 'Wherry attaches and detaches as soon as a pod changes, which is up to 0.1 s sooner.',
    },
  },
  {
    id: 'attach-detach-populator',
    upstream: {
      source: 'pkg/controller/volume/attachdetach/populator/desired_state_of_world_populator.go, populatorLoopFunc',
      length: '1 min, and 3 min for pods that it has missed',
    },
    standing: {
      kind: 'differs',
      why: 'Wherry has no such loop. Upstream needs it only if it has missed a change, as when it sees a bound claim before its volume.',
    },
  },
  {
    id: 'attach-detach-verification',
    upstream: {
      source: 'pkg/controller/volume/attachdetach/reconciler/reconciler.go, sync',
      length: '1 min (--attach-detach-reconcile-sync-period)',
    },
    standing: {
      kind: 'differs',
      why: 'Wherry creates a deleted VolumeAttachment again at once, and ignores the flag.',
    },
  },
  {
    id: 'attachment-poll',
    upstream: {
      source: 'pkg/volume/csi/csi_attacher.go, waitForVolumeAttachDetachStatusWithLister',
      length: '0.5 s, growing by 5 %',
    },
    standing: {
      kind: 'differs',
      why: "Wherry sees an attacher's answer at once. Upstream sees it up to half a second and a twentieth of the attacher's time later.",
    },
  },
  {
    id: 'legacy-token-cleaner',
    upstream: {
      source: 'pkg/controller/serviceaccount/legacy_serviceaccount_token_cleaner.go, DefaultCleanerSyncInterval',
      length: '24 h, for tokens that were unused for a year',
    },
    standing: { kind: 'differs', why: 'Wherry has no such controller, so unused tokens stay.' },
  },
  {
    id: 'device-taint-eviction',
    upstream: {
      source: 'pkg/controller/devicetainteviction/device_taint_eviction.go, claimEvictionTime',
      length: "the claim's tolerationSeconds",
    },
    standing: { kind: 'differs', why: 'Wherry ignores the taints of devices, which are an alpha feature.' },
  },
  {
    id: 'volume-loops',
    upstream: {
      source: 'pkg/kubelet/volumemanager/volume_manager.go, reconcilerLoopSleepPeriod',
      length: '100 ms for the populator, and 100 ms for the reconciler',
    },
    standing: {
      kind: 'differs',
      why: 'Wherry has no such loops, so each attempt to mount or unmount a volume comes up to 0.2 s sooner.',
    },
  },
  {
    id: 'kubelet-first-ready',
    upstream: { source: 'pkg/kubelet/kubelet.go, fastStatusUpdateOnce', length: 'up to 0.1 s, in the first 2 min' },
    standing: { kind: 'checked', experiment: 'kubelet-restart' },
  },
  {
    id: 'container-gc',
    upstream: { source: 'pkg/kubelet/kubelet.go, ContainerGCPeriod', length: '1 min' },
    standing: {
      kind: 'differs',
      why: "Wherry removes a pod's old containers in that pod's syncs, and has no periodic collection.",
    },
  },
  {
    id: 'device-filter-timeout',
    upstream: {
      source: 'pkg/scheduler/apis/config/types_pluginargs.go, DynamicResourcesFilterTimeoutDefault',
      length: '10 s (filterTimeout)',
    },
    standing: { kind: 'differs', why: "Wherry's search for devices counts steps, and not time." },
  },
  {
    id: 'scheduler-handlers-sync',
    upstream: { source: 'pkg/scheduler/eventhandlers.go, syncedPollPeriod', length: 'every 100 ms while it starts' },
    standing: {
      kind: 'differs',
      why: "Wherry's scheduler begins as soon as its caches are filled, which is up to 0.1 s earlier.",
    },
  },
  {
    id: 'member-health-interval',
    upstream: { source: 'vendor/go.etcd.io/etcd/server/v3/etcdserver/server.go, HealthInterval', length: '5 s' },
    standing: {
      kind: 'differs',
      why: 'etcd refuses to add or remove a member until its peers have been connected for 5 s. Wherry accepts that as soon as they are connected.',
    },
  },
  {
    id: 'tcp-dial-to-dead-machine',
    upstream: {
      source: 'Linux, net/core/neighbour.c: neigh_timer_handler',
      length: '3 s, once the entry of the neighbour has expired',
    },
    standing: {
      kind: 'differs',
      why: 'A simulated dial to a machine that is unplugged or without power waits for its timeout. On one subnet a real one soon fails with "no route to host".',
    },
  },
  {
    id: 'tcp-large-transfers',
    upstream: {
      source: 'Linux, net/ipv4/tcp_cong.c: congestion control',
      length: 'it depends on the size and the loss',
    },
    standing: {
      kind: 'differs',
      why: 'Each write counts as one packet, so under packet loss a large list or snapshot arrives sooner than on a real network.',
    },
  },
  {
    id: 'stale-status-writes',
    upstream: {
      source:
        'pkg/controller/replicaset/replica_set_utils.go, updateReplicaSetStatus, and its like in the other controllers',
      length: 'one or two more requests for each status that is written from a stale cache',
    },
    standing: {
      kind: 'differs',
      why: "Wherry's controllers wait until their caches show their own writes, so their statuses do not conflict. Upstream's repeat about one in five, which slows a rollout of single pods that is held by the request limit.",
    },
  },
  {
    id: 'stateful-set-conflicts',
    upstream: {
      source: 'pkg/controller/statefulset/stateful_set_status_updater.go and stateful_pod_control.go, RetryOnConflict',
      length: '10 ms to 250 ms',
    },
    standing: {
      kind: 'differs',
      why: 'After a conflict Wherry repeats the whole sync, with a back-off from 5 ms. Upstream first repeats the write alone, within a third of a second.',
    },
  },
  {
    id: 'edited-endpoints',
    upstream: {
      source: 'pkg/controller/endpoint/endpoints_controller.go, NewEndpointController',
      length: 'until the Service or one of its pods changes',
    },
    standing: { kind: 'unchecked', why: 'Nothing ends this wait within an experiment but another change.' },
  },
  {
    id: 'kubectl-request-limit',
    upstream: {
      source: 'staging/src/k8s.io/client-go/rest/config.go, DefaultQPS',
      length: '5 requests a second, after a burst of 10',
    },
    standing: {
      kind: 'differs',
      why: "Of Wherry's commands only drain limits its requests. kubectl also takes longer to delete or change more than ten objects of one kind that a selector or their names choose.",
    },
  },
];
