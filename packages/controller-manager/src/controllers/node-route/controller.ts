import { type Node, resources } from '@wherry/api';
import { familyOf, type IpFamily } from '@wherry/formats';
import { changeRoutes, presentRoutes } from '../../clients/kernel-routes.ts';
import { routeCommands } from '../../routes/host-routes.ts';
import { podCidrs } from '../../routes/pod-cidrs.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { planNodeRoutes } from './plan.ts';

/** All routes are planned together. */
const ALL_ROUTES = 'routes';
/** How often they are compared with the kernel's: whoever restarts the network takes them away. */
const CHECK_MS = 30_000;
const BACKOFF = { baseMs: 1_000, maxMs: 60_000 };

/**
 * Lets this host reach the pods, as a cloud's routes do upstream: API servers on it call webhooks, extension servers and
 * what people ask for through `proxy`.
 */
export function startNodeRoutes(context: ControllerContext): void {
  const { caches, options, runHostCommand, logger } = context;
  if (!options.configureCloudRoutes) return;
  const nodes = caches.of(resources.nodes);
  const keyed = new Keyed(context, 'node-route-controller', BACKOFF);
  let known = '';
  /** Where nodes were that have gone or moved, as long as routes lead there. */
  const former = new Set<string>();
  /** Those that pods have had addresses of: a host may know only one. */
  const families = new Set<IpFamily>();
  keyed.follow(nodes, ({ kind, object, previous }) => {
    if (kind !== 'deleted' && placeOf(object) === placeOf(previous)) return [];
    for (const node of [object, previous]) {
      for (const { address } of node?.status?.addresses ?? []) former.add(address);
    }
    return [ALL_ROUTES];
  });
  keyed.queue.add(ALL_ROUTES);
  keyed.run(1, [anyCache(nodes)], async () => {
    const ranges = nodes.list().flatMap(({ spec }) => podCidrs(spec));
    for (const range of ranges) families.add(familyOf(range));
    const present = await presentRoutes(runHostCommand, families);
    const left = new Set(former);
    const { own, wanted, taken } = planNodeRoutes(nodes.list(), present, left);
    const commands = routeCommands(own, wanted);
    if (await changeRoutes(runHostCommand, commands)) {
      logger.info({ commands: commands.split('\n') }, 'routes to pods changed');
    }
    for (const address of left) former.delete(address);
    if (taken.join() !== known && taken.length > 0) {
      logger.warn({ networks: taken }, 'this host cannot reach these pods: another cluster on it has the same network');
    }
    known = taken.join();
    return { requeueAfterMs: CHECK_MS };
  });
}

function placeOf(node: Node | undefined): string {
  return JSON.stringify([podCidrs(node?.spec), node?.status?.addresses, node?.metadata?.deletionTimestamp]);
}
