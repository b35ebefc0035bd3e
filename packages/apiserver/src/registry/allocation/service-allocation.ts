// Upstream: pkg/registry/core/service/storage/alloc.go.

import {
  type ApiObject,
  type FieldError,
  type IPAddress,
  internalError,
  invalid,
  invalidValue,
  isAlreadyExists,
  isNotFound,
  resources,
  type Service,
} from '@wherry/api';
import type { Clock, Logger, Metrics, Random } from '@wherry/daemon';
import { canonicalIp, type IpFamily, isIpv6, rfc3339, withoutUndefined } from '@wherry/formats';
import { type ClusterIpNeed, grantService, type PortNeed, serviceNeeds } from '@wherry/kinds';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { ObjectStore } from '../../resources/object-store.ts';
import type { StoredKind } from '../../resources/served-kind.ts';
import { allocationMetrics, type CountAllocation, type Usage } from './allocation-metrics.ts';
import { addressAt, freeAddress, type IpRange, isUsable } from './ip-range.ts';
import type { NodePorts } from './node-ports.ts';
import type { AllocationProblem } from './problems.ts';
import { serviceRanges } from './service-ranges.ts';

const MANAGED_BY = 'ipallocator.k8s.io';
/** Two servers may pick the same free address; the one that loses picks again. */
const PICKS_MAX = 100;

export interface Allocated {
  readonly object: ApiObject;
  /** Undoes the allocation after a failed write. */
  rollback(): Promise<void>;
  /** After a successful update, releases what only the old object held. */
  releaseOld(): Promise<void>;
}

export interface ServiceAllocationOptions {
  readonly objects: ObjectStore;
  readonly reader: ObjectReader;
  readonly nodePorts: NodePorts;
  /** The ranges of --service-cluster-ip-range, the default family first. Used until a ServiceCIDR exists. */
  readonly ranges: readonly IpRange[];
  readonly addresses: StoredKind;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/**
 * Allocates the cluster IPs and node ports of Services. An IP is claimed by creating the IPAddress object of that name
 * (KEP-1880), a node port in the bitmap of `NodePorts`.
 */
export class ServiceAllocation {
  readonly #options: ServiceAllocationOptions;
  readonly #countIp: CountAllocation;
  readonly #countPort: CountAllocation;

  constructor(options: ServiceAllocationOptions) {
    this.#options = options;
    this.#countIp = allocationMetrics(options.metrics, 'ips', () => this.#usageOfIps());
    this.#countPort = allocationMetrics(options.metrics, 'ports', () => [this.#usageOfPorts()]);
  }

  #usageOfIps(): readonly Usage[] {
    const taken = [...this.#options.reader.all(resources.ipaddresses)];
    // Two ServiceCIDRs may have the same range.
    const ranges = new Map(this.#ranges().map((range) => [range.cidr, range]));
    return [...ranges].map(([cidr, range]) => ({
      labels: { cidr },
      used: taken.filter(({ metadata }) => isUsable(range, metadata.name)).length,
      // Without the network's address, and the broadcast address of IPv4.
      size: Number(range.size) - (range.family === 'IPv4' ? 2 : 1),
    }));
  }

  #usageOfPorts(): Usage {
    const { reader, nodePorts } = this.#options;
    const held = [...reader.all(resources.services)].flatMap(portsOf).filter((port) => nodePorts.inRange(port));
    return { labels: {}, used: new Set(held).size, size: nodePorts.range.to - nodePorts.range.from + 1 };
  }

  /** IP families that Services may have addresses of, the default first. */
  get families(): readonly IpFamily[] {
    return this.#options.ranges.map(({ family }) => family);
  }

  /**
   * Fills in a Service's cluster IPs and node ports.
   * @throws StatusError Invalid
   */
  async allocate(service: Service, old: Service | undefined, dryRun: boolean): Promise<Allocated> {
    const needs = serviceNeeds(service, old);
    const claims: Claims = { service, dryRun, addresses: [], ports: [] };
    try {
      const clusterIPs = await this.#allocateIps(claims, needs.clusterIPs);
      const nodePorts = new Map<number, number>();
      for (const { index, need, sameAs } of needs.nodePorts) {
        const shared = sameAs === undefined ? undefined : nodePorts.get(sameAs);
        const path = `spec.ports[${index}].nodePort`;
        nodePorts.set(index, shared ?? (await this.#allocatePort(claims, need, path)));
      }
      const health = needs.healthCheckNodePort;
      const healthCheckNodePort =
        health === undefined ? undefined : await this.#allocatePort(claims, health, 'spec.healthCheckNodePort');
      const allocated = grantService(service, withoutUndefined({ clusterIPs, nodePorts, healthCheckNodePort }));
      return {
        object: allocated,
        rollback: () => this.#release(claims.addresses, claims.ports),
        releaseOld: async () => (dryRun || old === undefined ? undefined : this.#releaseDifference(old, allocated)),
      };
    } catch (error) {
      await this.#release(claims.addresses, claims.ports);
      throw error;
    }
  }

  /** Frees everything a deleted Service held. */
  release(service: Service): Promise<void> {
    return this.#release(addressesOf(service), portsOf(service));
  }

  async #releaseDifference(old: Service, next: Service): Promise<void> {
    const kept = new Set(addressesOf(next));
    const keptPorts = new Set(portsOf(next));
    await this.#release(
      addressesOf(old).filter((address) => !kept.has(address)),
      portsOf(old).filter((port) => !keptPorts.has(port)),
    );
  }

  async #allocateIps(claims: Claims, needs: readonly ClusterIpNeed[]): Promise<readonly string[]> {
    const addresses: string[] = [];
    for (const need of needs) {
      if (need.kind === 'auto') {
        addresses.push(await this.#allocateIp(claims, need.family));
        continue;
      }
      const { address } = need;
      const problem = need.kind === 'kept' ? undefined : await this.#claimSpecific(claims, address);
      if (problem !== undefined) {
        const requested = needs.map((candidate) => (candidate.kind === 'auto' ? '' : candidate.address));
        const detail = `failed to allocate IP ${address}: ${problem}`;
        throw invalidService(claims.service, invalidValue('spec.clusterIPs', requested, detail));
      }
      addresses.push(address);
    }
    return addresses;
  }

  /** Claims a specific address. Returns the reason if that fails. */
  async #claimSpecific(claims: Claims, address: string): Promise<string | undefined> {
    const range = this.#ranges().find((candidate) => isUsable(candidate, address));
    if (range === undefined) {
      return 'the provided network does not match the current range';
    }
    const isClaimed = await this.#claim(claims, canonicalIp(address));
    if (!claims.dryRun) {
      this.#countIp({ cidr: range.cidr, scope: 'static' }, isClaimed);
    }
    return isClaimed ? undefined : 'provided IP is already allocated';
  }

  async #allocateIp(claims: Claims, family: IpFamily): Promise<string> {
    for (const range of this.#ranges().filter((candidate) => candidate.family === family)) {
      // As upstream, a dry run returns a placeholder instead of an address that another Service could get.
      if (claims.dryRun) {
        return addressAt(range, 0);
      }
      const address = await this.#allocateInRange(claims, range);
      this.#countIp({ cidr: range.cidr, scope: 'dynamic' }, address !== undefined);
      if (address !== undefined) {
        return address;
      }
    }
    throw internalError('failed to allocate a serviceIP: range is full');
  }

  #ranges(): readonly IpRange[] {
    return serviceRanges(this.#options.reader, this.#options.ranges);
  }

  /** Undefined when the range is full. */
  async #allocateInRange(claims: Claims, range: IpRange): Promise<string | undefined> {
    const isTaken = (address: string) => this.#isTaken(address);
    for (let pick = 0; pick < PICKS_MAX; pick += 1) {
      const address = freeAddress(range, isTaken, (max) => this.#options.random.integer(max));
      if (address === undefined || (await this.#claim(claims, address))) {
        return address;
      }
    }
    return undefined;
  }

  #isTaken(address: string): boolean {
    return this.#options.reader.read(resources.ipaddresses, '', address) !== undefined;
  }

  /** Returns false if the address is already allocated. */
  async #claim({ service, dryRun, addresses: claimed }: Claims, address: string): Promise<boolean> {
    const { objects, addresses } = this.#options;
    try {
      await objects.create(addresses, this.#ipAddress(service, address), dryRun);
    } catch (error) {
      if (isAlreadyExists(error)) {
        return false;
      }
      throw error;
    }
    if (!dryRun) {
      claimed.push(address);
    }
    return true;
  }

  #ipAddress(service: Service, address: string): IPAddress {
    const { clock, random } = this.#options;
    const { name = '', namespace = '' } = service.metadata ?? {};
    return {
      kind: 'IPAddress',
      apiVersion: 'networking.k8s.io/v1',
      metadata: {
        name: address,
        uid: random.uuid(),
        creationTimestamp: rfc3339(clock.now()),
        generation: 1,
        labels: {
          'ipaddress.kubernetes.io/ip-family': isIpv6(address) ? 'IPv6' : 'IPv4',
          'ipaddress.kubernetes.io/managed-by': MANAGED_BY,
        },
      },
      spec: { parentRef: { resource: 'services', namespace, name } },
    };
  }

  async #allocatePort({ service, dryRun, ports: claimed }: Claims, need: PortNeed, path: string): Promise<number> {
    const { nodePorts } = this.#options;
    if (need.kind === 'auto') {
      if (dryRun) {
        // As upstream, a dry run returns a placeholder.
        return nodePorts.range.from;
      }
      const port = await nodePorts.takeAny();
      this.#countPort({ scope: 'dynamic' }, port !== undefined);
      if (port === undefined) {
        throw internalError('failed to allocate a nodePort: range is full');
      }
      claimed.push(port);
      return port;
    }
    const { from, to } = nodePorts.range;
    if (!nodePorts.inRange(need.port)) {
      if (!dryRun) {
        this.#countPort({ scope: 'static' }, false);
      }
      const detail = `provided port is not in the valid range. The range of valid ports is ${from}-${to}`;
      throw invalidService(service, invalidValue(path, need.port, detail));
    }
    if (!dryRun) {
      const isTaken = await nodePorts.take(need.port);
      this.#countPort({ scope: 'static' }, isTaken);
      if (!isTaken) {
        throw invalidService(service, invalidValue(path, need.port, 'provided port is already allocated'));
      }
      claimed.push(need.port);
    }
    return need.port;
  }

  async #release(addresses: readonly string[], ports: readonly number[]): Promise<void> {
    const { objects, nodePorts, logger } = this.#options;
    try {
      for (const address of addresses) {
        await objects
          .update(this.#options.addresses, '', address, { dryRun: false }, () => ({ kind: 'remove' }))
          .catch((error: unknown) => {
            if (!isNotFound(error)) {
              throw error;
            }
          });
      }
      if (ports.length > 0) {
        await nodePorts.release(ports);
      }
    } catch (error) {
      // The Service has already been written or deleted; the next repair releases what leaked.
      logger.warn({ err: error, addresses, ports }, 'cannot release the cluster IPs and node ports of a Service');
    }
  }

  /**
   * Releases allocations without a Service and restores missing ones, which a crash between two writes can cause.
   * @returns what it has repaired, and what only a new Service can
   */
  async repair(): Promise<readonly AllocationProblem[]> {
    // Each step reads them again, since the one before it may have waited for the store.
    const services = (): readonly Service[] => [...this.#options.reader.all(resources.services)];
    return [
      ...(await this.#restoreAddresses(services())),
      ...(await this.#releaseLeakedAddresses(services())),
      ...(await this.#repairPorts(services())),
    ];
  }

  async #restoreAddresses(services: readonly Service[]): Promise<readonly AllocationProblem[]> {
    const ranges = this.#ranges();
    const problems: AllocationProblem[] = [];
    const held = new Set<string>();
    for (const service of oldestFirst(services)) {
      for (const address of addressesOf(service)) {
        const claims: Claims = { service, dryRun: false, addresses: [], ports: [] };
        if (held.has(address)) {
          problems.push({ reason: 'ClusterIPAlreadyAllocated', object: service, address });
        } else if (!ranges.some((range) => isUsable(range, address))) {
          problems.push({ reason: 'ClusterIPOutOfRange', object: service, address });
        } else if (!this.#isTaken(address) && (await this.#claim(claims, address))) {
          problems.push({ reason: 'ClusterIPNotAllocated', object: service, address });
        }
        held.add(address);
      }
    }
    return problems;
  }

  async #releaseLeakedAddresses(services: readonly Service[]): Promise<readonly AllocationProblem[]> {
    const { reader, clock } = this.#options;
    // The address and ports of an unreadable Service would look leaked.
    reader.cacheOf(resources.services).unreadable.check();
    const held = new Set(services.flatMap(addressesOf));
    const leaked = [...reader.all(resources.ipaddresses)].filter(({ metadata }) => {
      const isOurs = metadata.labels?.['ipaddress.kubernetes.io/managed-by'] === MANAGED_BY;
      const ageMs = clock.now() - Date.parse(metadata.creationTimestamp);
      // Recent addresses are spared: a Service that is being created has its IPAddress before it exists.
      return isOurs && !held.has(metadata.name) && ageMs > 60_000;
    });
    const names = leaked.map(({ metadata }) => metadata.name);
    await this.#release(names, []);
    return leaked.map((object) => ({ reason: 'IPAddressNotAllocated', object }));
  }

  async #repairPorts(services: readonly Service[]): Promise<readonly AllocationProblem[]> {
    const { nodePorts } = this.#options;
    const { range } = nodePorts;
    const restored = await nodePorts.repair(services.flatMap(portsOf));
    const problems: AllocationProblem[] = [];
    const held = new Set<number>();
    for (const object of services) {
      // The TCP and the UDP port of one Service may share a number.
      for (const port of new Set(portsOf(object))) {
        if (!nodePorts.inRange(port)) {
          problems.push({ reason: 'PortOutOfRange', object, port, range });
        } else if (held.has(port)) {
          problems.push({ reason: 'PortAlreadyAllocated', object, port });
        } else if (restored.has(port)) {
          problems.push({ reason: 'PortNotAllocated', object, port });
        }
        held.add(port);
      }
    }
    return problems;
  }
}

/** Of two Services with one address, the older one keeps it. */
function oldestFirst(services: readonly Service[]): readonly Service[] {
  const createdAtMs = ({ metadata }: Service): number => Date.parse(metadata?.creationTimestamp ?? '');
  return services.toSorted((a, b) => createdAtMs(a) - createdAtMs(b));
}

/** What one write of a Service has claimed so far. */
interface Claims {
  readonly service: Service;
  readonly dryRun: boolean;
  readonly addresses: string[];
  readonly ports: number[];
}

function invalidService(service: Service, error: FieldError): Error {
  return invalid({ group: '', kind: 'Service' }, service.metadata?.name ?? '', [error]);
}

/** Returns the Service's addresses in canonical form, as IPAddress objects are named. */
function addressesOf(service: Service): readonly string[] {
  return (service.spec?.clusterIPs ?? [service.spec?.clusterIP ?? ''])
    .filter((address) => address !== '' && address !== 'None')
    .map(canonicalIp);
}

function portsOf(service: Service): readonly number[] {
  const ports = (service.spec?.ports ?? []).map(({ nodePort = 0 }) => nodePort);
  return [...ports, service.spec?.healthCheckNodePort ?? 0].filter((port) => port !== 0);
}
