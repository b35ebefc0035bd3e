import { type EndpointSlice, isConflict, isNotFound, type Node, objectKey, resources, type Service } from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { familyOf, type IpBlock, type IpFamily } from '@wherry/formats';
import { changeRoutes, presentRoutes } from '../../clients/kernel-routes.ts';
import { textOf } from '../../clients/pod-control.ts';
import { routeCommands } from '../../routes/host-routes.ts';
import { BY_SERVICE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { isWithin, parseRanges } from './addresses.ts';
import { type BalancerPlan, balancerAddresses, CLEANUP_FINALIZER, planBalancer, wantsBalancer } from './plan.ts';
import { type Balanced, balancingNodes, nodesWithEndpoints, planRoutes } from './routes.ts';

/** All routes are planned together. */
const ALL_ROUTES = 'routes';
/** How often they are compared with the kernel's: whoever restarts the network takes them away. */
const CHECK_MS = 30_000;
/** An address may be free again by then. */
const REFUSED_MS = 30_000;
const BACKOFF = { baseMs: 1_000, maxMs: 60_000 };

interface Given {
  readonly key: string;
  readonly addresses: readonly string[];
  readonly resourceVersion: bigint;
}

/**
 * The place of a cloud's load balancers: gives Services of type LoadBalancer addresses out of this host's, and makes
 * this host route them to a node that serves them.
 */
export function startServiceLb(context: ControllerContext): void {
  const ranges = parseRanges(context.options.loadBalancerCidrs);
  // Without addresses such Services wait, as they do upstream, for a provider from elsewhere.
  if (ranges.length > 0) new ServiceLbController(context, ranges).start();
}

class ServiceLbController {
  readonly #context: ControllerContext;
  readonly #ranges: readonly IpBlock[];
  readonly #families: ReadonlySet<IpFamily>;
  readonly #services: Informer<Service>;
  readonly #slices: Informer<EndpointSlice>;
  readonly #nodes: Informer<Node>;
  readonly #balancers: Keyed;
  readonly #routes: Keyed;
  readonly #recorder: EventRecorder;
  readonly #lastGiven = new Map<IpFamily, string>();
  /** Given away, and not shown by the cache yet. */
  #given: readonly Given[] = [];

  constructor(context: ControllerContext, ranges: readonly IpBlock[]) {
    this.#context = context;
    this.#ranges = ranges;
    this.#families = new Set(ranges.map(({ family }) => family));
    this.#services = context.caches.of(resources.services);
    this.#slices = context.caches.of(resources.endpointslices);
    this.#nodes = context.caches.of(resources.nodes);
    this.#balancers = new Keyed(context, 'service-lb-controller', BACKOFF);
    this.#routes = new Keyed(context, 'service-lb-routes', BACKOFF);
    this.#recorder = context.recorder('service-controller');
  }

  start(): void {
    this.#balancers.follow(this.#services, ({ key, object, previous }) =>
      [object, previous].some((one) => one !== undefined && concerns(one)) ? [key] : [],
    );
    // One worker: two would give the same address away.
    this.#balancers.run(1, [anyCache(this.#services)], (key, signal) => this.#reconcile(key, signal));
    this.#routes.follow(this.#services, ({ object, previous }) =>
      [object, previous].some((one) => one !== undefined && concerns(one)) ? [ALL_ROUTES] : [],
    );
    this.#routes.follow(this.#slices, ({ object }) => {
      const name = object.metadata?.labels?.['kubernetes.io/service-name'];
      const service = this.#services.get(`${object.metadata?.namespace ?? ''}/${name ?? ''}`);
      return service !== undefined && isLocal(service) ? [ALL_ROUTES] : [];
    });
    this.#routes.follow(this.#nodes, ({ object, previous }) =>
      previous !== undefined && sameForBalancers(object, previous) ? [] : [ALL_ROUTES],
    );
    this.#routes.queue.add(ALL_ROUTES);
    const caches = [anyCache(this.#services), anyCache(this.#slices), anyCache(this.#nodes)];
    this.#routes.run(1, caches, () => this.#route());
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const service = this.#services.get(key);
    if (service === undefined) return undefined;
    const others = this.#services.list().filter((other) => other !== service && concerns(other));
    this.#given = this.#given.filter(({ resourceVersion }) => resourceVersion > this.#services.resourceVersion);
    const taken = new Set([
      ...others.flatMap((other) => balancerAddresses(other, this.#ranges)),
      ...this.#given.filter((given) => given.key !== key).flatMap(({ addresses }) => addresses),
    ]);
    const plan = planBalancer({
      service,
      ranges: this.#ranges,
      isTaken: (address) => taken.has(address),
      lastGiven: this.#lastGiven,
    });
    if (plan === undefined) return undefined;
    const tell = (type: 'Normal' | 'Warning', reason: string, message: string) =>
      this.#recorder.event(referenceTo('v1', 'Service', service), type, reason, message);
    if (plan.kind === 'refuse') {
      tell('Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${plan.why}`);
      return { requeueAfterMs: REFUSED_MS };
    }
    const ensures = plan.kind === 'ensure';
    if (ensures) tell('Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
    else tell('Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
    try {
      await this.#write(key, service, plan, signal);
    } catch (error) {
      if (isNotFound(error)) return undefined;
      // Its change is on the way to our cache and brings us back.
      if (isConflict(error)) return undefined;
      tell('Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${textOf(error)}`);
      throw error;
    }
    if (ensures) tell('Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
    else tell('Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
    return undefined;
  }

  /** Finalizer and status in one write, by the resourceVersion that was judged. */
  async #write(
    key: string,
    service: Service,
    plan: Exclude<BalancerPlan, { kind: 'refuse' }>,
    signal: AbortSignal,
  ): Promise<void> {
    const { name = '', namespace = '', resourceVersion, uid = '' } = service.metadata ?? {};
    const loadBalancer =
      plan.kind === 'ensure' ? { ingress: plan.addresses.map((ip) => ({ ip, ipMode: 'VIP' })) } : null;
    const patch = { metadata: { resourceVersion, finalizers: plan.finalizers }, status: { loadBalancer } };
    const written = await this.#context.client.patch(resources.services, name, patch, {
      namespace,
      subresource: 'status',
      signal,
    });
    if (plan.kind === 'ensure') {
      const { addresses } = plan;
      for (const address of addresses) this.#lastGiven.set(familyOf(address), address);
      const version = BigInt(written.metadata?.resourceVersion ?? 0);
      this.#given = [...this.#given, { key, addresses, resourceVersion: version }];
    }
    const isGone = service.metadata?.deletionTimestamp !== undefined && plan.finalizers.length === 0;
    if (isGone) this.#balancers.own.deleted(key, this.#services, key, uid);
    else this.#balancers.own.wrote(key, this.#services, written.metadata?.resourceVersion);
    const why = plan.kind === 'ensure' ? `it is to have ${plan.addresses.join(' and ')}` : plan.why;
    const action = { verb: plan.kind, key: `services/${key}`, resourceVersion: written.metadata?.resourceVersion };
    this.#balancers.acted(key, [service], why, [action]);
  }

  async #route(): Promise<Outcome> {
    const { runHostCommand, logger } = this.#context;
    const routes = await presentRoutes(runHostCommand, this.#families);
    const present = routes.filter(({ destination }) => isWithin(this.#ranges, destination));
    const balanced = this.#services.list().flatMap((service) => this.#balanced(service));
    const wanted = [...this.#families].flatMap((family) => {
      const ofFamily = balanced.filter(({ address }) => familyOf(address) === family);
      return planRoutes(ofFamily, balancingNodes(this.#nodes.list(), family), present);
    });
    const commands = routeCommands(present, wanted);
    if (await changeRoutes(runHostCommand, commands)) {
      logger.info({ commands: commands.split('\n') }, 'load balancer addresses routed');
    }
    return { requeueAfterMs: CHECK_MS };
  }

  #balanced(service: Service): readonly Balanced[] {
    if (!wantsBalancer(service)) return [];
    const key = objectKey(service);
    const slices = isLocal(service) ? this.#slices.byIndex(BY_SERVICE, key) : undefined;
    return balancerAddresses(service, this.#ranges).map((address) => {
      const ofFamily = slices?.filter(({ addressType }) => addressType === familyOf(address));
      return { key, address, nodes: ofFamily && nodesWithEndpoints(ofFamily) };
    });
  }
}

/** Whether this provider has, or had, anything to do with the Service. */
function concerns(service: Service): boolean {
  return wantsBalancer(service) || service.metadata?.finalizers?.includes(CLEANUP_FINALIZER) === true;
}

function isLocal(service: Service): boolean {
  return concerns(service) && service.spec?.externalTrafficPolicy === 'Local';
}

/** A node's heartbeats change nothing here. */
function sameForBalancers(node: Node, previous: Node): boolean {
  const [now, before] = [node, previous].map((one) =>
    JSON.stringify((['IPv4', 'IPv6'] as const).map((family) => [...balancingNodes([one], family)])),
  );
  return now === before;
}
