import type { BoundPod } from '@wherry/api';
import type { Logger } from '@wherry/daemon';
import { identityOf, type PodIdentity } from '../runtime/runtime.ts';
import { volumeUse } from '../volumes/plan/volume-use.ts';

/** While the API server is down, this line is the only place that tells why a static pod does not run. */
export function logSyncError(logger: Logger, { namespace, name, uid }: PodIdentity, err: string): void {
  logger.warn({ err, pod: `${namespace}/${name}`, podUID: uid }, 'Error syncing pod, skipping');
}

/** @param isFailure false while the volume may just need more time, as for its attachment */
export function logVolumeFailure(
  logger: Logger,
  { namespace, name, uid }: PodIdentity,
  error: Error,
  isFailure: boolean,
): void {
  const fields = { err: error.message, pod: `${namespace}/${name}`, podUID: uid };
  if (isFailure && error.message.includes('error processing PVC')) {
    logger.warn(fields, 'Error processing volume');
    logger.warn(fields, 'Unable to attach or mount volumes for pod; skipping pod');
    return;
  }
  // Upstream has the volume and the error in its message. The limit on repeats needs a constant one.
  logger[isFailure ? 'warn' : 'info'](fields, 'Operation for volume failed');
}

/** For a pod that has not got its volumes in many attempts. */
export function logUnmountedVolumes(logger: Logger, pod: BoundPod, ready: ReadonlyMap<string, unknown>): void {
  const { asFiles, asDevice } = volumeUse(pod);
  const unmounted = [...asFiles, ...asDevice].filter((name) => !ready.has(name));
  logSyncError(logger, identityOf(pod), `unmounted volumes=[${unmounted.join(' ')}]: context deadline exceeded`);
}
