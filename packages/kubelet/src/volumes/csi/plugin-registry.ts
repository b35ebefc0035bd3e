// Discovers CSI and DRA drivers by their sockets in the registration directory.
// Upstream: pkg/kubelet/pluginmanager/pluginwatcher/plugin_watcher.go.

import { type FSWatcher, watch } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isNotFound } from '@wherry/api';
import { type Clock, KeyedMutex, type Logger, makeFolders, pause, type Scope } from '@wherry/daemon';
import { exponentialBackoffMs } from '@wherry/formats';
import { pathForPlugin, realPath } from '../../plugins/node-paths.ts';
import type { ObserveCall } from './call-metrics.ts';
import type { CsiDriver } from './driver.ts';
import type { NodeInfo } from './messages.ts';

export interface RegisteredDriver {
  readonly name: string;
  readonly driver: CsiDriver;
  info: NodeInfo;
  /** Asks the driver for its attach limit again, and publishes it. A failure is logged. */
  readonly updateLimit: () => Promise<void>;
  /** Converts a node path to the path that the driver sees. */
  readonly driverPath: (path: string) => string;
}

export interface PluginRegistryOptions {
  readonly rootDirectory: string;
  /**
   * Writes the list of drivers to the API.
   * @throws when that fails
   */
  readonly publish: (drivers: readonly RegisteredDriver[]) => Promise<void>;
  /**
   * Takes a plugin of the type DRAPlugin.
   * @returns what deregisters it
   */
  readonly registerDra?: (name: string, socketPath: string, services: readonly string[]) => Promise<Disposable>;
  /** @param scope closes when the driver is removed */
  readonly onCsiDriver?: (driver: RegisteredDriver, scope: Scope) => void;
  /** @default that of node:fs */
  readonly watch?: (folder: string, onChange: () => void) => FSWatcher;
  readonly observeCalls?: (driver: string) => ObserveCall;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

/** Interval of the periodic scan, which finds what inotify missed. */
const SCAN_MS = 10_000;
const SETTLE_MS = 100;
/** The first retry delay. It doubles up to `SCAN_MS`, because a killed driver leaves its socket behind forever. */
const RETRY_MS = 1_000;

interface PluginSocket {
  /** Identifies the socket, since a restarted driver creates a new one at the same path. */
  readonly file: string;
  /** Closing it deregisters the plugin. */
  readonly scope: Scope;
}

export class PluginRegistry {
  readonly #options: PluginRegistryOptions;
  readonly #folder: string;
  /** The keys are the paths of the sockets. */
  readonly #sockets = new Map<string, PluginSocket>();
  /** The drivers are kept in the order of registration. */
  readonly #registered = new Set<RegisteredDriver>();
  readonly #mutex = new KeyedMutex();
  #hint = new AbortController();
  /** A node without drivers also publishes its CSINode, once. */
  #isPublished = false;

  constructor(options: PluginRegistryOptions) {
    this.#options = options;
    this.#folder = join(options.rootDirectory, 'plugins_registry');
  }

  find(name: string): RegisteredDriver | undefined {
    return this.#drivers().find((registered) => registered.name === name);
  }

  async start(): Promise<void> {
    const { scope, logger } = this.#options;
    await makeFolders(this.#folder, 0o750);
    const warn = (error: unknown): void =>
      logger.warn({ err: error }, 'cannot watch the plugin directory with inotify, relying on periodic scans');
    try {
      const watchFolder = this.#options.watch ?? watch;
      const watcher = watchFolder(this.#folder, () => this.#hint.abort());
      watcher.on('error', warn);
      scope.onClose(() => watcher.close());
    } catch (error) {
      // EMFILE or ENOSPC: the user's inotify instances or watches are used up.
      warn(error);
    }
    scope.run('plugins', (signal) => this.#follow(signal));
  }

  /** If two drivers have the same name, the newer counts. */
  #drivers(): readonly RegisteredDriver[] {
    return [...new Map([...this.#registered].map((driver) => [driver.name, driver])).values()];
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    let failures = 0;
    while (!signal.aborted) {
      this.#hint = new AbortController();
      let waitMs = SCAN_MS;
      try {
        await this.#scan();
        failures = 0;
      } catch (error) {
        // At startup the Node object may not exist yet.
        logger[isNotFound(error) ? 'debug' : 'warn']({ err: error }, 'cannot sync the list of plugins');
        waitMs = exponentialBackoffMs(RETRY_MS, SCAN_MS, failures);
        failures++;
      }
      await pause(clock, waitMs, AbortSignal.any([signal, this.#hint.signal]));
      // Changes come in bursts, and a socket exists shortly before its server listens.
      await pause(clock, SETTLE_MS, signal);
    }
  }

  async #scan(): Promise<void> {
    const found = await this.#find();
    for (const [path, { file, scope }] of this.#sockets) {
      if (found.get(path) === file) {
        continue;
      }
      this.#sockets.delete(path);
      await scope.close();
      this.#options.logger.info({ socket: path }, 'a plugin was removed');
    }
    const added = [...found].filter(([path]) => !this.#sockets.has(path));
    for (const [path, file] of added) {
      const scope = this.#options.scope.child('plugin');
      this.#sockets.set(path, { file, scope });
      // Each by itself, so that a plugin that hangs does not keep the others from registering.
      scope.run('register a plugin', () => this.#keepRegistering(path, scope));
    }
    // The drivers of a restarted kubelet stay in the CSINode while they register again.
    if (added.length === 0) {
      await this.#publish();
    }
  }

  #publish(): Promise<void> {
    return this.#mutex.run('publish', async () => {
      if (this.#isPublished) {
        return;
      }
      this.#isPublished = true;
      try {
        await this.#options.publish(this.#drivers());
      } catch (error) {
        this.#isPublished = false;
        throw error;
      }
    });
  }

  async #updateLimit(registered: RegisteredDriver): Promise<void> {
    try {
      // The rest of a driver's entry in the CSINode is immutable.
      const { maxVolumesPerNode } = await registered.driver.info();
      if (maxVolumesPerNode === registered.info.maxVolumesPerNode) {
        return;
      }
      registered.info = { ...registered.info, maxVolumesPerNode };
      this.#isPublished = false;
      await this.#publish();
    } catch (error) {
      this.#options.logger.warn({ err: error, driver: registered.name }, 'cannot update the attach limit of a driver');
    }
  }

  async #keepRegistering(path: string, scope: Scope): Promise<void> {
    const { clock, logger } = this.#options;
    for (let failures = 0; !scope.signal.aborted; failures++) {
      try {
        using attempt = new DisposableStack();
        const driver = await this.#register(path, attempt, scope.signal);
        const registration = attempt.move();
        scope.onClose(() => registration.dispose());
        if (driver !== undefined) {
          this.#options.onCsiDriver?.(driver, scope);
        }
        return;
      } catch (error) {
        scope.signal.throwIfAborted();
        logger.warn({ err: error, socket: path }, 'cannot register a plugin, will try again');
      }
      // The scan takes the driver out of the CSINode, whose entries cannot be changed in place.
      this.#hint.abort();
      await pause(clock, exponentialBackoffMs(RETRY_MS, SCAN_MS, failures), scope.signal);
    }
  }

  /** The identity of each socket, by path. It includes the birth time, because inode numbers are reused. */
  async #find(): Promise<ReadonlyMap<string, string>> {
    const found = new Map<string, string>();
    for (const entry of await readdir(this.#folder, { recursive: true, withFileTypes: true })) {
      if (!entry.isSocket()) {
        continue;
      }
      const path = join(entry.parentPath, entry.name);
      const stats = await stat(path).catch(() => undefined);
      if (stats !== undefined) {
        found.set(path, `${stats.ino} ${stats.birthtimeMs}`);
      }
    }
    return found;
  }

  /**
   * @param undo gets what deregisters the plugin
   * @returns undefined for a DRA driver
   */
  async #register(path: string, undo: DisposableStack, signal: AbortSignal): Promise<RegisteredDriver | undefined> {
    const { clock, logger, registerDra, rootDirectory } = this.#options;
    // Loaded on demand: most nodes have no plugin, and the gRPC libraries are large.
    const { CsiDriver, registerPlugin } = await import('./driver.ts');
    return registerPlugin(path, clock, signal, async ({ type, name, endpoint, supportedVersions }) => {
      const own = endpoint === '' ? path : endpoint;
      if (type === 'DRAPlugin' && registerDra !== undefined) {
        undo.use(await registerDra(name, realPath(own, rootDirectory), supportedVersions));
        return undefined;
      }
      if (type !== 'CSIPlugin') {
        throw new Error(`no handler registered for plugin type: ${type} at socket ${path}`);
      }
      if (!supportedVersions.some((version) => /^v?1\./.test(version))) {
        throw new Error(`driver ${name} supports ${supportedVersions.join(', ')}, and not version 1 of CSI`);
      }
      const driver = undo.use(
        new CsiDriver(realPath(own, rootDirectory), clock, signal, this.#options.observeCalls?.(name)),
      );
      const info = await driver.info();
      if (info.nodeId === '') {
        throw new Error(`driver ${name} has no id for this node`);
      }
      const driverPath = (nodePath: string) => pathForPlugin(nodePath, rootDirectory, own);
      const updateLimit = (): Promise<void> => this.#updateLimit(registered);
      const registered = { name, driver, info, driverPath, updateLimit };
      this.#registered.add(registered);
      this.#isPublished = false;
      undo.defer(() => {
        this.#registered.delete(registered);
        this.#isPublished = false;
      });
      await this.#publish();
      logger.info({ driver: name, nodeId: info.nodeId }, 'a CSI driver has registered');
      return registered;
    });
  }
}
