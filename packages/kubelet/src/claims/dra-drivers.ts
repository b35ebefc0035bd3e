// The DRA drivers that have registered on this node.
// Upstream: pkg/kubelet/cm/dra/plugin/dra_plugin_manager.go.

import type { ApiClient } from '@wherry/client';
import { type Clock, declareWait, type Logger, pause, type Scope } from '@wherry/daemon';
import { deleteSlices } from './delete-slices.ts';
import type { DraPlugin } from './dra-plugin.ts';

export interface DraDriversOptions {
  readonly client: ApiClient;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

/** A driver may be gone for this long, as during its update, before its ResourceSlices are deleted. */
const WIPE = declareWait({
  id: 'dra-driver-wipe',
  ms: 30_000,
  upstream: { source: 'pkg/kubelet/cm/dra/manager.go, defaultWipingDelay', length: '30 s' },
  standing: { kind: 'unchecked', why: 'The simulation has no DRA drivers that stop, so no experiment compares it.' },
});
const CHECK_MS = 5_000;

/** Pods that were given the devices of an absent driver could not start, so such devices are withdrawn. */
export class DraDrivers {
  readonly #options: DraDriversOptions;
  /** The plugins by driver name, oldest first. A driver has two plugins during a rolling update. */
  readonly #plugins = new Map<string, Set<DraPlugin>>();

  constructor(options: DraDriversOptions) {
    this.#options = options;
  }

  /** No driver is known after a start. Those that still run publish their slices again. */
  start(): void {
    const { scope, clock } = this.#options;
    scope.run('wipe ResourceSlices', async (signal) => {
      do {
        if (await this.#wipe(signal)) {
          return;
        }
      } while (await pause(clock, CHECK_MS, signal));
    });
  }

  find(name: string): DraPlugin | undefined {
    const plugins = [...(this.#plugins.get(name) ?? [])];
    return plugins.findLast((plugin) => plugin.isConnected()) ?? plugins.at(-1);
  }

  /** @returns what deregisters the plugin */
  async register(name: string, socketPath: string, services: readonly string[]): Promise<Disposable> {
    const { clock, logger, scope } = this.#options;
    // The name becomes part of a field selector.
    if (!/^[a-z0-9][a-z0-9.-]*$/i.test(name)) {
      throw new Error(`invalid DRA driver name ${JSON.stringify(name)}`);
    }
    const plugin = new (await import('./dra-plugin.ts')).DraPlugin(socketPath, services, clock);
    const known = this.#plugins.get(name);
    const plugins = known ?? new Set();
    this.#plugins.set(name, plugins.add(plugin));
    if (known === undefined) {
      scope.run('follow a DRA driver', (signal) => this.#follow(name, plugins, signal));
    }
    logger.info({ driver: name }, 'a DRA driver has registered');
    return {
      [Symbol.dispose]() {
        plugins.delete(plugin);
        plugin[Symbol.dispose]();
      },
    };
  }

  /** A killed driver leaves its sockets behind, so its connection counts, and not its registration. */
  async #follow(name: string, plugins: ReadonlySet<DraPlugin>, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    let seenMs = clock.monotonicMs();
    let isWiped = false;
    do {
      if (this.find(name)?.isConnected()) {
        seenMs = clock.monotonicMs();
        isWiped = false;
      } else if (!isWiped && clock.monotonicMs() - seenMs > WIPE.ms) {
        isWiped = await this.#wipe(signal, name);
      }
      if (isWiped && plugins.size === 0) {
        break;
      }
    } while (await pause(clock, CHECK_MS, signal));
    this.#plugins.delete(name);
    for (const plugin of plugins) {
      plugin[Symbol.dispose]();
    }
  }

  /** @returns whether it succeeded */
  async #wipe(signal: AbortSignal, driver?: string): Promise<boolean> {
    const { client, nodeName, logger } = this.#options;
    try {
      await deleteSlices(client, nodeName, signal, driver);
    } catch (error) {
      if (!signal.aborted) {
        logger.info({ err: error, driver }, 'cannot delete ResourceSlices yet');
      }
      return false;
    }
    if (driver !== undefined) {
      logger.info({ driver }, 'deleted the ResourceSlices of a DRA driver that is gone');
    }
    return true;
  }
}
