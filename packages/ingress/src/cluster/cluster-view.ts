import { type EndpointSlice, type Ingress, type IngressClass, type Service, serviceKeyOf } from '@wherry/api';
import type { Informer } from '@wherry/client';
import { isOurs, namesOurClass } from '../routing/classes.ts';
import { type Destination, destinationOf } from '../routing/endpoints.ts';
import { type Restriction, restrictionOf } from '../routing/restrictions.ts';
import { backendsOf, type HostClaim, planRoutes, type RoutingTable } from '../routing/routing-table.ts';
import type { Backend } from '../routing/target.ts';

export const BY_SERVICE = 'service';

export interface ClusterViewOptions {
  readonly ingresses: Informer<Ingress>;
  readonly classes: Informer<IngressClass>;
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  readonly withoutClass: boolean;
  readonly undefinedClasses?: readonly string[];
  /** Gets all backends whenever the tables are made anew. */
  readonly onBackends?: (backends: readonly Backend[]) => void;
}

/** The hosts and routes of Gateways, by scheme. */
export type GatewayClaims = Readonly<Record<'http' | 'https', readonly HostClaim[]>>;

/** Routing tables and endpoints, computed from the informer caches on first use and invalidated by changes. */
export class ClusterView {
  readonly #options: ClusterViewOptions;
  readonly #destinations = new Map<string, Map<string, Destination>>();
  #own: readonly Ingress[] | undefined;
  #tables: Readonly<Record<'http' | 'https', RoutingTable>> | undefined;
  #gatewayClaims: GatewayClaims | undefined;

  constructor(options: ClusterViewOptions) {
    this.#options = options;
    const { ingresses, classes, services, slices } = options;
    const invalidate = () => {
      this.#own = undefined;
      this.#tables = undefined;
    };
    ingresses.onChange(invalidate);
    classes.onChange(invalidate);
    services.onChange(({ key }) => this.#destinations.delete(key));
    slices.onChange(({ object }) => this.#destinations.delete(serviceKeyOf(object) ?? ''));
  }

  isOurs(ingress: Ingress): boolean {
    const { classes, withoutClass, undefinedClasses } = this.#options;
    return isOurs(ingress, { classOf: (name) => classes.get(name), withoutClass, undefinedClasses });
  }

  /** What the controller that the Ingress was written for would enforce, and this one does not. */
  unenforcedRestriction(ingress: Ingress): Restriction | undefined {
    return namesOurClass(ingress, (name) => this.#options.classes.get(name)) ? undefined : restrictionOf(ingress);
  }

  get ingresses(): readonly Ingress[] {
    this.#own ??= this.#options.ingresses.list().filter((ingress) => this.isOurs(ingress));
    return this.#own;
  }

  /** Undefined when the Gateway API is not installed. */
  set gatewayClaims(claims: GatewayClaims | undefined) {
    this.#gatewayClaims = claims;
    this.#tables = undefined;
  }

  table(scheme: 'http' | 'https'): RoutingTable {
    if (this.#tables === undefined) {
      this.#tables = this.#planTables();
      this.#forgetFormerBackends();
    }
    return this.#tables[scheme];
  }

  #forgetFormerBackends(): void {
    const backends = backendsOf(this.ingresses, Object.values(this.#gatewayClaims ?? {}).flat());
    const services = new Set(backends.map(({ namespace, service }) => `${namespace}/${service}`));
    for (const key of this.#destinations.keys()) {
      if (!services.has(key)) {
        this.#destinations.delete(key);
      }
    }
    this.#options.onBackends?.(backends);
  }

  #planTables(): Readonly<Record<'http' | 'https', RoutingTable>> {
    const unenforced = (ingress: Ingress) => this.unenforcedRestriction(ingress);
    const http = planRoutes(this.ingresses, this.#gatewayClaims?.http, unenforced);
    // Ingresses have the same routes for HTTP and HTTPS.
    if (this.#gatewayClaims === undefined) {
      return { http, https: http };
    }
    return { http, https: planRoutes(this.ingresses, this.#gatewayClaims.https, unenforced) };
  }

  destinationOf(backend: Backend): Destination {
    const { services, slices } = this.#options;
    const key = `${backend.namespace}/${backend.service}`;
    const ports = this.#destinations.get(key) ?? new Map<string, Destination>();
    this.#destinations.set(key, ports);
    const port = String(backend.port);
    const known = ports.get(port) ?? destinationOf(backend, services.get(key), slices.byIndex(BY_SERVICE, key));
    ports.set(port, known);
    return known;
  }
}
