// Upstream: pkg/controller/volume/pvprotection/pv_protection_controller.go.

import { resources } from '@wherry/api';
import { writeProtection } from '../../clients/protection.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { planVolume } from './plan.ts';

/** Delays the deletion of a volume while it is bound. */
export function startPvProtection(context: ControllerContext): void {
  const { controller } = context;
  const volumes = context.caches.of(resources.persistentvolumes);
  controller.watchPrimary(volumes);
  controller.run([volumes], async (key, sync) => {
    const volume = volumes.get(key);
    const plan = volume === undefined ? undefined : planVolume(volume);
    if (volume === undefined || plan === undefined) {
      return undefined;
    }
    await writeProtection(sync, resources.persistentvolumes, volume, plan);
    return undefined;
  });
}
