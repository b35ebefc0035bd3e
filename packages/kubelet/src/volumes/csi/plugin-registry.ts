// Finds CSI drivers: each puts a socket into the registration folder, and takes it away when it ends.

import { watch } from 'node:fs';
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
  /** A path of this node as the driver sees it. */
  readonly spell: (path: string) => string;
}

export interface PluginRegistryOptions {
  readonly rootDirectory: string;
  /** Tells the API which drivers there are. @throws while it cannot */
  readonly publish: (drivers: readonly RegisteredDriver[]) => Promise<void>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

/** Hints come from the kernel; whatever they miss is found by then. */
const lookMs = 10_000;
const settleMs = 100;
/** First; then twice as long each time, up to `lookMs`: a driver that was killed leaves its socket for good. */
const retryMs = 1_000;

export class PluginRegistry {
  readonly #options: PluginRegistryOptions;
  readonly #folder: string;
  /** By socket in the registration folder, with the one that was greeted: a driver that restarts makes a new one. */
  readonly #sockets = new Map<string, { readonly file: string; readonly registered: RegisteredDriver | undefined }>();
  #hint = new AbortController();
  /** Also a node without drivers says so, once. */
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
    const watcher = watch(this.#folder, () => this.#hint.abort());
    watcher.on('error', (error) => logger.warn({ err: error }, 'no news of plugins: they are found a little later'));
    scope.onClose(() => watcher.close());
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
      const allIsWell = await this.#look().catch((error: unknown) => {
        // At first the node itself has yet to register.
        logger[isNotFound(error) ? 'debug' : 'warn']({ err: error }, 'cannot tell which plugins there are');
        return false;
      });
      const waitMs = allIsWell ? lookMs : exponentialBackoffMs(retryMs, lookMs, failures);
      failures = allIsWell ? 0 : failures + 1;
      await pause(clock, waitMs, AbortSignal.any([signal, this.#hint.signal]));
      // Several changes come together, and a socket is there a moment before anybody listens.
      await pause(clock, settleMs, signal);
    }
  }

  /** @returns whether everybody who is there is registered */
  async #look(): Promise<boolean> {
    const { logger, publish } = this.#options;
    const found = await this.#find();
    for (const [path, { file, registered }] of this.#sockets) {
      if (found.get(path) === file) continue;
      registered?.driver[Symbol.dispose]();
      this.#sockets.delete(path);
      this.#isPublished = false;
      logger.info({ socket: path, driver: registered?.name }, 'a plugin has gone');
    }
    let allIsWell = true;
    for (const [path, file] of found) {
      if (this.#sockets.has(path)) continue;
      try {
        this.#sockets.set(path, { file, registered: await this.#greet(path) });
        this.#isPublished = true;
      } catch (error) {
        allIsWell = false;
        logger.warn({ err: error, socket: path }, 'cannot register a plugin, will try again');
      }
    }
    if (!this.#isPublished) await publish(this.#drivers());
    this.#isPublished = true;
    return allIsWell;
  }

  /** Sockets by path, each with what tells it from its successor: the number of a file that has gone is given again. */
  async #find(): Promise<ReadonlyMap<string, string>> {
    const found = new Map<string, string>();
    for (const entry of await readdir(this.#folder, { recursive: true, withFileTypes: true })) {
      if (!entry.isSocket()) continue;
      const path = join(entry.parentPath, entry.name);
      const facts = await stat(path).catch(() => undefined);
      if (facts !== undefined) found.set(path, `${facts.ino} ${facts.birthtimeMs}`);
    }
    return found;
  }

  async #greet(path: string): Promise<RegisteredDriver | undefined> {
    const { clock, logger, publish, rootDirectory } = this.#options;
    // Most nodes have no plugin, and the libraries for them are large.
    const { CsiDriver, greetPlugin } = await import('./driver.ts');
    let registered: RegisteredDriver | undefined;
    await greetPlugin(path, clock, async ({ type, name, endpoint, supportedVersions }) => {
      if (type !== 'CSIPlugin') throw new Error(`no handler registered for plugin type: ${type} at socket ${path}`);
      if (!supportedVersions.some((version) => /^v?1\./.test(version))) {
        throw new Error(`driver ${name} supports ${supportedVersions.join(', ')}, and not version 1 of CSI`);
      }
      const own = endpoint === '' ? path : endpoint;
      const driver = new CsiDriver(realPath(own, rootDirectory), clock);
      try {
        const info = await driver.info();
        if (info.nodeId === '') throw new Error(`driver ${name} has no id for this node`);
        registered = { name, driver, info, spell: (one) => pathForPlugin(one, rootDirectory, own) };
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
