import type { PlanRecord } from '@wherry/client';
import type { SimulatedCluster } from '@wherry/simulation';
import type { StoredObjects } from '../stored-objects.ts';

/**
 * Reads the plans that schedulers and controller-managers have logged. Each input is a version that the store has had,
 * and no controller plans from a version that it has itself replaced.
 */
export function checkPlans({ processes }: SimulatedCluster, stored: StoredObjects): void {
  for (const { name, spec, log } of processes.values()) {
    if (spec.kind !== 'scheduler' && spec.kind !== 'controller-manager') {
      continue;
    }
    /** The revision that a controller's key has last written to an object. */
    const written = new Map<string, number>();
    for (const line of log.lines()) {
      const { msg, plan } = JSON.parse(line) as { msg: string; plan?: PlanRecord };
      if (msg === 'became leader') {
        written.clear();
      }
      if (plan === undefined) {
        continue;
      }
      const about = (revision: number) => `${plan.controller} ${plan.key} ${stored.writtenAt(revision)?.metadata?.uid}`;
      for (const { key, resourceVersion } of plan.inputs) {
        const revision = Number(resourceVersion);
        const what = `${name}: ${plan.controller} planned ${plan.key} from ${key} at ${resourceVersion}`;
        const { name: writtenName = '?' } = stored.writtenAt(revision)?.metadata ?? {};
        if (!key.endsWith(writtenName)) {
          throw new Error(`${what}, but that revision wrote ${writtenName}`);
        }
        const own = written.get(about(revision)) ?? 0;
        if (revision < own && spec.kind === 'controller-manager') {
          throw new Error(`${what}, after writing ${own}`);
        }
      }
      for (const { resourceVersion } of plan.actions) {
        written.set(about(Number(resourceVersion)), Number(resourceVersion));
      }
    }
  }
}
