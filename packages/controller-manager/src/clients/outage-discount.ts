// The mitigation `discount-outage`. Upstream's grace periods run on while no heartbeat can reach the controller, so an
// outage of the API server, or a watch that is slow to come back after it, makes healthy nodes NotReady.
import { resources } from '@wherry/api';
import type { ControllerContext, Monitored } from '../runtime/context.ts';

/**
 * The time since the last monitor pass in which no heartbeat could reach this process. Once a node has used half of its
 * grace period, its Lease is read from the API server. The wait for the response does not count as silence, nor does
 * the whole monitor period if the read fails or shows that the cache is stale.
 */
export async function outageMs(
  { managerClient, clock, options, controller: { logger } }: ControllerContext,
  monitored: Monitored,
  signal: AbortSignal,
): Promise<number> {
  const startedMs = clock.monotonicMs();
  const node = lateNode(monitored.probedMs(), startedMs - options.nodeMonitorGracePeriodMs / 2);
  if (node === undefined) return 0;
  try {
    // Neither this controller's role nor the manager's allows a GET of the Lease, but the manager may list.
    const selection = { namespace: 'kube-node-lease', fieldSelector: `metadata.name=${node}`, signal };
    const { items } = await managerClient.list(resources.leases, selection);
    const live = items.find(({ metadata }) => metadata.name === node);
    const isCurrent = live?.metadata.resourceVersion === monitored.cachedLease(node)?.metadata.resourceVersion;
    if (isCurrent) return clock.monotonicMs() - startedMs;
    logger.info({ node }, 'the Lease cache is stale, extending the grace periods of nodes');
  } catch (error) {
    signal.throwIfAborted();
    logger.warn({ node, err: error }, 'cannot read the Lease, extending the grace periods of nodes');
  }
  return clock.monotonicMs() - monitored.monitoredMs;
}

/** Of the nodes that have been silent since `lateMs`, the one that was heard last: it is the most likely to be alive. */
function lateNode(heard: ReadonlyMap<string, number>, lateMs: number): string | undefined {
  let last: { readonly name: string; readonly probedMs: number } | undefined;
  for (const [name, probedMs] of heard) {
    if (probedMs <= lateMs && (last === undefined || probedMs > last.probedMs)) last = { name, probedMs };
  }
  return last?.name;
}
