// Upstream: kube-aggregator, pkg/controllers/autoregister/autoregister_controller.go.
import { type APIService, resources } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { AUTOMANAGED, localServices } from '../aggregation/local-services.ts';
import type { ControllerContext } from './context.ts';
import { changeIfPresent, createIfMissing } from './loopback-writes.ts';

/**
 * Keeps an APIService for each local group version. Its label `automanaged` decides whether this server changes or
 * deletes an existing one: with `true` at any time, with `onstart` once if it existed at the start, and otherwise never.
 */
export class AutoRegistration {
  readonly #server: ControllerContext;
  /** The names that existed or were desired at the start, until they have been synced. */
  readonly #unsynced: Set<string>;

  constructor(server: ControllerContext) {
    this.#server = server;
    this.#unsynced = new Set(this.#namesWith(this.#desired()));
  }

  async sync(): Promise<void> {
    const desired = this.#desired();
    for (const name of this.#namesWith(desired)) {
      await this.#syncOne(name, desired.get(name));
      this.#unsynced.delete(name);
    }
  }

  async #syncOne(name: string, desired: APIService | undefined): Promise<void> {
    const { registry, kinds } = this.#server;
    const isFirst = this.#unsynced.has(name);
    if (desired !== undefined && labelOf(desired) === 'onstart' && !isFirst) {
      return;
    }
    const change = (current: APIService): APIService | 'remove' | undefined => {
      const isManaged = labelOf(current) === 'true' || (labelOf(current) === 'onstart' && isFirst);
      if (!isManaged) {
        return undefined;
      }
      if (desired?.spec === undefined) {
        return 'remove';
      }
      return hasSpecOf(current, desired) ? undefined : { ...current, spec: desired.spec };
    };

    const cached = registry.reader.read(resources.apiservices, '', name);
    if (cached !== undefined) {
      if (change(cached) !== undefined) {
        await changeIfPresent(this.#server, resources.apiservices, name, change);
      }
    } else if (desired !== undefined) {
      await createIfMissing(registry, kinds, resources.apiservices.group, 'apiservices', desired);
    }
  }

  #desired(): ReadonlyMap<string, APIService> {
    const services = localServices([...this.#server.kinds.all()].map(({ resource }) => resource));
    return new Map(services.map((service) => [service.metadata?.name ?? '', service]));
  }

  #namesWith(desired: ReadonlyMap<string, APIService>): ReadonlySet<string> {
    const existing = [...this.#server.registry.reader.all(resources.apiservices)];
    return new Set([...desired.keys(), ...existing.map(({ metadata }) => metadata.name)]);
  }
}

const labelOf = (service: APIService): string | undefined => service.metadata?.labels?.[AUTOMANAGED];

/** The name of the core group is empty, and is not stored. */
function hasSpecOf(current: APIService, desired: APIService): boolean {
  return jsonEqual({ group: '', ...current.spec }, desired.spec);
}
