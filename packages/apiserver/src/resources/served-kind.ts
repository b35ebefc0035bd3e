import {
  type ApiObject,
  type CustomKind,
  facts,
  type GroupResource,
  groupVersion,
  type JSONSchemaProps,
  type ObjectNode,
  qualified,
  resourceTable,
  type ServedResource,
} from '@wherry/api';
import { byBytes, type Gated, gateOfResource, gateTable, Interner, isGateOn } from '@wherry/formats';
import {
  type CustomResourceDecoder,
  compareVersionPriority,
  type ScaleFields,
  type Strategy,
  strategyFor,
} from '@wherry/kinds';
import { encodingOf } from '../cache/encoding.ts';
import type { Attributes, Entry } from '../cache/entry.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { ResourceCache } from '../cache/resource-cache.ts';
import type { StorageMediaType } from '../cache/stored-object.ts';
import { REGISTRY_PREFIX, type WatchCache } from '../cache/watch-cache.ts';
import { storagePath } from '../storage/resource-paths.ts';
import { type Conversion, conversionBetween } from './conversion.ts';
import { decodeBuiltIn } from './decode-stored.ts';

export interface CustomConverter {
  /** Returns a promise if `read` needs a conversion for any of the entries. It rejects with a StatusError. */
  prepare(entries: Iterable<Entry>): Promise<void> | undefined;
  /** Whether the entry's bytes are already in the served version. */
  isStoredInVersion(entry: Entry): boolean;
  /** The object in the served version. */
  read(entry: Entry): ApiObject;
  /** Converts an object that is not stored yet to the served version, for admission webhooks. */
  fromStored(object: ApiObject): ApiObject | Promise<ApiObject>;
  /**
   * Converts an object of the served version to the storage version.
   * @throws StatusError
   */
  toStored(object: ApiObject): ApiObject | Promise<ApiObject>;
}

/** A resource in one served version. */
export interface ServedKind {
  readonly resource: ServedResource;
  readonly apiVersion: string;
  /** The schema of this version. */
  readonly node: ObjectNode;
  /** Undefined for resources that are not stored (reviews, bindings, component statuses). */
  readonly storedKind: StoredKind | undefined;
  /** Undefined for the storage version and for custom resources. */
  readonly conversion: Conversion | undefined;
  /** Has a `status` subresource. */
  readonly hasStatus: boolean;
  /** The strategy works on the storage version of a built-in kind, and on this version of a custom resource. */
  readonly strategy: Strategy;
  readonly custom: CustomVersion | undefined;
}

/** The parts of a served kind that only custom resources have. */
export interface CustomVersion {
  readonly decoder: CustomResourceDecoder;
  /** The schema as it is written in the CustomResourceDefinition. */
  readonly schema: JSONSchemaProps | undefined;
  /** The CustomResourceDefinition is being deleted, so creates are rejected. */
  readonly isTerminating: boolean;
  /** When the definition was established, in whole seconds. */
  readonly establishedMs: number | undefined;
  /** The warning for a deprecated version. */
  readonly deprecation: string | undefined;
  /** Undefined without a scale subresource. */
  readonly scale: ScaleFields | undefined;
  /** Undefined if all objects are stored in this version. */
  readonly converter: CustomConverter | undefined;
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
  /** The served versions by apiVersion; filled by `KindTable`. */
  readonly versions: Map<string, ServedKind>;
}

/** Both Event APIs share their storage. */
const sameStorage: Readonly<Record<string, string>> = { 'events.k8s.io/events': '/events' };

/** Upstream serves these groups from servers of their own, which store JSON whatever --storage-media-type says. */
const jsonGroups = new Set(['apiextensions.k8s.io', 'apiregistration.k8s.io']);

/** Resources that are not stored. */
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

/** The verbs that discovery lists while a CustomResourceDefinition is terminating. */
const terminatingVerbs = ['delete', 'deletecollection', 'get', 'list', 'watch'];

export interface KindTableOptions extends Gated {
  readonly watchCache: WatchCache;
  readonly reader: ObjectReader;
  readonly eventTtlSeconds: number;
  readonly mediaType?: StorageMediaType | undefined;
  /** Selects the built-in resources that clients see; all if absent. The others are still stored. */
  readonly isServed?: ((resource: ServedResource) => boolean) | undefined;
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

  /** Finds a kind as an object names it. */
  ofKind(apiVersion: string, kind: string): ServedKind | undefined {
    for (const served of this.#served.values()) {
      if (served.apiVersion === apiVersion && served.resource.kind === kind) {
        return served;
      }
    }
    return undefined;
  }

  all(): Iterable<ServedKind> {
    return this.#served.values();
  }

  /** All resources, in discovery order. */
  resources(): readonly ServedResource[] {
    const builtIn: ServedResource[] = [];
    const others: ServedResource[] = [];
    for (const { resource, custom } of this.#served.values()) {
      if (custom === undefined) {
        builtIn.push(resource);
      } else {
        others.push(custom.isTerminating ? { ...resource, verbs: terminatingVerbs } : resource);
      }
    }
    return [...builtIn, ...others.sort(byDiscoveryOrder)];
  }

  /** The custom resources with their schemas. */
  custom(): readonly CustomKind[] {
    return [...this.#served.values()]
      .flatMap(({ resource, custom, strategy }) => {
        if (custom === undefined) {
          return [];
        }
        return { resource, schema: custom.schema, selectableFields: Object.keys(strategy.fieldSelectors ?? {}) };
      })
      .sort((left, right) => byDiscoveryOrder(left.resource, right.resource));
  }

  /** Replaces the served versions of a custom resource; an empty list removes it. */
  serve({ group, resource }: GroupResource, versions: readonly ServedKind[]): void {
    for (const [key, { resource: existing }] of this.#served) {
      if (existing.group === group && existing.resource === resource) {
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

  /** A CustomResourceDefinition cannot replace a built-in resource. */
  isBuiltIn({ group, resource }: GroupResource): boolean {
    return this.#stored.has(`${group}/${resource}`);
  }

  /** The listener is called whenever the served kinds change. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  isCustomGroup(group: string): boolean {
    for (const { resource, custom } of this.#served.values()) {
      if (resource.group === group) {
        return custom !== undefined;
      }
    }
    return false;
  }

  hasGroup(group: string): boolean {
    return [...this.#served.values()].some(({ resource }) => resource.group === group);
  }

  /** The storage version of a built-in resource, for the API server's own writes. */
  storedVersion(group: string, resource: string): ServedKind {
    const { apiVersion, versions } = this.storedKind(group, resource);
    return versions.get(apiVersion) as ServedKind;
  }

  /** The storage of a built-in resource. */
  storedKind(group: string, resource: string): StoredKind {
    const storedKind = this.#stored.get(`${group}/${resource}`);
    if (storedKind === undefined) {
      throw new Error(`Resource ${group}/${resource} is not stored`);
    }
    return storedKind;
  }

  #add(resource: ServedResource, options: KindTableOptions): void {
    const id = `${resource.group}/${resource.resource}`;
    const node = facts.ofKind(resource.group, resource.version, resource.kind);
    if (node === undefined) {
      throw new Error(`No facts about ${resource.kind} in ${groupVersion(resource)}`);
    }
    const storedKind = virtualResources.has(id)
      ? undefined
      : this.#addStored(id, inStorageVersion(id, resource), options);
    const served: ServedKind = {
      resource,
      apiVersion: groupVersion(resource),
      node,
      storedKind,
      conversion: storedKind === undefined ? undefined : conversionBetween(resource, storedKind),
      hasStatus: resource.subresources.some(({ name }) => name === 'status'),
      strategy: strategyFor(resource),
      custom: undefined,
    };
    if (options.isServed?.(resource) !== false && !isSwitchedOff(id, options)) {
      this.#served.set(`${resource.group}/${resource.version}/${resource.resource}`, served);
    }
    storedKind?.versions.set(served.apiVersion, served);
  }

  /** The first listed version of a resource decides the storage version. */
  #addStored(id: string, resource: ServedResource, options: KindTableOptions): StoredKind {
    const shared = sameStorage[id] ?? id;
    const existing = this.#stored.get(shared);
    if (existing !== undefined) {
      this.#stored.set(id, existing);
      options.reader.register(resource, existing.cache);
      return existing;
    }
    const strategy = strategyFor(resource);
    const cache = options.watchCache.add({
      name: qualified(resource),
      prefix: `${REGISTRY_PREFIX}${storagePath(resource)}/`,
      namespaced: resource.namespaced,
      encoding: encodingOf(resource.kind, groupVersion(resource)),
      mediaType: jsonGroups.has(resource.group) ? undefined : options.mediaType,
      attributesOf: attributeExtractor(strategy),
      decode: (object, mediaType) => decodeBuiltIn(resource, object, mediaType !== 'application/json'),
    });
    const storedKind: StoredKind = {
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
    this.#stored.set(id, storedKind);
    options.reader.register(resource, cache);
    return storedKind;
  }
}

/** The resources that are not stored in their preferred version. Upstream: NewStorageFactoryConfig in pkg/kubeapiserver. */
const storageVersions: Readonly<Record<string, string>> = {
  'certificates.k8s.io/clustertrustbundles': 'v1beta1',
  'certificates.k8s.io/podcertificaterequests': 'v1beta1',
  'resource.k8s.io/devicetaintrules': 'v1beta2',
  'storagemigration.k8s.io/storageversionmigrations': 'v1beta1',
};

/** For the resources of an absent feature `--runtime-config` is enough, and their writers get a warning. */
function isSwitchedOff(id: string, gated: Gated): boolean {
  const gate = gateOfResource(id);
  return gate !== undefined && gateTable[gate].state === 'works' && !isGateOn(gated, gate);
}

function inStorageVersion(id: string, resource: ServedResource): ServedResource {
  return { ...resource, version: storageVersions[id] ?? resource.version };
}

function byDiscoveryOrder(left: ServedResource, right: ServedResource): number {
  return (
    byBytes(left.group, right.group) ||
    compareVersionPriority(left.version, right.version) ||
    byBytes(left.resource, right.resource)
  );
}

export function attributeExtractor({
  fieldSelectors = {},
}: Pick<Strategy, 'fieldSelectors'>): (object: ApiObject) => Attributes {
  const selectable = Object.entries(fieldSelectors);
  return (object) => {
    const fields: Record<string, string> = {};
    for (const [name, read] of selectable) {
      const value = read(object);
      if (value !== '') {
        fields[name] = value;
      }
    }
    return interner.intern({ labels: { ...object.metadata?.labels }, fields });
  };
}

/** Attributes are half of the objects that the cache keeps on the heap, and those of one workload are much alike. */
const interner = new Interner();
