import type { Stored } from '@wherry/api';
import { type Node, resources } from '@wherry/api';
import { familyOf, type IpFamily } from '@wherry/formats';
import { changeRoutes, presentRoutes } from '../../clients/kernel-routes.ts';
import { routeCommands } from '../../routes/host-routes.ts';
import { podCidrs } from '../../routes/pod-cidrs.ts';
import { batchMs } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { planNodeRoutes } from './plan.ts';

/** The only key: all routes are planned together. */
const ALL_ROUTES = 'routes';
/** Resync period: restarting the host's network removes the routes. */
const CHECK_MS = 30_000;

/**
 * Adds routes from this host to each node's pod CIDRs, in place of upstream's cloud route controller. API servers on
 * this host need them to reach webhooks, aggregated API servers and the targets of `proxy`.
 */
export function startNodeRoutes(context: ControllerContext): void {
  const { caches, options, runHostCommand, logger, controller } = context;
  if (!options.configureCloudRoutes) {
    return;
  }
  const nodes = caches.of(resources.nodes);
  let lastConflicts = '';
  /** Addresses of deleted or changed nodes, kept until their routes are removed. */
  const former = new Set<string>();
  /** Only the families of pod CIDRs are queried: the host may not support the other. */
  const families = new Set<IpFamily>();
  controller.watch(
    nodes,
    ({ kind, object, previous }) => {
      if (kind !== 'deleted' && routingKey(object) === routingKey(previous)) {
        return [];
      }
      for (const node of [object, previous]) {
        for (const { address } of node?.status?.addresses ?? []) {
          former.add(address);
        }
      }
      return [ALL_ROUTES];
    },
    () => batchMs(nodes.size),
  );
  controller.queue.add(ALL_ROUTES);
  controller.run([nodes], async () => {
    const ranges = nodes.list().flatMap(({ spec }) => podCidrs(spec));
    for (const range of ranges) {
      families.add(familyOf(range));
    }
    const present = await presentRoutes(runHostCommand, families);
    const left = new Set(former);
    const { own, wanted, taken } = planNodeRoutes(nodes.list(), present, left);
    const commands = routeCommands(own, wanted);
    if (await changeRoutes(runHostCommand, commands)) {
      logger.info({ commands: commands.split('\n') }, 'routes to pods changed');
    }
    for (const address of left) {
      former.delete(address);
    }
    if (taken.join() !== lastConflicts && taken.length > 0) {
      logger.warn({ networks: taken }, 'this host cannot reach these pods: another cluster on it has the same network');
    }
    lastConflicts = taken.join();
    return { requeueAfterMs: CHECK_MS };
  });
}

function routingKey(node: Stored<Node> | undefined): string {
  return JSON.stringify([podCidrs(node?.spec), node?.status?.addresses, node?.metadata.deletionTimestamp]);
}
