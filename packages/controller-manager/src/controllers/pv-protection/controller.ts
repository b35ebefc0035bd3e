// Upstream: pkg/controller/volume/pvprotection/pv_protection_controller.go.
import { isConflict, isNotFound, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { planVolume } from './plan.ts';

/** Delays the deletion of a volume while it is bound. */
export function startPvProtection(context: ControllerContext): void {
  const { caches, client } = context;
  const volumes = caches.of(resources.persistentvolumes);
  const controller = new Controller(context, 'persistentvolume-protection-controller');
  controller.watchPrimary(volumes);
  controller.run(1, [volumes], async (key, signal) => {
    const volume = volumes.get(key);
    const plan = volume === undefined ? undefined : planVolume(volume);
    if (volume === undefined || plan === undefined) return undefined;
    try {
      const written = await client.update(
        resources.persistentvolumes,
        { ...volume, metadata: { ...volume.metadata, finalizers: plan.finalizers } },
        { signal },
      );
      const { resourceVersion } = written.metadata;
      if (plan.kind === 'remove') controller.ownWrites.deleted(key, volumes, key, volume.metadata.uid);
      else controller.ownWrites.wrote(key, volumes, resourceVersion);
      const action = { verb: `${plan.kind}-finalizer`, key: `persistentvolumes/${key}`, resourceVersion };
      controller.logPlan(key, [volume], plan.why, [action]);
    } catch (error) {
      if (!isNotFound(error) && !isConflict(error)) throw error;
    }
    return undefined;
  });
}
