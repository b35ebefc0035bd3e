import {
  type ApiObject,
  type CustomKind,
  facts,
  type GroupResource,
  groupVersion,
  type JSONSchemaProps,
  type ObjectNode,
  resourceTable,
  type ServedResource,
} from '@wherry/api';
import type { CustomResourceDecoder, ScaleFields, Strategy } from '@wherry/kinds';
import { compareVersionPriority, strategyFor } from '@wherry/kinds';
import { encodingOf } from '../cache/encoding.ts';
import type { Attributes } from '../cache/entry.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { ResourceCache } from '../cache/resource-cache.ts';
import { REGISTRY_PREFIX, type WatchCache } from '../cache/watch-cache.ts';
import { storagePath } from '../storage/resource-paths.ts';
import { type Conversion, conversionBetween } from './conversion.ts';
import type { Recoding } from './custom-conversion.ts';

/** A resource in one of the versions in which clients may speak of it. */
export interface ServedKind {
  readonly resource: ServedResource;
  readonly apiVersion: string;
  /** The shape of its objects in this version. */
  readonly node: ObjectNode;
  /** Undefined for resources that are answered without being stored (reviews, bindings, component statuses). */
  readonly stored: StoredKind | undefined;
  /** Undefined when this is the stored version. */
  readonly conversion: Conversion | undefined;
  /** Has a `status` subresource. */
  readonly hasStatus: boolean;
  /** What rules its objects: those of built-in kinds in their stored version, of custom ones in this. */
  readonly strategy: Strategy;
  readonly custom: CustomVersion | undefined;
}

/** What only a kind has that a CustomResourceDefinition made. */
export interface CustomVersion {
  readonly form: CustomResourceDecoder;
  /** As the definition has it. */
  readonly schema: JSONSchemaProps | undefined;
  /** Its definition is being deleted: no more objects may be made. */
  readonly isEnding: boolean;
  /** For those who still use this version. */
  readonly deprecation: string | undefined;
  /** Undefined: it has no scale subresource. */
  readonly scale: ScaleFields | undefined;
  /** Undefined: its objects are all stored in this version. */
  readonly recoding: Recoding | undefined;
}

/** A resource as it is stored, shared by all its versions. */
export interface StoredKind {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly kind: string;
  readonly apiVersion: string;
  readonly namespaced: boolean;
  readonly strategy: Strategy;
  readonly cache: ResourceCache;
  readonly ttlSeconds: number | undefined;
  /** In what versions it is served, by apiVersion; filled by the table of kinds. */
  readonly versions: Map<string, ServedKind>;
}

/** Both Event APIs show the same objects. */
const sameStorage: Readonly<Record<string, string>> = { 'events.k8s.io/events': '/events' };

/** Resources that nothing stores. */
const virtualResources = new Set([
  '/bindings',
  '/componentstatuses',
  'authentication.k8s.io/tokenreviews',
  'authentication.k8s.io/selfsubjectreviews',
  'authorization.k8s.io/subjectaccessreviews',
  'authorization.k8s.io/localsubjectaccessreviews',
  'authorization.k8s.io/selfsubjectaccessreviews',
  'authorization.k8s.io/selfsubjectrulesreviews',
]);

/** What clients still find of kinds whose definitions are being deleted. */
const endingVerbs = ['delete', 'deletecollection', 'get', 'list', 'watch'];

export interface KindTableOptions {
  readonly watchCache: WatchCache;
  readonly reader: ObjectReader;
  readonly eventTtlSeconds: number;
}

/** All served kinds by `group/version/resource`. */
export class KindTable {
  readonly #served = new Map<string, ServedKind>();
  readonly #stored = new Map<string, StoredKind>();
  readonly #listeners: (() => void)[] = [];

  constructor(options: KindTableOptions) {
    for (const resource of resourceTable) {
      this.#add(resource, options);
    }
  }

  find(group: string, version: string, resource: string): ServedKind | undefined {
    return this.#served.get(`${group}/${version}/${resource}`);
  }

  all(): Iterable<ServedKind> {
    return this.#served.values();
  }

  /** All that discovery tells of, in its order. */
  resources(): readonly ServedResource[] {
    const builtIn: ServedResource[] = [];
    const others: ServedResource[] = [];
    for (const { resource, custom } of this.#served.values()) {
      if (custom === undefined) builtIn.push(resource);
      else others.push(custom.isEnding ? { ...resource, verbs: endingVerbs } : resource);
    }
    return [...builtIn, ...others.sort(byPlace)];
  }

  /** What definitions have added, with the schemas that they give. */
  custom(): readonly CustomKind[] {
    return [...this.#served.values()]
      .flatMap(({ resource, custom }) => (custom === undefined ? [] : { resource, schema: custom.schema }))
      .sort((left, right) => byPlace(left.resource, right.resource));
  }

  /** Serves these versions of a custom kind from now on, and no others; none: the kind is gone. */
  serve({ group, resource }: GroupResource, versions: readonly ServedKind[]): void {
    for (const [key, { resource: known }] of this.#served) {
      if (known.group === group && known.resource === resource) {
        this.#served.delete(key);
      }
    }
    for (const version of versions) {
      this.#served.set(`${group}/${version.resource.version}/${resource}`, version);
    }
    for (const listener of this.#listeners) {
      listener();
    }
  }

  /** Then no definition can take its place. */
  isBuiltIn({ group, resource }: GroupResource): boolean {
    return this.#stored.has(`${group}/${resource}`);
  }

  /** Called when other kinds are served than before. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  isCustomGroup(group: string): boolean {
    for (const { resource, custom } of this.#served.values()) {
      if (resource.group === group) return custom !== undefined;
    }
    return false;
  }

  hasGroup(group: string): boolean {
    for (const { resource } of this.#served.values()) {
      if (resource.group === group) {
        return true;
      }
    }
    return false;
  }

  /** The served kind of the stored version; for the server's own writes. */
  storedVersion(group: string, resource: string): ServedKind {
    const stored = this.#stored.get(`${group}/${resource}`);
    const served = stored === undefined ? undefined : this.find(stored.group, stored.version, stored.resource);
    if (served === undefined) {
      throw new Error(`Resource ${group}/${resource} is not stored`);
    }
    return served;
  }

  #add(resource: ServedResource, options: KindTableOptions): void {
    const id = `${resource.group}/${resource.resource}`;
    const node = facts.ofKind(resource.group, resource.version, resource.kind);
    if (node === undefined) {
      throw new Error(`No facts about ${resource.kind} in ${groupVersion(resource)}`);
    }
    const stored = virtualResources.has(id) ? undefined : this.#storedKind(id, resource, options);
    const served: ServedKind = {
      resource,
      apiVersion: groupVersion(resource),
      node,
      stored,
      conversion: stored === undefined ? undefined : conversionBetween(resource, stored),
      hasStatus: resource.subresources.some(({ name }) => name === 'status'),
      strategy: strategyFor(resource),
      custom: undefined,
    };
    this.#served.set(`${resource.group}/${resource.version}/${resource.resource}`, served);
    stored?.versions.set(served.apiVersion, served);
  }

  /** The first version listed of a resource is the one that is stored: discovery lists the preferred one first. */
  #storedKind(id: string, resource: ServedResource, options: KindTableOptions): StoredKind {
    const shared = sameStorage[id] ?? id;
    const known = this.#stored.get(shared);
    if (known !== undefined) {
      this.#stored.set(id, known);
      options.reader.register(resource, known.cache);
      return known;
    }
    const strategy = strategyFor(resource);
    const cache = options.watchCache.add({
      prefix: `${REGISTRY_PREFIX}${storagePath(resource)}/`,
      namespaced: resource.namespaced,
      encoding: encodingOf(resource.kind, groupVersion(resource)),
      attributesOf: attributesWith(strategy, resource.namespaced),
    });
    const stored: StoredKind = {
      group: resource.group,
      version: resource.version,
      resource: resource.resource,
      kind: resource.kind,
      apiVersion: groupVersion(resource),
      namespaced: resource.namespaced,
      strategy,
      cache,
      ttlSeconds: id === '/events' ? options.eventTtlSeconds : undefined,
      versions: new Map(),
    };
    this.#stored.set(id, stored);
    options.reader.register(resource, cache);
    return stored;
  }
}

function byPlace(left: ServedResource, right: ServedResource): number {
  const byText = (one: string, other: string): number => (one < other ? -1 : Number(one !== other));
  return (
    byText(left.group, right.group) ||
    compareVersionPriority(left.version, right.version) ||
    byText(left.resource, right.resource)
  );
}

export function attributesWith(
  { fieldSelectors = {} }: Pick<Strategy, 'fieldSelectors'>,
  namespaced: boolean,
): (object: ApiObject) => Attributes {
  const selectable = Object.entries(fieldSelectors);
  return (object) => {
    const metadata = object.metadata ?? {};
    const fields: Record<string, string> = { 'metadata.name': metadata.name ?? '' };
    if (namespaced) {
      fields['metadata.namespace'] = metadata.namespace ?? '';
    }
    for (const [name, read] of selectable) {
      fields[name] = read(object);
    }
    return { labels: metadata.labels ?? noLabels, fields };
  };
}

const noLabels: Readonly<Record<string, string>> = {};
