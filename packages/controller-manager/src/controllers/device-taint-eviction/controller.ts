// Upstream: pkg/controller/devicetainteviction/device_taint_eviction.go.
import { getCondition, ignoreErrors, isNotFound, objectKey, type ResourceClaim, resources } from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { jsonEqual, omit, parseApiTime, rfc3339 } from '@wherry/formats';
import { PodControl } from '../../clients/pod-control.ts';
import { BY_RESOURCE_CLAIM } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { allocatedDevices, type Devices, evictionOf, ruleCondition } from './plan.ts';
import { DEVICE_TOLERATION, RULE_STATUS } from './waits.ts';

const POD = 'pod:';
const RULE = 'rule:';
const REASON = 'DeviceTaintManagerEviction';

/** Deletes the pods whose devices have a NoExecute taint. A key is that of a pod or a rule, after a prefix. */
export function startDeviceTaintEviction(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const { pods } = caches;
  const claims = caches.of(resources.resourceclaims);
  const slices = caches.of(resources.resourceslices);
  const rules = caches.of(resources.devicetaintrules);
  const recorder = context.recorder(controller.name);
  const deletions = context.metrics.counter(
    'device_taint_eviction_controller_pod_deletions_total',
    'Pods evicted by device taints',
  );
  const podControl = new PodControl();
  /** The keys of the pods whose tolerations are running out. */
  const scheduled = new Set<string>();
  /** The keys are the UIDs of the DeviceTaintRules. */
  const evictedCounts = new Map<string, number>();

  const devices = (): Devices => ({ claim: (key) => claims.get(key), slices: slices.list(), rules: rules.list() });
  const podKeys = (changed: readonly ResourceClaim[]): readonly string[] =>
    changed.flatMap((claim) => pods.byIndex(BY_RESOURCE_CLAIM, objectKey(claim))).map((pod) => POD + objectKey(pod));
  controller.watch(pods, ({ key, object }) => (object.spec?.resourceClaims === undefined ? [] : [POD + key]));
  controller.watch(claims, ({ object }) => podKeys([object]));
  controller.watch(slices, ({ object: { spec } }) =>
    podKeys(claims.list().filter((claim) => allocatedDevices(claim).some(({ pool }) => pool === spec.pool.name))),
  );
  controller.watch(rules, ({ kind, key, object, previous }) => {
    if (kind === 'deleted') {
      evictedCounts.delete(object.metadata.uid);
    }
    return kind === 'updated' && jsonEqual(object.spec, previous?.spec) ? [] : [RULE + key, ...podKeys(claims.list())];
  });

  async function syncPod(key: string, sync: Sync): Promise<Outcome | undefined> {
    const pod = pods.get(key);
    const eviction = pod && evictionOf(pod, devices());
    const wasScheduled = scheduled.delete(key);
    if (pod === undefined) {
      return undefined;
    }
    const regarding = referenceTo(resources.pods, pod);
    if (eviction === undefined) {
      if (wasScheduled) {
        recorder.event(regarding, 'Normal', REASON, 'Cancelling deletion');
      }
      return undefined;
    }
    if (eviction.atMs > clock.now()) {
      scheduled.add(key);
      return { requeueAfterMs: eviction.atMs - clock.now(), waitsFor: DEVICE_TOLERATION };
    }
    recorder.event(regarding, 'Normal', REASON, 'Marking for deletion');
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'DeletionByDeviceTaintManager',
      message: 'Device Taint manager: deleting due to NoExecute taint',
      lastTransitionTime: rfc3339(clock.now()),
    };
    const patch = { metadata: { uid: pod.metadata.uid }, status: { conditions: [condition] } };
    await podControl.patch(sync, pod, 'mark-disrupted', patch, 'status');
    await sync.delete(resources.pods, pod).catch(ignoreErrors(isNotFound));
    deletions.inc();
    for (const { metadata } of eviction.rules) {
      evictedCounts.set(metadata.uid, (evictedCounts.get(metadata.uid) ?? 0) + 1);
      controller.enqueue(RULE + metadata.name, pod, RULE_STATUS);
    }
    sync.logPlan([pod, ...eviction.rules], 'a device of the pod has a NoExecute taint');
    return undefined;
  }

  async function syncRule(name: string, sync: Sync): Promise<Outcome | undefined> {
    const rule = rules.get(name);
    if (rule === undefined) {
      return undefined;
    }
    const { uid, generation } = rule.metadata;
    const old = getCondition(rule.status?.conditions, 'EvictionInProgress');
    const leftMs = (parseApiTime(old?.lastTransitionTime) ?? 0) + RULE_STATUS.ms - clock.now();
    if (old?.observedGeneration === generation && leftMs > 0) {
      return { requeueAfterMs: leftMs, waitsFor: RULE_STATUS };
    }
    const progress = { pods: pods.list(), claims: claims.list(), evictedCount: evictedCounts.get(uid) ?? 0 };
    const next = ruleCondition(rule, devices(), progress);
    if (old === undefined || !jsonEqual(next, omit(old, 'lastTransitionTime'))) {
      const status = { conditions: [{ ...next, lastTransitionTime: rfc3339(clock.now()) }] };
      const config = { apiVersion: 'resource.k8s.io/v1', kind: 'DeviceTaintRule', metadata: { name, uid }, status };
      const options = { type: 'apply', subresource: 'status', fieldManager: controller.name, force: true } as const;
      await sync
        .patch(resources.devicetaintrules, rule, 'apply-status', config, options)
        .catch(ignoreErrors(isNotFound));
      sync.logPlan([rule], 'the evictions of the rule have changed');
    }
    return undefined;
  }

  controller.run([pods, claims, slices, rules], (key, sync) =>
    key.startsWith(POD) ? syncPod(key.slice(POD.length), sync) : syncRule(key.slice(RULE.length), sync),
  );
}
