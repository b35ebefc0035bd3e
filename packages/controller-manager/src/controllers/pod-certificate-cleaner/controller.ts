// Upstream: pkg/controller/certificates/cleaner/pcrcleaner.go.
import { ignoreErrors, isNotFound, resources } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import { NEXT_CLEANING } from './waits.ts';

const RETENTION_MS = 15 * 60_000;

/** Deletes old PodCertificateRequests, whether they were answered or not. A kubelet that still waits makes another. */
export function startPodCertificateCleaning({ caches, clock, controller }: ControllerContext): void {
  const requests = caches.of(resources.podcertificaterequests);
  controller.watchPrimary(requests);
  controller.run([requests], async (key, sync) => {
    const request = requests.get(key);
    if (request === undefined) {
      return undefined;
    }
    if (clock.now() < (parseApiTime(request.metadata.creationTimestamp) ?? 0) + RETENTION_MS) {
      return { requeueAfterMs: controller.untilTickMs(NEXT_CLEANING.ms), waitsFor: NEXT_CLEANING };
    }
    await sync.delete(resources.podcertificaterequests, request).catch(ignoreErrors(isNotFound));
    sync.logPlan([request], 'the request is past its retention time');
    return undefined;
  });
}
