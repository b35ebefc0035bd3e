// Reads static pods from the manifests in a file or directory. They run with or without an API server.
// Upstream: pkg/kubelet/config/file.go.

import { readdir, readFile, stat, watch } from 'node:fs/promises';
import { join } from 'node:path';
import { type BoundPod, objectKey } from '@wherry/api';
import { readYaml } from '@wherry/client';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { unlessMissing } from '../host/errors.ts';
import { staticPod } from './plan/static-pod.ts';

export interface StaticPodsOptions {
  /** Need not exist yet. */
  readonly path: string;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface StaticPodChange {
  readonly kind: 'updated' | 'deleted';
  readonly object: BoundPod;
}

/** Upstream's --file-check-frequency. Changes that inotify reports are seen at once. */
const CHECK_MS = 20_000;
const MISSING_CHECK_MS = 1_000;
const MANIFESTS_MAX = 200;
/** Editors write a file in several steps. */
const SETTLE_MS = 100;

export class StaticPods {
  readonly #options: StaticPodsOptions;
  readonly #pods = new Map<string, BoundPod>();
  readonly #handlers = new Set<(change: StaticPodChange) => void>();

  readonly #firstRead = Promise.withResolvers<void>();

  constructor(options: StaticPodsOptions) {
    this.#options = options;
  }

  /** @param key `namespace/name` */
  get(key: string): BoundPod | undefined {
    return this.#pods.get(key);
  }

  list(): readonly BoundPod[] {
    return [...this.#pods.values()];
  }

  /** Calls the handler for each existing pod, and then for each change. */
  onChange(handler: (change: StaticPodChange) => void): void {
    this.#handlers.add(handler);
    for (const object of this.#pods.values()) handler({ kind: 'updated', object });
  }

  /** Resolves after the first read. Before that, a running static pod would look like an orphan. */
  get synced(): Promise<void> {
    return this.#firstRead.promise;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger, path } = this.#options;
    while (!signal.aborted) {
      try {
        await this.read();
      } catch (error) {
        logger.warn({ err: error, path }, 'cannot read the manifests of static pods');
      }
      const round = new AbortController();
      const either = AbortSignal.any([signal, round.signal]);
      await Promise.race([pause(clock, CHECK_MS, either), this.#changed(either)]);
      round.abort();
      await pause(clock, SETTLE_MS, signal);
    }
  }

  /** Resolves when the path changes, or after a short delay if it does not exist. */
  async #changed(signal: AbortSignal): Promise<void> {
    try {
      for await (const _ of watch(this.#options.path, { signal })) return;
    } catch {
      // The path does not exist yet, inotify is used up, or the wait was aborted.
      await pause(this.#options.clock, MISSING_CHECK_MS, signal);
    }
  }

  /** Reads the manifests and notifies the handlers of the differences. */
  async read(): Promise<void> {
    const found = new Map<string, BoundPod>();
    for (const file of await this.#files()) {
      const pod = await this.#podIn(file);
      if (pod !== undefined) found.set(objectKey(pod), pod);
    }
    for (const [key, pod] of this.#pods) {
      if (found.get(key)?.metadata.uid === pod.metadata.uid) continue;
      this.#pods.delete(key);
      this.#notify({ kind: 'deleted', object: pod });
    }
    for (const [key, pod] of found) {
      if (this.#pods.has(key)) continue;
      this.#pods.set(key, pod);
      this.#notify({ kind: 'updated', object: pod });
    }
    this.#firstRead.resolve();
  }

  #notify(change: StaticPodChange): void {
    for (const handler of this.#handlers) handler(change);
  }

  async #files(): Promise<readonly string[]> {
    const { path, logger } = this.#options;
    const stats = await stat(path).catch(unlessMissing);
    if (stats === undefined) return [];
    if (!stats.isDirectory()) return [path];
    // As upstream, any extension will do, so a backup copy of a manifest counts too.
    const entries = await readdir(path, { withFileTypes: true });
    const names = entries
      .filter((entry) => !entry.name.startsWith('.') && (entry.isFile() || entry.isSymbolicLink()))
      .map(({ name }) => name);
    if (names.length > MANIFESTS_MAX) {
      logger.warn({ path, manifestsMax: MANIFESTS_MAX }, 'too many manifests, some are ignored');
    }
    return names
      .sort()
      .slice(0, MANIFESTS_MAX)
      .map((name) => join(path, name));
  }

  /** An invalid manifest is logged and skipped. */
  async #podIn(file: string): Promise<BoundPod | undefined> {
    const { nodeName, clock, logger } = this.#options;
    try {
      // The file may have been removed since the folder was listed.
      const bytes = await readFile(file).catch(unlessMissing);
      return bytes && staticPod(readYaml(bytes).value, { file, nodeName, nowMs: clock.now() });
    } catch (error) {
      logger.error({ err: error, file }, 'cannot read the manifest of a static pod');
      return undefined;
    }
  }
}
