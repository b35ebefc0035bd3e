// Keeps the table of served kinds in sync with the CustomResourceDefinitions. Level-triggered: the names of changed
// CRDs are queued, and each is read again when it is processed.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
import { type CustomResourceDefinition, type GroupResource, resources } from '@wherry/api';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { isCrdConditionTrue, isCrdServed } from '@wherry/kinds';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { ResourceCache } from '../../cache/resource-cache.ts';
import type { WatchCache } from '../../cache/watch-cache.ts';
import type { KindTable, ServedKind } from '../../resources/served-kind.ts';
import { StorageError } from '../../storage/storage.ts';
import { type ConversionOptions, conversionOf } from './conversion-webhook.ts';
import { type ServedDefinition, servedDefinition } from './served-definition.ts';

/** How long a request for an unknown resource waits for the cache to catch up. */
const FRESH_MS_MAX = 3_000;
const STORE_RETRY_MS = 1_000;

interface Installed extends GroupResource {
  /** The fingerprint of the CRD that it was built from. */
  readonly fingerprint: string;
  readonly served: ServedDefinition;
  readonly cache: ResourceCache;
}

export interface CustomKindsOptions {
  readonly kinds: KindTable;
  readonly watchCache: WatchCache;
  readonly reader: ObjectReader;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly conversion: ConversionOptions;
}

export class CustomKinds {
  readonly #options: CustomKindsOptions;
  readonly #installed = new Map<string, Installed>();
  readonly #changed = new Set<string>();
  #work: Promise<void> = Promise.resolve();
  #scope: Scope | undefined;

  constructor(options: CustomKindsOptions) {
    this.#options = options;
    options.reader.onChange(resources.customresourcedefinitions, ({ entry }) => {
      this.#changed.add(entry.name);
      if (this.#scope !== undefined) this.#scheduleInstall(this.#scope);
    });
  }

  /**
   * Installs the current CRDs before the watch cache starts. The cache begins in the past, and a CRD that was installed
   * only when the watch reached it would have no history for its objects.
   */
  async prepare(signal: AbortSignal): Promise<void> {
    const { reader, watchCache } = this.#options;
    const definitions = reader.cacheOf(resources.customresourcedefinitions);
    for (const entry of await watchCache.listFromStore(definitions, signal)) {
      await this.#tryInstall(entry.name, entry.object() as CustomResourceDefinition, signal);
    }
  }

  /** Installs the CRDs that have changed since `prepare`, and all later changes. */
  async start(scope: Scope): Promise<void> {
    this.#scope = scope;
    this.#scheduleInstall(scope);
    await this.settled();
  }

  /** Resolves when all queued CRD changes are installed. */
  async settled(): Promise<void> {
    for (let done: Promise<void> | undefined; done !== this.#work; ) {
      done = this.#work;
      await done;
    }
  }

  /** Looks a kind up after catching up with the store, since another API server may have just created its CRD. */
  async find(group: string, version: string, resource: string): Promise<ServedKind | undefined> {
    const { kinds, watchCache } = this.#options;
    // A CRD's group must contain a dot.
    if (!group.includes('.')) return undefined;
    await watchCache.fresh(FRESH_MS_MAX);
    await this.settled();
    return kinds.find(group, version, resource);
  }

  #scheduleInstall(scope: Scope): void {
    this.#work = this.#work.then(() => this.#installChanged(scope));
  }

  async #installChanged({ signal }: Scope): Promise<void> {
    const { reader, clock } = this.#options;
    for (const name of this.#changed) {
      const current = () => reader.read(resources.customresourcedefinitions, '', name);
      while (!(await this.#tryInstall(name, current(), signal))) {
        if (!(await pause(clock, STORE_RETRY_MS, signal))) return;
      }
      this.#changed.delete(name);
    }
  }

  /** Returns false if the store is unavailable and the caller should retry. */
  async #tryInstall(
    name: string,
    definition: CustomResourceDefinition | undefined,
    signal: AbortSignal,
  ): Promise<boolean> {
    try {
      await this.#install(name, definition, signal);
      return true;
    } catch (error) {
      const isOutage = error instanceof StorageError;
      const level = isOutage ? 'warn' : 'error';
      if (!signal.aborted) this.#options.logger[level]({ err: error, name }, 'cannot serve a custom resource');
      return !isOutage;
    }
  }

  async #install(name: string, definition: CustomResourceDefinition | undefined, signal: AbortSignal): Promise<void> {
    const { kinds, watchCache, reader } = this.#options;
    const old = this.#installed.get(name);
    if (definition === undefined || !isCrdServed(definition) || kinds.isBuiltIn(groupResource(definition))) {
      if (old !== undefined) this.#remove(name, old);
      return;
    }
    const fingerprint = fingerprintOf(definition);
    if (old?.fingerprint === fingerprint) return;
    const served = servedDefinition(definition, conversionOf(definition, this.#options.conversion));
    const isCacheValid = old?.served.cacheFingerprint === served.cacheFingerprint;
    const cache = isCacheValid ? old.cache : await watchCache.fill(served.cached, signal);
    const { group, resource } = groupResource(definition);
    reader.register({ group, resource }, cache);
    kinds.serve({ group, resource }, served.versions(cache));
    this.#installed.set(name, { group, resource, fingerprint, served, cache });
  }

  #remove(name: string, { group, resource, cache }: Installed): void {
    const { kinds, watchCache, reader } = this.#options;
    kinds.serve({ group, resource }, []);
    reader.forget({ group, resource });
    watchCache.drop(cache);
    this.#installed.delete(name);
  }
}

function groupResource({ spec }: CustomResourceDefinition): GroupResource {
  return { group: spec.group, resource: spec.names.plural };
}

/** Everything that serving depends on. Of the conditions, only Terminating matters. */
function fingerprintOf(definition: CustomResourceDefinition): string {
  const { spec, status, metadata } = definition;
  return JSON.stringify([metadata?.uid, spec, status?.acceptedNames, isCrdConditionTrue(definition, 'Terminating')]);
}
