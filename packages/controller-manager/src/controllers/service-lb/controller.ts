import {
  type EndpointSlice,
  isConflict,
  isNotFound,
  type Node,
  objectKey,
  resources,
  type Service,
  type Stored,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { familyOf, type IpBlock, type IpFamily, messageOf, pick } from '@wherry/formats';
import { changeRoutes, presentRoutes } from '../../clients/kernel-routes.ts';
import { routeCommands } from '../../routes/host-routes.ts';
import { batchMs } from '../../runtime/batches.ts';
import { BY_SERVICE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import type { Sync } from '../../runtime/sync.ts';
import { isWithin, parseRanges } from './addresses.ts';
import { type BalancerPlan, balancerAddresses, CLEANUP_FINALIZER, planBalancer, wantsBalancer } from './plan.ts';
import { type Balanced, balancingNodes, nodesWithEndpoints, planRoutes } from './routes.ts';

/** The only key: all routes are planned together. */
const ALL_ROUTES = 'routes';
/** Resync period: restarting the host's network removes the routes. */
const CHECK_MS = 30_000;
/** Retry delay after an allocation fails; an address may have been freed by then. */
const REFUSED_MS = 30_000;

interface Allocation {
  readonly key: string;
  readonly addresses: readonly string[];
  readonly resourceVersion: bigint;
}

/**
 * Stands in for a cloud provider's service controller: allocates addresses from --load-balancer-cidrs to Services of
 * type LoadBalancer, and routes each address from this host to a node.
 */
export function startServiceLb(context: ControllerContext): void {
  const ranges = parseRanges(context.options.loadBalancerCidrs);
  // Without CIDRs these Services stay pending until another provider handles them, as upstream.
  if (ranges.length > 0) {
    new ServiceLbReconciler(context, ranges).start();
  }
}

class ServiceLbReconciler {
  readonly #context: ControllerContext;
  readonly #ranges: readonly IpBlock[];
  readonly #families: ReadonlySet<IpFamily>;
  readonly #services: Informer<Stored<Service>>;
  readonly #slices: Informer<Stored<EndpointSlice>>;
  readonly #nodes: Informer<Stored<Node>>;
  readonly #balancers: Controller;
  readonly #routes: Controller;
  readonly #recorder: EventRecorder;
  readonly #lastAllocated = new Map<IpFamily, string>();
  /** Allocations that the Service cache does not show yet. */
  #allocations: readonly Allocation[] = [];

  constructor(context: ControllerContext, ranges: readonly IpBlock[]) {
    this.#context = context;
    this.#ranges = ranges;
    this.#families = new Set(ranges.map(({ family }) => family));
    this.#services = context.caches.of(resources.services);
    this.#slices = context.caches.of(resources.endpointslices);
    this.#nodes = context.caches.of(resources.nodes);
    this.#balancers = context.controller;
    this.#routes = new Controller(context, { ...context.controller.settings, name: 'service-lb-routes' });
    this.#recorder = context.recorder('service-controller');
  }

  start(): void {
    this.#balancers.watch(this.#services, ({ key, object, previous }) =>
      [object, previous].some((version) => version !== undefined && isManaged(version)) ? [key] : [],
    );
    // One worker: two could allocate the same address.
    this.#balancers.run([this.#services], (key, sync) => this.#reconcile(key, sync));
    this.#routes.watch(this.#services, ({ object, previous }) =>
      [object, previous].some((version) => version !== undefined && isManaged(version)) ? [ALL_ROUTES] : [],
    );
    this.#routes.watch(this.#slices, ({ object }) => {
      const name = object.metadata.labels?.['kubernetes.io/service-name'];
      const service = this.#services.get(`${object.metadata.namespace ?? ''}/${name ?? ''}`);
      return service !== undefined && isLocal(service) ? [ALL_ROUTES] : [];
    });
    this.#routes.watch(
      this.#nodes,
      ({ object, previous }) => (previous !== undefined && sameForBalancers(object, previous) ? [] : [ALL_ROUTES]),
      () => batchMs(this.#nodes.size),
    );
    this.#routes.queue.add(ALL_ROUTES);
    const caches = [this.#services, this.#slices, this.#nodes];
    this.#routes.run(caches, () => this.#route());
  }

  async #reconcile(key: string, sync: Sync): Promise<Outcome | undefined> {
    const service = this.#services.get(key);
    if (service === undefined) {
      return undefined;
    }
    const others = this.#services.list().filter((other) => other !== service && isManaged(other));
    this.#allocations = this.#allocations.filter(
      ({ resourceVersion }) => resourceVersion > this.#services.resourceVersion,
    );
    const taken = new Set([
      ...others.flatMap((other) => balancerAddresses(other, this.#ranges)),
      ...this.#allocations.filter((allocation) => allocation.key !== key).flatMap(({ addresses }) => addresses),
    ]);
    const plan = planBalancer({
      service,
      ranges: this.#ranges,
      isTaken: (address) => taken.has(address),
      lastAllocated: this.#lastAllocated,
    });
    if (plan === undefined) {
      return undefined;
    }
    const recordEvent = (type: 'Normal' | 'Warning', reason: string, message: string) =>
      this.#recorder.event(referenceTo(resources.services, service), type, reason, message);
    if (plan.kind === 'refuse') {
      recordEvent('Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${plan.why}`);
      return { requeueAfterMs: REFUSED_MS };
    }
    const ensures = plan.kind === 'ensure';
    if (ensures) {
      recordEvent('Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
    } else {
      recordEvent('Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
    }
    try {
      await this.#write(sync, service, plan);
    } catch (error) {
      if (isNotFound(error)) {
        return undefined;
      }
      // The Service changed; the watch event requeues it.
      if (isConflict(error)) {
        return undefined;
      }
      recordEvent('Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${messageOf(error)}`);
      throw error;
    }
    if (ensures) {
      recordEvent('Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
    } else {
      recordEvent('Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
    }
    return undefined;
  }

  /** Writes the finalizer and the status in one patch, conditional on the planned resourceVersion. */
  async #write(sync: Sync, service: Stored<Service>, plan: Exclude<BalancerPlan, { kind: 'refuse' }>): Promise<void> {
    const { key, signal } = sync;
    const { name, namespace = '', resourceVersion } = service.metadata;
    const loadBalancer =
      plan.kind === 'ensure' ? { ingress: plan.addresses.map((ip) => ({ ip, ipMode: 'VIP' })) } : null;
    const patch = { metadata: { resourceVersion, finalizers: plan.finalizers }, status: { loadBalancer } };
    const options = { namespace, subresource: 'status', signal };
    const written = await this.#context.client.patch(resources.services, name, patch, options);
    if (plan.kind === 'ensure') {
      const { addresses } = plan;
      for (const address of addresses) {
        this.#lastAllocated.set(familyOf(address), address);
      }
      const version = BigInt(written.metadata.resourceVersion);
      this.#allocations = [...this.#allocations, { key, addresses, resourceVersion: version }];
    }
    const isGone = service.metadata.deletionTimestamp !== undefined && plan.finalizers.length === 0;
    if (!isGone) {
      sync.wrote(resources.services, plan.kind, written);
    } else {
      sync.deleted(resources.services, service, { verb: plan.kind, ...pick(written.metadata, 'resourceVersion') });
    }
    sync.logPlan([service], plan.kind === 'ensure' ? `allocated ${plan.addresses.join(' and ')}` : plan.why);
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

  #balanced(service: Stored<Service>): readonly Balanced[] {
    if (!wantsBalancer(service)) {
      return [];
    }
    const key = objectKey(service);
    const slices = isLocal(service) ? this.#slices.byIndex(BY_SERVICE, key) : undefined;
    return balancerAddresses(service, this.#ranges).map((address) => {
      const ofFamily = slices?.filter(({ addressType }) => addressType === familyOf(address));
      return { key, address, nodes: ofFamily && nodesWithEndpoints(ofFamily) };
    });
  }
}

/** Whether this provider manages the Service or must still clean up after it. */
function isManaged(service: Stored<Service>): boolean {
  return wantsBalancer(service) || service.metadata.finalizers?.includes(CLEANUP_FINALIZER) === true;
}

function isLocal(service: Stored<Service>): boolean {
  return isManaged(service) && service.spec?.externalTrafficPolicy === 'Local';
}

/** Whether a node update leaves the routes unaffected, as heartbeats do. */
function sameForBalancers(node: Stored<Node>, previous: Stored<Node>): boolean {
  const routesOf = (version: Stored<Node>): string =>
    JSON.stringify((['IPv4', 'IPv6'] as const).map((family) => [...balancingNodes([version], family)]));
  return routesOf(node) === routesOf(previous);
}
