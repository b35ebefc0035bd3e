// Upstream: pkg/controller/volume/ephemeral/controller.go.
import { ignoreErrors, isAlreadyExists, isNamespaceTerminating, isNotFound, objectKey, resources } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { BY_CLAIM } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { hasEphemeralVolumes, planEphemeralVolumes } from './plan.ts';

/** Creates the claims of generic ephemeral volumes. Keys are pod keys. */
export function startEphemeralVolumes(context: ControllerContext): void {
  const { caches, metrics, controller } = context;
  const { pods } = caches;
  const claims = caches.of(resources.persistentvolumeclaims);
  const recorder = context.recorder('ephemeral_volume');
  const creations = metrics.counter('ephemeral_volume_controller_create_total', 'Attempts to create a claim');
  const failures = metrics.counter(
    'ephemeral_volume_controller_create_failures_total',
    'Failed attempts to create a claim',
  );
  controller.watch(pods, ({ kind, key, object, previous }) =>
    kind !== 'deleted' && previous === undefined && hasEphemeralVolumes(object) ? [key] : [],
  );
  controller.watch(claims, ({ kind, key }) => (kind === 'deleted' ? pods.byIndex(BY_CLAIM, key).map(objectKey) : []));
  controller.run([pods, claims], async (key, sync) => {
    const cached = pods.get(key);
    if (cached === undefined || !hasEphemeralVolumes(cached)) {
      return undefined;
    }
    const { namespace = '', uid } = cached.metadata;
    // The pod cache drops volumeClaimTemplate, so read the whole pod.
    const pod = await sync.get(resources.pods, key).catch(ignoreErrors(isNotFound));
    if (pod?.metadata.uid !== uid) {
      return undefined;
    }
    const regarding = referenceTo(resources.pods, pod);
    for (const plan of planEphemeralVolumes(pod, (claim) => claims.get(`${namespace}/${claim}`))) {
      const warn = (problem: string) =>
        recorder.event(regarding, 'Warning', 'FailedBinding', `ephemeral volume ${plan.volume}: ${problem}`);
      if (plan.kind === 'taken') {
        warn(plan.problem);
        throw new Error(`pod ${key}, ephemeral volume ${plan.volume}: ${plan.problem}`);
      }
      creations.inc();
      try {
        await sync.create(resources.persistentvolumeclaims, plan.claim);
        sync.logPlan([pod], `ephemeral volume ${plan.volume} needs a claim`);
      } catch (error) {
        failures.inc();
        if (isAlreadyExists(error)) {
          return { requeueAfterMs: 1_000 };
        }
        if (isNamespaceTerminating(error)) {
          return undefined;
        }
        warn(`create PVC ${plan.claim.metadata?.name}: ${messageOf(error)}`);
        if (isNotFound(error)) {
          return undefined;
        }
        throw error;
      }
    }
    return undefined;
  });
}
