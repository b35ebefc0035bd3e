import type { BoundPod } from '@wherry/api';
import { inGoWording, type Logger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { identityOf, type PodIdentity } from '../runtime/runtime.ts';
import { volumeUse } from '../volumes/plan/volume-use.ts';

/** An error that has ended a sync, with the reason and the message of its event. */
export class SyncFailure extends Error {
  readonly reason: string;

  /** @param step what has failed, in upstream's words */
  constructor(reason: string, step: string, cause: unknown) {
    super(`${step}: ${inGoWording(messageOf(cause))}`);
    this.name = 'SyncFailure';
    this.reason = reason;
  }
}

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

/** Logs a pod that has not got its volumes in many attempts. */
export function logUnmountedVolumes(logger: Logger, pod: BoundPod, ready: ReadonlyMap<string, unknown>): void {
  const { asFiles, asDevice } = volumeUse(pod);
  const unmounted = [...asFiles, ...asDevice].filter((name) => !ready.has(name));
  logSyncError(logger, identityOf(pod), `unmounted volumes=[${unmounted.join(' ')}]: context deadline exceeded`);
}
