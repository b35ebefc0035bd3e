import { type PersistentVolumeClaim, resources } from '@wherry/api';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { wantsMore } from './plan.ts';

/** Upstream's controller without volumes of its own to expand: it says for whom a claim waits. */
export function startPvExpander(context: ControllerContext): void {
  const { caches } = context;
  const claims = caches.of(resources.persistentvolumeclaims);
  const volumes = caches.of(resources.persistentvolumes);
  const keyed = new Keyed(context, 'persistentvolume-expander-controller');
  const recorder = context.recorder('volume_expand');
  keyed.follow(claims, ({ kind, key, object, previous }) =>
    kind !== 'deleted' && (previous === undefined || sizeOf(previous) !== sizeOf(object)) ? [key] : [],
  );
  keyed.run(1, [anyCache(claims), anyCache(volumes)], async (key) => {
    const claim = claims.get(key);
    const volume = volumes.get(claim?.spec?.volumeName ?? '');
    if (claim === undefined || volume === undefined || !wantsMore(claim, volume)) return undefined;
    const type = volume.spec?.csi === undefined ? 'Warning' : 'Normal';
    const message = 'waiting for an external controller to expand this PVC';
    recorder.event(referenceTo('v1', 'PersistentVolumeClaim', claim), type, 'ExternalExpanding', message);
    return undefined;
  });
}

function sizeOf({ spec }: PersistentVolumeClaim): string | undefined {
  return spec?.resources?.requests?.['storage'];
}
