// Upstream: pkg/controlplane/reconcilers/lease.go.

import type { ApiObject, EndpointSlice, Endpoints } from '@wherry/api';
import { type Clock, declareWait, logWait, pause, routineClock } from '@wherry/daemon';
import { describeError, isIpv6 as isIpv6Address, jsonEqual } from '@wherry/formats';
import { writeStored } from '../cache/stored-object.ts';
import { MASTER_LEASES_PREFIX } from '../storage/storage.ts';
import type { ControllerContext } from './context.ts';
import { createIfMissing, createOrChange } from './loopback-writes.ts';

/** The TTL of an API server's lease: a dead server can leave the endpoints after this time. */
const LEASE_SECONDS = 15;
const NEXT_CHECK = declareWait({
  id: 'apiserver-endpoints',
  kind: 'period',
  awaits: 'store',
  reason: 'until the next check of the endpoints of the API servers',
  ms: 10_000,
  upstream: {
    source: 'pkg/controlplane/instance.go, DefaultEndpointReconcilerInterval and DefaultEndpointReconcilerTTL',
    length: 'every 10 s, with a lease of 15 s',
  },
  standing: { kind: 'unchecked', why: 'On loopback the official API servers publish no addresses of their own.' },
});
const WITHDRAW_MS_MAX = 1_000;

/** Keeps the endpoints of default/kubernetes equal to the API servers that hold a lease. */
export class EndpointReconciler {
  readonly #server: ControllerContext;
  readonly #clock: Clock;
  readonly #address: string;
  readonly #port: number;
  /** It must end before the first renewal, whose lease it would delete. */
  #removal: Promise<void> | undefined;

  constructor(server: ControllerContext, clock: Clock, address: string, port: number) {
    this.#server = server;
    this.#clock = routineClock(clock);
    this.#address = address;
    this.#port = port;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { logger } = this.#server.registry;
    await this.#removal;
    let isFirst = true;
    do {
      try {
        const hasChanged = await this.publish();
        if (hasChanged && !isFirst) {
          logWait(logger, { ...NEXT_CHECK, key: 'default/kubernetes' });
        }
      } catch (error) {
        logger.warn({ err: `unable to sync kubernetes service: ${describeError(error)}` }, 'Unhandled Error');
      }
      isFirst = false;
    } while (await pause(this.#clock, NEXT_CHECK.ms, signal));
    // An unreachable store must not delay shutdown; the lease then expires by itself.
    await Promise.race([this.withdraw(), this.#clock.sleep(WITHDRAW_MS_MAX)]);
  }

  /** @returns whether the endpoints have changed */
  async publish(): Promise<boolean> {
    await this.#server.registry.clientMetrics.ownWrite('PUT', this.#renew());
    return this.#write(await this.#leasedAddresses());
  }

  /** A server that was killed is still in the endpoints. When it starts again, it leaves them until it is ready. */
  removeStaleAddress(): Promise<void> {
    this.#removal = this.#removeStaleAddress();
    return this.#removal;
  }

  async #removeStaleAddress(): Promise<void> {
    const { logger } = this.#server.registry;
    try {
      if (!(await this.#deleteLease())) {
        return;
      }
      if (!(await this.#writeOthers())) {
        throw new Error(
          'no API server IP addresses were listed in storage, refusing to erase all endpoints for the kubernetes Service',
        );
      }
      logger.warn(
        {},
        "Found stale data, removed previous endpoints on kubernetes service, apiserver didn't exit successfully previously",
      );
    } catch (error) {
      logger.warn({}, `Error removing old endpoints from kubernetes service: ${describeError(error)}`);
    }
  }

  /** Deletes this server's lease and removes its address from the endpoints. */
  async withdraw(): Promise<void> {
    try {
      await this.#deleteLease();
      await this.#writeOthers();
    } catch (error) {
      this.#server.registry.logger.debug({ err: error }, 'could not leave the endpoints; the lease will run out');
    }
  }

  /** @returns false if this server's address has none */
  async #deleteLease(): Promise<boolean> {
    const { storage } = this.#server.registry;
    const lease = await storage.get(this.#key());
    if (lease === undefined) {
      return false;
    }
    await storage.delete(lease.key, lease.revision);
    return true;
  }

  /** @returns false if there is no other server, and the endpoints stay as they are */
  async #writeOthers(): Promise<boolean> {
    const others = (await this.#leasedAddresses()).filter((address) => address !== this.#address);
    if (others.length === 0) {
      return false;
    }
    await this.#write(others);
    return true;
  }

  #key(): string {
    return `${MASTER_LEASES_PREFIX}${this.#address}`;
  }

  async #renew(): Promise<void> {
    const { storage, mediaType } = this.#server.registry;
    const subsets = [{ addresses: [{ ip: this.#address }] }];
    // Upstream's leases have a generation too.
    const metadata = { generation: 1 };
    const value = writeStored({ kind: 'Endpoints', apiVersion: 'v1', metadata, subsets }, mediaType);
    const options = { ttlSeconds: LEASE_SECONDS };
    const existing = await storage.get(this.#key());
    if (existing === undefined) {
      await storage.create(this.#key(), value, options);
    } else {
      await storage.update(this.#key(), value, existing.revision, options);
    }
  }

  async #leasedAddresses(): Promise<readonly string[]> {
    const { storage } = this.#server.registry;
    const leases = await storage.list(MASTER_LEASES_PREFIX, { revision: 0, limit: 0 });
    return leases.items.map(({ key }) => key.slice(MASTER_LEASES_PREFIX.length)).sort();
  }

  async #write(addresses: readonly string[]): Promise<boolean> {
    if (addresses.some((address) => address.startsWith('127.'))) {
      await this.#createEmpty();
    }
    const hasChanged = await this.#ensure('', 'endpoints', endpoints(addresses, this.#port));
    if (hasChanged) {
      this.#server.registry.logger.info(
        { addresses },
        `Resetting endpoints for master service "kubernetes" to [${addresses.join(' ')}]`,
      );
    }
    await this.#ensure('discovery.k8s.io', 'endpointslices', slice(addresses, this.#port));
    return hasChanged;
  }

  /**
   * Creates the objects empty: validation rejects loopback addresses on create, and a loopback cluster has no others.
   */
  async #createEmpty(): Promise<void> {
    const { registry, kinds } = this.#server;
    const { subsets: _subsets, ...noEndpoints } = endpoints([], this.#port);
    const noSlice = { ...slice([], this.#port), addressType: 'IPv4' };
    const created = [
      await createIfMissing(registry, kinds, '', 'endpoints', noEndpoints),
      await createIfMissing(registry, kinds, 'discovery.k8s.io', 'endpointslices', noSlice),
    ];
    if (created.includes(true)) {
      await registry.objects.fresh();
    }
  }

  /** @returns whether the object had another content */
  async #ensure(group: string, resource: string, desired: ApiObject): Promise<boolean> {
    const { registry, kinds } = this.#server;
    const { metadata: _metadata, ...content } = desired;
    let differs = false;
    await createOrChange(registry, kinds, group, resource, desired, (existing) => {
      const { metadata: _existing, ...existingContent } = existing;
      // `addressType` is immutable.
      if ((existing as EndpointSlice).addressType !== (desired as EndpointSlice).addressType) {
        return 'recreate';
      }
      differs = !jsonEqual(existingContent, content);
      return differs ? { ...existing, ...content } : undefined;
    });
    return differs;
  }
}

function endpoints(addresses: readonly string[], port: number): Endpoints {
  return {
    kind: 'Endpoints',
    apiVersion: 'v1',
    metadata: {
      name: 'kubernetes',
      namespace: 'default',
      labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
    },
    subsets: [{ addresses: addresses.map((ip) => ({ ip })), ports: [{ name: 'https', port, protocol: 'TCP' }] }],
  };
}

/** A slice holds addresses of one family: IPv6 only if all servers advertise IPv6. */
function slice(all: readonly string[], port: number): EndpointSlice {
  const isIpv6 = all.every(isIpv6Address);
  const addresses = all.filter((address) => isIpv6Address(address) === isIpv6);
  return {
    kind: 'EndpointSlice',
    apiVersion: 'discovery.k8s.io/v1',
    metadata: {
      name: 'kubernetes',
      namespace: 'default',
      labels: { 'kubernetes.io/service-name': 'kubernetes' },
    },
    addressType: isIpv6 ? 'IPv6' : 'IPv4',
    endpoints: addresses.map((address) => ({ addresses: [address], conditions: { ready: true } })),
    ports: [{ name: 'https', port, protocol: 'TCP' }],
  };
}
