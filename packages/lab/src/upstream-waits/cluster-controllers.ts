import type { UpstreamWait } from './upstream-wait.ts';

/** The waits of kube-controller-manager's start, and of its controllers that are no workload's, that Wherry does not have. */
export const clusterControllerWaits: readonly UpstreamWait[] = [
  {
    name: 'manager-token-retries',
    source: 'staging/src/k8s.io/controller-manager/pkg/clientbuilder/client_builder_dynamic.go, Token',
    length: '0.5, 1 and 2 s',
    reasons: [],
    check: {
      kind: 'differs',
      why: "A request whose token cannot be had fails at once, and its controller's own back-off decides the next attempt.",
    },
  },
  {
    name: 'informer-resync',
    source: 'cmd/kube-controller-manager/app/controllermanager.go, ResyncPeriod',
    length: '12 to 24 h (--min-resync-period)',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's informers do not hand all objects to their controllers again, and the flag is ignored.",
    },
  },
  {
    name: 'quota-discovery',
    source: 'pkg/controller/resourcequota/resource_quota_controller.go, Sync',
    length: '30 s, and then until the next resync',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'If an object of the new kind is deleted just when upstream finds the kind, a race decides whether it counts then or at its next resync. Wherry counts then.',
    },
  },
  {
    name: 'attach-detach-loop',
    source: 'pkg/controller/volume/attachdetach/attach_detach_controller.go, ReconcilerLoopPeriod',
    length: '100 ms',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry attaches and detaches as soon as a pod changes, which is up to 0.1 s sooner.',
    },
  },
  {
    name: 'attach-detach-populator',
    source: 'pkg/controller/volume/attachdetach/populator/desired_state_of_world_populator.go, populatorLoopFunc',
    length: '1 min, and 3 min for pods that it has missed',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry has no such loop. Upstream needs it only if it has missed a change, as when it sees a bound claim before its volume.',
    },
  },
  {
    name: 'attach-detach-verification',
    source: 'pkg/controller/volume/attachdetach/reconciler/reconciler.go, sync',
    length: '1 min (--attach-detach-reconcile-sync-period)',
    reasons: [],
    check: { kind: 'differs', why: 'Wherry creates a deleted VolumeAttachment again at once, and ignores the flag.' },
  },
  {
    name: 'attachment-poll',
    source: 'pkg/volume/csi/csi_attacher.go, waitForVolumeAttachDetachStatusWithLister',
    length: '0.5 s, growing by 5 %',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry sees an attacher's answer at once. Upstream sees it up to half a second and a twentieth of the attacher's time later.",
    },
  },
  {
    name: 'legacy-token-cleaner',
    source: 'pkg/controller/serviceaccount/legacy_serviceaccount_token_cleaner.go, DefaultCleanerSyncInterval',
    length: '24 h, for tokens that were unused for a year',
    reasons: [],
    check: { kind: 'differs', why: 'Wherry has no such controller, so unused tokens stay.' },
  },
  {
    name: 'device-taint-eviction',
    source: 'pkg/controller/devicetainteviction/device_taint_eviction.go, claimEvictionTime',
    length: "the claim's tolerationSeconds",
    reasons: [],
    check: { kind: 'differs', why: 'Wherry ignores the taints of devices, which are an alpha feature.' },
  },
];
