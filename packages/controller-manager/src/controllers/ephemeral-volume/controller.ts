import { isAlreadyExists, isNamespaceTerminating, isNotFound, resources } from '@wherry/api';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { hasEphemeralVolumes, planEphemeralVolumes } from './plan.ts';

/** Makes the claims of pods' ephemeral volumes. Keys are pods. */
export function startEphemeralVolumes(context: ControllerContext): void {
  const { client, caches } = context;
  const { pods } = caches;
  const claims = caches.of(resources.persistentvolumeclaims);
  const keyed = new Keyed(context, 'ephemeral-volume-controller');
  const recorder = context.recorder('ephemeral_volume');
  keyed.follow(pods, ({ kind, key, object, previous }) =>
    kind !== 'deleted' && previous === undefined && hasEphemeralVolumes(object) ? [key] : [],
  );
  keyed.follow(claims, ({ kind, object }) => {
    const owner = object.metadata?.ownerReferences?.find((reference) => reference.controller);
    return kind === 'deleted' && owner?.kind === 'Pod' ? [`${object.metadata?.namespace ?? ''}/${owner.name}`] : [];
  });
  keyed.run(5, [anyCache(pods), anyCache(claims)], async (key, signal) => {
    const cached = pods.get(key);
    if (cached === undefined || !hasEphemeralVolumes(cached)) return undefined;
    const { name = '', namespace = '', uid } = cached.metadata ?? {};
    try {
      // The cache does not hold the claims' templates.
      const pod = await client.get(resources.pods, name, { namespace, signal });
      if (pod.metadata?.uid !== uid) return undefined;
      for (const plan of planEphemeralVolumes(pod, (claim) => claims.get(`${namespace}/${claim}`))) {
        const tell = (problem: string) =>
          recorder.event(
            referenceTo('v1', 'Pod', pod),
            'Warning',
            'FailedBinding',
            `ephemeral volume ${plan.volume}: ${problem}`,
          );
        if (plan.kind === 'taken') {
          tell(plan.problem);
          return { requeueAfterMs: 15_000 };
        }
        try {
          const created = await client.create(resources.persistentvolumeclaims, plan.claim, { namespace, signal });
          const { resourceVersion } = created.metadata ?? {};
          keyed.own.wrote(key, claims, resourceVersion);
          const made = `persistentvolumeclaims/${namespace}/${created.metadata?.name ?? ''}`;
          keyed.acted(key, [pod], `its volume ${plan.volume} needs a claim`, [
            { verb: 'create', key: made, resourceVersion },
          ]);
        } catch (error) {
          if (isAlreadyExists(error)) return { requeueAfterMs: 1_000 };
          if (isNamespaceTerminating(error)) return undefined;
          tell(error instanceof Error ? error.message : String(error));
          throw error;
        }
      }
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    return undefined;
  });
}
