import type { Logger } from '@wherry/daemon';
import type { PodIdentity } from '../runtime/runtime.ts';

/** While the API server is down, this line is the only place that tells why a static pod does not run. */
export function logSyncError(logger: Logger, { namespace, name, uid }: PodIdentity, err: string): void {
  logger.warn({ err, pod: `${namespace}/${name}`, podUID: uid }, 'Error syncing pod, skipping');
}
