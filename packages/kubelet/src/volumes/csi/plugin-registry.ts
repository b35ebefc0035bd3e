// Discovers CSI and DRA drivers by their sockets in the registration directory.
// Upstream: pkg/kubelet/pluginmanager/pluginwatcher/plugin_watcher.go.
import { type FSWatcher, watch } from 'node:fs';
import { mkdir, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isNotFound } from '@wherry/api';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { exponentialBackoffMs } from '@wherry/formats';
import { pathForPlugin, realPath } from '../../plugins/node-paths.ts';
import type { CsiDriver } from './driver.ts';
import type { NodeInfo } from './messages.ts';

export interface RegisteredDriver {
  readonly name: string;
  readonly driver: CsiDriver;
  readonly info: NodeInfo;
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
  /** @default that of node:fs */
  readonly watch?: (folder: string, onChange: () => void) => FSWatcher;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

/** Interval of the periodic scan, which finds what inotify missed. */
const SCAN_MS = 10_000;
const SETTLE_MS = 100;
/** The first retry delay. It doubles up to `SCAN_MS`, because a killed driver leaves its socket behind forever. */
const RETRY_MS = 1_000;

export class PluginRegistry {
  readonly #options: PluginRegistryOptions;
  readonly #folder: string;
  /** By socket path. `file` identifies the socket that registered, since a restarted driver creates a new one. */
  readonly #sockets = new Map<string, { readonly file: string; readonly registered: RegisteredDriver | undefined }>();
  /** By socket path. */
  readonly #draPlugins = new Map<string, Disposable>();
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
    await mkdir(this.#folder, { recursive: true, mode: 0o750 });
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

  #drivers(): readonly RegisteredDriver[] {
    return [...this.#sockets.values()].flatMap(({ registered }) => (registered === undefined ? [] : [registered]));
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    let failures = 0;
    while (!signal.aborted) {
      this.#hint = new AbortController();
      const allRegistered = await this.#scan().catch((error: unknown) => {
        // At startup the Node object may not exist yet.
        logger[isNotFound(error) ? 'debug' : 'warn']({ err: error }, 'cannot sync the list of plugins');
        return false;
      });
      const waitMs = allRegistered ? SCAN_MS : exponentialBackoffMs(RETRY_MS, SCAN_MS, failures);
      failures = allRegistered ? 0 : failures + 1;
      await pause(clock, waitMs, AbortSignal.any([signal, this.#hint.signal]));
      // Changes come in bursts, and a socket exists shortly before its server listens.
      await pause(clock, SETTLE_MS, signal);
    }
  }

  /** @returns whether all sockets are registered */
  async #scan(): Promise<boolean> {
    const { logger, publish } = this.#options;
    const found = await this.#find();
    for (const [path, { file, registered }] of this.#sockets) {
      if (found.get(path) === file) continue;
      registered?.driver[Symbol.dispose]();
      this.#deregisterDra(path);
      this.#sockets.delete(path);
      if (registered !== undefined) this.#isPublished = false;
      logger.info({ socket: path, driver: registered?.name }, 'a plugin was removed');
    }
    let allRegistered = true;
    for (const [path, file] of found) {
      if (this.#sockets.has(path)) continue;
      try {
        const registered = await this.#register(path);
        this.#sockets.set(path, { file, registered });
        if (registered !== undefined) this.#isPublished = true;
      } catch (error) {
        this.#deregisterDra(path);
        allRegistered = false;
        logger.warn({ err: error, socket: path }, 'cannot register a plugin, will try again');
      }
    }
    if (!this.#isPublished) await publish(this.#drivers());
    this.#isPublished = true;
    return allRegistered;
  }

  #deregisterDra(path: string): void {
    this.#draPlugins.get(path)?.[Symbol.dispose]();
    this.#draPlugins.delete(path);
  }

  /** The identity of each socket, by path. It includes the birth time, because inode numbers are reused. */
  async #find(): Promise<ReadonlyMap<string, string>> {
    const found = new Map<string, string>();
    for (const entry of await readdir(this.#folder, { recursive: true, withFileTypes: true })) {
      if (!entry.isSocket()) continue;
      const path = join(entry.parentPath, entry.name);
      const stats = await stat(path).catch(() => undefined);
      if (stats !== undefined) found.set(path, `${stats.ino} ${stats.birthtimeMs}`);
    }
    return found;
  }

  async #register(path: string): Promise<RegisteredDriver | undefined> {
    const { clock, logger, publish, registerDra, rootDirectory } = this.#options;
    // Loaded on demand: most nodes have no plugin, and the gRPC libraries are large.
    const { CsiDriver, registerPlugin } = await import('./driver.ts');
    let registered: RegisteredDriver | undefined;
    await registerPlugin(path, clock, async ({ type, name, endpoint, supportedVersions }) => {
      const own = endpoint === '' ? path : endpoint;
      if (type === 'DRAPlugin' && registerDra !== undefined) {
        this.#draPlugins.set(path, await registerDra(name, realPath(own, rootDirectory), supportedVersions));
        return;
      }
      if (type !== 'CSIPlugin') throw new Error(`no handler registered for plugin type: ${type} at socket ${path}`);
      if (!supportedVersions.some((version) => /^v?1\./.test(version))) {
        throw new Error(`driver ${name} supports ${supportedVersions.join(', ')}, and not version 1 of CSI`);
      }
      const driver = new CsiDriver(realPath(own, rootDirectory), clock);
      try {
        const info = await driver.info();
        if (info.nodeId === '') throw new Error(`driver ${name} has no id for this node`);
        registered = { name, driver, info, driverPath: (nodePath) => pathForPlugin(nodePath, rootDirectory, own) };
        await publish([...this.#drivers().filter((other) => other.name !== name), registered]);
        logger.info({ driver: name, nodeId: info.nodeId }, 'a CSI driver has registered');
      } catch (error) {
        driver[Symbol.dispose]();
        throw error;
      }
    });
    return registered;
  }
}
