// Upstream: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go.
import { isConflict, isNotFound, objectKey, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { timeToLiveMs } from './plan.ts';

/** Deletes finished Jobs after their ttlSecondsAfterFinished. */
export function startTtlAfterFinished(context: ControllerContext): void {
  const { caches, client, clock, options } = context;
  const jobs = caches.of(resources.jobs);
  const controller = new Controller(context, 'ttl-after-finished-controller');
  controller.watchPrimary(jobs);
  controller.run(options.concurrent.ttlAfterFinished, [jobs], async (key, signal) => {
    const job = jobs.get(key);
    const leftMs = job === undefined ? undefined : timeToLiveMs(job, clock.now());
    if (job === undefined || leftMs === undefined) return undefined;
    if (leftMs > 0) return { requeueAfterMs: leftMs };
    const { name, namespace = '', uid, resourceVersion } = job.metadata;
    try {
      // The resourceVersion precondition guards against a TTL that was just extended.
      const preconditions = { uid, resourceVersion };
      await client.delete(resources.jobs, name, { namespace, propagationPolicy: 'Foreground', preconditions, signal });
    } catch (error) {
      if (isNotFound(error)) return undefined;
      if (!isConflict(error)) throw error;
      return { requeueAfterMs: 1_000 };
    }
    controller.ownWrites.deleted(key, jobs, objectKey(job), uid);
    controller.logPlan(key, [job], 'ttlSecondsAfterFinished has expired', [{ verb: 'delete', key: `jobs/${key}` }]);
    return undefined;
  });
}
