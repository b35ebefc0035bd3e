// Upstream: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go.

import { ignoreErrors, isConflict, isNotFound, resources } from '@wherry/api';
import { pick } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import { timeToLiveMs } from './plan.ts';
import { TIME_TO_LIVE } from './waits.ts';

const FINISHED_IN_FUTURE =
  'Warning: Found Job finished in the future. This is likely due to time skew in the cluster. Job cleanup will be deferred.';

/** Deletes finished Jobs after their ttlSecondsAfterFinished. */
export function startTtlAfterFinished(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const jobs = caches.of(resources.jobs);
  controller.watchPrimary(jobs);
  controller.run([jobs], async (key, sync) => {
    const cached = jobs.get(key);
    const isExpired = cached !== undefined && timeToLiveMs(cached, clock.now()) === 0;
    // Upstream reads an expired Job again, so a deletion costs two requests of its limit.
    const job = isExpired ? await sync.get(resources.jobs, key).catch(ignoreErrors(isNotFound)) : cached;
    const leftMs = job === undefined ? undefined : timeToLiveMs(job, clock.now());
    if (job === undefined || leftMs === undefined) {
      return undefined;
    }
    if (leftMs > (job.spec?.ttlSecondsAfterFinished ?? 0) * 1000) {
      controller.logger.info({ job: key }, FINISHED_IN_FUTURE);
    }
    if (leftMs > 0) {
      return { requeueAfterMs: leftMs, waitsFor: TIME_TO_LIVE };
    }
    try {
      // The resourceVersion precondition guards against a TTL that was just extended.
      const preconditions = pick(job.metadata, 'uid', 'resourceVersion');
      await sync.delete(resources.jobs, job, { propagationPolicy: 'Foreground', preconditions });
    } catch (error) {
      if (isNotFound(error)) {
        return undefined;
      }
      if (!isConflict(error)) {
        throw error;
      }
      return { requeueAfterMs: 1_000 };
    }
    sync.logPlan([job], 'ttlSecondsAfterFinished has expired');
    return undefined;
  });
}
