// Keeps the table of served kinds in sync with the CustomResourceDefinitions. Level-triggered: the names of changed
// CRDs are queued, and each is read again when it is processed.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
import { type CustomResourceDefinition, type GroupResource, resources } from '@wherry/api';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { isCrdConditionTrue, isCrdServed } from '@wherry/kinds';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { WatchCache } from '../../cache/watch-cache.ts';
import type { KindTable, ServedKind, StoredKind } from '../../resources/served-kind.ts';
import { StorageError } from '../../storage/storage.ts';
import { type ConversionOptions, conversionOf } from './conversion-webhook.ts';
import { type ServedDefinition, servedDefinition } from './served-definition.ts';

/** How long a request for an unknown resource waits for the cache to catch up. */
const FRESH_MS_MAX = 3_000;
const STORE_RETRY_MS = 1_000;

interface Installed {
  /** The fingerprint of the CRD that it was built from. */
  readonly fingerprint: string;
  readonly isTerminating: boolean;
  readonly served: ServedDefinition;
  readonly storedKind: StoredKind;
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
      if (this.#scope !== undefined) {
        this.#scheduleInstall(this.#scope);
      }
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
    for (let done: Promise<void> | undefined; done !== this.#work;) {
      done = this.#work;
      await done;
    }
  }

  /** Looks a kind up after catching up with the store, since another API server may have just created its CRD. */
  async find(group: string, version: string, resource: string): Promise<ServedKind | undefined> {
    const { kinds, watchCache, reader } = this.#options;
    // A CRD's group must contain a dot.
    if (!group.includes('.')) {
      return undefined;
    }
    await watchCache.fresh(FRESH_MS_MAX);
    await this.settled();
    const found = kinds.find(group, version, resource);
    // A client would conclude from 404 that the objects are gone.
    if (found === undefined) {
      reader.cacheOf(resources.customresourcedefinitions).unreadable.check('', `${resource}.${group}`);
    }
    return found;
  }

  /** The storage of a CRD's objects, also if it serves no version. */
  storedKindOf(definitionName: string): StoredKind | undefined {
    return this.#installed.get(definitionName)?.storedKind;
  }

  #scheduleInstall(scope: Scope): void {
    this.#work = this.#work.then(() => this.#installChanged(scope));
  }

  async #installChanged({ signal }: Scope): Promise<void> {
    const { reader, clock } = this.#options;
    for (const name of this.#changed) {
      // Before the install, so that a change during it queues the name again.
      this.#changed.delete(name);
      const current = () => reader.read(resources.customresourcedefinitions, '', name);
      while (!(await this.#tryInstall(name, current(), signal))) {
        if (!(await pause(clock, STORE_RETRY_MS, signal))) {
          return;
        }
      }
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
      if (!signal.aborted) {
        this.#options.logger[level]({ err: error, name }, 'cannot serve a custom resource');
      }
      return !isOutage;
    }
  }

  async #install(name: string, definition: CustomResourceDefinition | undefined, signal: AbortSignal): Promise<void> {
    const { kinds, watchCache, reader } = this.#options;
    const old = this.#installed.get(name);
    if (definition === undefined || !isCrdServed(definition) || kinds.isBuiltIn(groupResource(definition))) {
      if (old !== undefined) {
        this.#remove(name, old);
      }
      return;
    }
    const fingerprint = fingerprintOf(definition);
    const isTerminating = isCrdConditionTrue(definition, 'Terminating');
    if (old?.fingerprint === fingerprint && old.isTerminating === isTerminating) {
      return;
    }
    const served = servedDefinition(definition, conversionOf(definition, this.#options.conversion));
    const isCacheValid = old?.served.cacheFingerprint === served.cacheFingerprint;
    const cache = isCacheValid ? old.storedKind.cache : await watchCache.fill(served.cached, signal);
    // An open watch has the former versions, conversion and columns. As upstream, its client must open it again.
    if (old?.fingerprint !== fingerprint) {
      cache.terminateWatchers();
    }
    const storedKind = served.storedKind(cache);
    reader.register(storedKind, cache);
    kinds.serve(storedKind, [...storedKind.versions.values()]);
    this.#installed.set(name, { fingerprint, isTerminating, served, storedKind });
  }

  #remove(name: string, { storedKind: { group, resource, cache } }: Installed): void {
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

/** Everything that serving depends on, apart from the condition Terminating. */
function fingerprintOf({ spec, status, metadata }: CustomResourceDefinition): string {
  return JSON.stringify([metadata?.uid, spec, status?.acceptedNames]);
}
