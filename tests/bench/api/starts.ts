import { resources } from '@wherry/api';
import { soon } from '../cluster/session.ts';
import { DAEMONS } from '../plane/commands.ts';
import type { Comparison } from '../plane/comparison.ts';

/**
 * From an empty store to the first object that a controller creates. Certificates already exist; `bench --
 * cluster 17c` includes creating them.
 */
export async function starts(comparison: Comparison): Promise<void> {
  for (const plane of comparison.planes) await plane.empty();
  const tookMs = { unit: 'ms', what: 'empty store → default ServiceAccount', goal: '≤ 1,500' };
  await comparison.measure({ tookMs }, async (plane) => {
    const startMs = performance.now();
    for (const daemon of DAEMONS) plane.start(daemon);
    await soon(() => plane.client.get(resources.serviceaccounts, 'default', { namespace: 'default' }));
    const taken = { tookMs: performance.now() - startMs };
    await plane.empty();
    return taken;
  });
}
