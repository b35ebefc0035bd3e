// Upstream: pkg/controller/volume/ephemeral/controller.go.
import { isAlreadyExists, isNamespaceTerminating, isNotFound, resources } from '@wherry/api';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { hasEphemeralVolumes, planEphemeralVolumes } from './plan.ts';

/** Creates the claims of generic ephemeral volumes. Keys are pod keys. */
export function startEphemeralVolumes(context: ControllerContext): void {
  const { client, caches } = context;
  const { pods } = caches;
  const claims = caches.of(resources.persistentvolumeclaims);
  const controller = new Controller(context, 'ephemeral-volume-controller');
  const recorder = context.recorder('ephemeral_volume');
  controller.watch(pods, ({ kind, key, object, previous }) =>
    kind !== 'deleted' && previous === undefined && hasEphemeralVolumes(object) ? [key] : [],
  );
  controller.watch(claims, ({ kind, object }) => {
    const owner = object.metadata.ownerReferences?.find((reference) => reference.controller);
    return kind === 'deleted' && owner?.kind === 'Pod' ? [`${object.metadata.namespace ?? ''}/${owner.name}`] : [];
  });
  controller.run(5, [pods, claims], async (key, signal) => {
    const cached = pods.get(key);
    if (cached === undefined || !hasEphemeralVolumes(cached)) return undefined;
    const { name, namespace = '', uid } = cached.metadata;
    try {
      // The pod cache drops volumeClaimTemplate, so read the whole pod.
      const pod = await client.get(resources.pods, name, { namespace, signal });
      if (pod.metadata.uid !== uid) return undefined;
      for (const plan of planEphemeralVolumes(pod, (claim) => claims.get(`${namespace}/${claim}`))) {
        const warn = (problem: string) =>
          recorder.event(
            referenceTo('v1', 'Pod', pod),
            'Warning',
            'FailedBinding',
            `ephemeral volume ${plan.volume}: ${problem}`,
          );
        if (plan.kind === 'taken') {
          warn(plan.problem);
          return { requeueAfterMs: 15_000 };
        }
        try {
          const created = await client.create(resources.persistentvolumeclaims, plan.claim, { namespace, signal });
          const { resourceVersion } = created.metadata;
          controller.ownWrites.wrote(key, claims, resourceVersion);
          const claimKey = `persistentvolumeclaims/${namespace}/${created.metadata.name}`;
          controller.logPlan(key, [pod], `ephemeral volume ${plan.volume} needs a claim`, [
            { verb: 'create', key: claimKey, resourceVersion },
          ]);
        } catch (error) {
          if (isAlreadyExists(error)) return { requeueAfterMs: 1_000 };
          if (isNamespaceTerminating(error)) return undefined;
          warn(error instanceof Error ? error.message : String(error));
          throw error;
        }
      }
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    return undefined;
  });
}
