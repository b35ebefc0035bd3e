// Upstream: pkg/controller/volume/expand/expand_controller.go.
import { type PersistentVolumeClaim, resources, type Stored } from '@wherry/api';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { needsExpansion } from './plan.ts';

/** There are no in-tree plugins, so this only records that a claim waits for an external resizer. */
export function startPvExpander(context: ControllerContext): void {
  const { caches, controller } = context;
  const claims = caches.of(resources.persistentvolumeclaims);
  const volumes = caches.of(resources.persistentvolumes);
  const recorder = context.recorder('volume_expand');
  controller.watch(claims, ({ kind, key, object, previous }) =>
    kind !== 'deleted' && (previous === undefined || sizeOf(previous) !== sizeOf(object)) ? [key] : [],
  );
  controller.run([claims, volumes], async (key) => {
    const claim = claims.get(key);
    const volume = volumes.get(claim?.spec?.volumeName ?? '');
    if (claim?.status?.phase === 'Bound' && volume === undefined) {
      const name = claim.spec?.volumeName;
      throw new Error(`failed to get PV "${name}": persistentvolumes "${name}" not found`);
    }
    if (claim === undefined || volume === undefined || !needsExpansion(claim, volume)) {
      return undefined;
    }
    const type = volume.spec?.csi === undefined ? 'Warning' : 'Normal';
    const message = 'waiting for an external controller to expand this PVC';
    recorder.event(referenceTo(resources.persistentvolumeclaims, claim), type, 'ExternalExpanding', message);
    return undefined;
  });
}

function sizeOf({ spec }: Stored<PersistentVolumeClaim>): string | undefined {
  return spec?.resources?.requests?.['storage'];
}
