// Reads static pods from the manifests in a file or directory, and at a URL. They run with or without an API server.
// Upstream: pkg/kubelet/config/file.go.

import type { Stats } from 'node:fs';
import { readdir, stat, watch } from 'node:fs/promises';
import { join } from 'node:path';
import { type BoundPod, objectKey } from '@wherry/api';
import { parseTypedFile } from '@wherry/client';
import { type Clock, type Logger, pause, readBytes } from '@wherry/daemon';
import { hasCode, type Json, jsonEqual, messageOf } from '@wherry/formats';
import { unlessMissing } from '../host/errors.ts';
import { fetchManifests, MANIFEST_BYTES_MAX } from './manifest-url.ts';
import { notAPod } from './plan/pod-manifest.ts';
import { staticPod } from './plan/static-pod.ts';
import { MANIFEST_FILE_CHECK, MANIFEST_URL_CHECK } from './waits/syncs.ts';

export interface StaticPodsOptions {
  /** Need not exist yet. */
  readonly path: string | undefined;
  readonly url?: string | undefined;
  /** How often the path is read. Changes that inotify reports are seen at once. By default 20 s. */
  readonly pathCheckMs?: number;
  /** How often the URL is read. By default 20 s. */
  readonly urlCheckMs?: number;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface StaticPodChange {
  readonly kind: 'updated' | 'deleted';
  readonly object: BoundPod;
}

const CHECK_MS_MIN = 1_000;
const MISSING_CHECK_MS = 1_000;
/** Editors write a file in several steps. */
const SETTLE_MS = 100;

export class StaticPods {
  readonly #options: StaticPodsOptions;
  readonly #pods = new Map<string, BoundPod>();
  readonly #handlers = new Set<(change: StaticPodChange) => void>();
  #isMissing = false;
  /** The pods of each source; undefined until it has been read. */
  #ofFiles: readonly BoundPod[] | undefined;
  #ofUrl: readonly BoundPod[] | undefined;

  #hasReportedInotify = false;
  readonly #firstAttempt = Promise.withResolvers<void>();
  readonly #firstRead = Promise.withResolvers<void>();

  constructor(options: StaticPodsOptions) {
    this.#options = options;
    if (options.path === undefined) {
      this.#ofFiles = [];
    }
    if (options.url === undefined) {
      this.#ofUrl = [];
    }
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
    for (const object of this.#pods.values()) {
      handler({ kind: 'updated', object });
    }
  }

  /** Resolves after the first read, also if the path cannot be read. */
  get attempted(): Promise<void> {
    return Promise.race([this.#firstAttempt.promise, this.synced]);
  }

  /** Resolves once each source has been read. Before that, a running static pod would look like an orphan. */
  get synced(): Promise<void> {
    return this.#firstRead.promise;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { path, url } = this.#options;
    await Promise.all([path !== undefined && this.#followPath(path, signal), url && this.#followUrl(url, signal)]);
  }

  /** While the URL cannot be read, or has an invalid pod, its earlier pods stay. */
  async #followUrl(url: string, signal: AbortSignal): Promise<void> {
    const { clock, logger, nodeName, urlCheckMs = MANIFEST_URL_CHECK.ms } = this.#options;
    do {
      try {
        const origin = { file: url, isUrl: true, nodeName, nowMs: clock.now() };
        this.#ofUrl = (await fetchManifests(url, signal)).map((manifest) => staticPod(manifest, origin));
        this.#publish();
      } catch (error) {
        if (!signal.aborted) {
          logger.warn({ err: error }, 'Failed to read pods from URL');
        }
        if (this.#ofFiles !== undefined) {
          this.#firstAttempt.resolve();
        }
      }
    } while (await pause(clock, Math.max(CHECK_MS_MIN, urlCheckMs), signal));
  }

  async #followPath(path: string, signal: AbortSignal): Promise<void> {
    const { clock, logger, pathCheckMs = MANIFEST_FILE_CHECK.ms } = this.#options;
    while (!signal.aborted) {
      const round = new AbortController();
      const either = AbortSignal.any([signal, round.signal]);
      // The watch begins first, so that a change during the read is not missed.
      const due = Promise.race([
        pause(clock, Math.max(CHECK_MS_MIN, pathCheckMs), either),
        this.#changed(path, either),
      ]);
      try {
        await this.read();
      } catch (error) {
        logger.error({ err: error, path }, 'Unable to read config path');
      }
      this.#firstAttempt.resolve();
      await due;
      round.abort();
      await pause(clock, SETTLE_MS, signal);
    }
  }

  /** Resolves when the path changes, or after a short delay if it does not exist. */
  async #changed(path: string, signal: AbortSignal): Promise<void> {
    try {
      for await (const { filename } of watch(path, { signal })) {
        if (!filename?.startsWith('.')) {
          return;
        }
      }
    } catch (error) {
      // The path does not exist yet, inotify is used up, or the wait was aborted.
      if (hasCode(error, 'EMFILE', 'ENOSPC') && !this.#hasReportedInotify) {
        this.#hasReportedInotify = true;
        this.#options.logger.warn({ err: error, path }, 'Unable to read config path');
      }
      await pause(this.#options.clock, MISSING_CHECK_MS, signal);
    }
  }

  /** Reads the manifests and notifies the handlers of the differences. */
  async read(): Promise<void> {
    const pods: BoundPod[] = [];
    for (const file of await this.#files()) {
      const pod = await this.#podIn(file);
      if (pod !== undefined) {
        pods.push(pod);
      }
    }
    this.#ofFiles = pods;
    this.#publish();
  }

  #publish(): void {
    // If two manifests describe one pod, the file with the later name wins.
    const found = new Map([...(this.#ofUrl ?? []), ...(this.#ofFiles ?? [])].map((pod) => [objectKey(pod), pod]));
    for (const [key, pod] of this.#pods) {
      const next = found.get(key);
      // A manifest that states its UID keeps it when it changes.
      if (next?.metadata.uid === pod.metadata.uid && jsonEqual(next.spec, pod.spec)) {
        continue;
      }
      this.#pods.delete(key);
      this.#notify({ kind: 'deleted', object: pod });
    }
    for (const [key, pod] of found) {
      if (this.#pods.has(key)) {
        continue;
      }
      this.#pods.set(key, pod);
      this.#notify({ kind: 'updated', object: pod });
    }
    if (this.#ofFiles !== undefined && this.#ofUrl !== undefined) {
      this.#firstRead.resolve();
    }
  }

  #notify(change: StaticPodChange): void {
    for (const handler of this.#handlers) {
      handler(change);
    }
  }

  async #files(): Promise<readonly string[]> {
    const { path, logger } = this.#options;
    if (path === undefined) {
      return [];
    }
    const stats = await stat(path).catch(unlessMissing);
    if (stats === undefined && !this.#isMissing) {
      logger.warn({ err: 'path does not exist, ignoring', path }, 'Unable to read config path');
    }
    this.#isMissing = stats === undefined;
    if (stats === undefined) {
      return [];
    }
    if (!stats.isDirectory()) {
      return [path];
    }
    // As upstream, any extension will do, so a backup copy of a manifest counts too.
    const names = (await readdir(path)).filter((name) => !name.startsWith('.'));
    return names.sort().map((name) => join(path, name));
  }

  /** An invalid manifest is logged and skipped. */
  async #podIn(file: string): Promise<BoundPod | undefined> {
    const { nodeName, clock, logger } = this.#options;
    try {
      const stats = await stat(file);
      if (stats.isDirectory()) {
        logger.error({ path: file }, 'Provided manifest path is a directory, not recursing into manifest path');
        return undefined;
      }
      return staticPod(readManifest(file, stats), { file, nodeName, nowMs: clock.now() });
    } catch (error) {
      // The file may have been removed since the folder was listed.
      if (!hasCode(error, 'ENOENT')) {
        logger.error({ err: error, file }, 'Could not process manifest file');
      }
      return undefined;
    }
  }
}

function readManifest(file: string, stats: Stats): Json {
  if (!stats.isFile()) {
    throw new Error('Manifest path is not a directory or file');
  }
  if (stats.size > MANIFEST_BYTES_MAX) {
    throw new Error(`the read limit of ${MANIFEST_BYTES_MAX} bytes is reached`);
  }
  const bytes = readBytes(file, MANIFEST_BYTES_MAX);
  try {
    return (parseTypedFile(bytes).value ?? null) as Json;
  } catch (error) {
    throw notAPod(file, messageOf(error));
  }
}
