// Keeps the table of kinds as the CustomResourceDefinitions have it. Level, not edge: names of definitions that changed
// wait here, and what is true of them is looked up when their turn comes.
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

/** How long a request for something unknown waits for its definition. */
const FRESH_MS_MAX = 3_000;
const STORE_RETRY_MS = 1_000;

interface Installed extends GroupResource {
  /** What it was made of. */
  readonly source: string;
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
      if (this.#scope !== undefined) this.#begin(this.#scope);
    });
  }

  /**
   * Installs what is defined now, for the watch cache to begin with. It still shows the past, in which a definition may
   * not be there yet: served only when the stream comes to it, its objects would have no history before that.
   */
  async prepare(signal: AbortSignal): Promise<void> {
    const { reader, watchCache } = this.#options;
    const definitions = reader.cacheOf(resources.customresourcedefinitions);
    for (const entry of await watchCache.stored(definitions, signal)) {
      await this.#tryInstall(entry.name, entry.object() as CustomResourceDefinition, signal);
    }
  }

  /** Installs what has changed since, and from then on what changes. */
  async start(scope: Scope): Promise<void> {
    this.#scope = scope;
    this.#begin(scope);
    await this.settled();
  }

  /** Resolves when everything that this server knows of is served. */
  async settled(): Promise<void> {
    for (let done: Promise<void> | undefined; done !== this.#work; ) {
      done = this.#work;
      await done;
    }
  }

  /** A kind that another server may have learned of first: a miss is believed only once this one has caught up. */
  async find(group: string, version: string, resource: string): Promise<ServedKind | undefined> {
    const { kinds, watchCache } = this.#options;
    // Groups of definitions have a domain, and those that are built in do not change.
    if (!group.includes('.')) return undefined;
    await watchCache.fresh(FRESH_MS_MAX);
    await this.settled();
    return kinds.find(group, version, resource);
  }

  #begin(scope: Scope): void {
    this.#work = this.#work.then(() => this.#installChanged(scope));
  }

  async #installChanged({ signal }: Scope): Promise<void> {
    const { reader, clock } = this.#options;
    for (const name of this.#changed) {
      const present = () => reader.read(resources.customresourcedefinitions, '', name);
      while (!(await this.#tryInstall(name, present(), signal))) {
        if (!(await pause(clock, STORE_RETRY_MS, signal))) return;
      }
      this.#changed.delete(name);
    }
  }

  /** False: not now, the store is away. */
  async #tryInstall(
    name: string,
    definition: CustomResourceDefinition | undefined,
    signal: AbortSignal,
  ): Promise<boolean> {
    try {
      await this.#install(name, definition, signal);
      return true;
    } catch (error) {
      if (!signal.aborted) this.#options.logger.error({ err: error, name }, 'cannot serve a custom resource');
      return !(error instanceof StorageError);
    }
  }

  async #install(name: string, definition: CustomResourceDefinition | undefined, signal: AbortSignal): Promise<void> {
    const { kinds, watchCache, reader } = this.#options;
    const old = this.#installed.get(name);
    if (definition === undefined || !isCrdServed(definition) || kinds.isBuiltIn(place(definition))) {
      if (old !== undefined) this.#remove(name, old);
      return;
    }
    const source = sourceOf(definition);
    if (old?.source === source) return;
    const served = servedDefinition(definition, conversionOf(definition, this.#options.conversion));
    const isRead = old?.served.reading === served.reading;
    const cache = isRead ? old.cache : await watchCache.fill(served.cached, signal);
    const { group, resource } = place(definition);
    reader.register({ group, resource }, cache);
    kinds.serve({ group, resource }, served.versions(cache));
    this.#installed.set(name, { group, resource, source, served, cache });
  }

  #remove(name: string, { group, resource, cache }: Installed): void {
    const { kinds, watchCache, reader } = this.#options;
    kinds.serve({ group, resource }, []);
    reader.forget({ group, resource });
    watchCache.drop(cache);
    this.#installed.delete(name);
  }
}

function place({ spec }: CustomResourceDefinition): GroupResource {
  return { group: spec.group, resource: spec.names.plural };
}

/** All that what is served depends on: conditions come and go without consequence but for the end. */
function sourceOf(definition: CustomResourceDefinition): string {
  const { spec, status, metadata } = definition;
  return JSON.stringify([metadata?.uid, spec, status?.acceptedNames, isCrdConditionTrue(definition, 'Terminating')]);
}
