import { sha512 } from '@noble/hashes/sha2.js';
import { groupVersion, type ServedResource, type ServedSubresource } from '@wherry/api';
import { sha256 } from '@wherry/formats';

/** A discovery document, encoded once. */
export interface Document {
  readonly bytes: Buffer;
  readonly etag: string;
}

export function document(value: unknown): Document {
  return documentOf(Buffer.from(JSON.stringify(value)));
}

export function documentOf(bytes: Buffer): Document {
  let etag: string | undefined;
  return {
    bytes,
    // On demand, since most documents are never requested.
    get etag() {
      etag ??= `"${Buffer.from(sha512(bytes)).toString('hex').toUpperCase()}"`;
      return etag;
    },
  };
}

/** The discovery documents in both of upstream's formats: per group and version, and aggregated. */
export interface Discovery {
  readonly core: Document;
  /** `core` for a client in the range of Services. */
  readonly coreForServiceRange: Document;
  readonly groups: Document;
  readonly aggregatedCore: Document;
  readonly aggregatedGroups: Document;
  /** `apps` → APIGroup. */
  readonly group: ReadonlyMap<string, Document>;
  /** `v1`, `apps/v1` → APIResourceList. */
  readonly resources: ReadonlyMap<string, Document>;
}

/** A resource's storage version; undefined if it is not stored. */
type StoredAs = (resource: ServedResource) => string | undefined;

interface ServerAddress {
  readonly clientCIDR: string;
  readonly serverAddress: string;
}

export interface DiscoveryOptions {
  readonly serverAddress: string;
  /** The range of Services, and the `host:port` of the Service `kubernetes`. */
  readonly serviceAddress: ServerAddress;
  readonly storedAs: StoredAs;
  isCustomGroup(group: string): boolean;
}

export function buildDiscovery(
  table: readonly ServedResource[],
  { serverAddress, serviceAddress, storedAs, isCustomGroup }: DiscoveryOptions,
): Discovery {
  const byGroup = grouped(table);
  const core = [...byGroup].filter(([name]) => name === '');
  const named = [...byGroup].filter(([name]) => name !== '');
  const coreWith = (further: readonly ServerAddress[]): Document =>
    document({
      kind: 'APIVersions',
      versions: [...(byGroup.get('')?.keys() ?? [])],
      serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress }, ...further],
    });
  return {
    core: coreWith([]),
    coreForServiceRange: coreWith([serviceAddress]),
    groups: document({
      kind: 'APIGroupList',
      apiVersion: 'v1',
      groups: named.map(([name, versions]) => apiGroup(name, versions)),
    }),
    aggregatedCore: document(aggregated(core, isCustomGroup)),
    aggregatedGroups: document(aggregated(named, isCustomGroup)),
    group: new Map(
      named.map(([name, versions]) => [
        name,
        document({ kind: 'APIGroup', apiVersion: 'v1', ...apiGroup(name, versions) }),
      ]),
    ),
    resources: new Map(
      [...byGroup].flatMap(([group, versions]) =>
        [...versions].map(([version, resources]) => {
          const name = groupVersion({ group, version });
          return [name, document(resourceList(name, resources, storedAs))] as const;
        }),
      ),
    ),
  };
}

type Versions = Map<string, ServedResource[]>;

function grouped(table: readonly ServedResource[]): Map<string, Versions> {
  const groups = Map.groupBy(table, ({ group }) => group);
  return new Map([...groups].map(([name, members]) => [name, Map.groupBy(members, ({ version }) => version)]));
}

function apiGroup(name: string, versions: Versions) {
  const all = [...versions.keys()].map((version) => ({ groupVersion: `${name}/${version}`, version }));
  return { name, versions: all, preferredVersion: all[0] };
}

function resourceList(name: string, resources: readonly ServedResource[], storedAs: StoredAs) {
  return {
    kind: 'APIResourceList',
    ...(name === 'v1' ? {} : { apiVersion: 'v1' }),
    groupVersion: name,
    resources: resources.flatMap((resource) => [
      {
        name: resource.resource,
        singularName: resource.singular,
        namespaced: resource.namespaced,
        kind: resource.kind,
        verbs: resource.verbs,
        ...(resource.shortNames.length === 0 ? {} : { shortNames: resource.shortNames }),
        ...(resource.categories.length === 0 ? {} : { categories: resource.categories }),
        ...storageVersion(storedAs(resource), resource.kind),
      },
      ...resource.subresources.map((subresource) => ({
        name: `${resource.resource}/${subresource.name}`,
        singularName: '',
        namespaced: resource.namespaced,
        ...otherGroupVersion(resource, subresource),
        kind: subresource.kind,
        verbs: subresource.verbs,
      })),
    ]),
  };
}

/** The storageVersionHash, which changes when stored objects need migrating. */
function storageVersion(apiVersion: string | undefined, kind: string): { readonly storageVersionHash?: string } {
  if (apiVersion === undefined) {
    return {};
  }
  const group = apiVersion.includes('/') ? '' : '/';
  const hash = sha256(`${group}${apiVersion}/${kind}`);
  return { storageVersionHash: hash.subarray(0, 8).toString('base64') };
}

function otherGroupVersion(resource: ServedResource, subresource: ServedSubresource) {
  return subresource.group === resource.group && subresource.version === resource.version
    ? {}
    : { group: subresource.group, version: subresource.version };
}

function aggregated(groups: readonly (readonly [string, Versions])[], isCustomGroup: (group: string) => boolean) {
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: groups.map(([name, versions]) => ({
      metadata: name === '' ? {} : { name },
      versions: [...versions].map(([version, resources]) => ({
        version,
        freshness: 'Current',
        resources: resources.map((resource) => aggregatedResource(resource, isCustomGroup(name))),
      })),
    })),
  };
}

function aggregatedResource(resource: ServedResource, isCustom: boolean) {
  const responseKind = ({ group, kind, version }: Pick<ServedSubresource, 'group' | 'kind' | 'version'>) => {
    // For built-in kinds, upstream states group and version only where they differ from the resource's.
    const isImplied = !isCustom && group === resource.group && version === resource.version;
    return isImplied ? { group: '', version: '', kind } : { group, version, kind };
  };
  return {
    resource: resource.resource,
    responseKind: responseKind(resource),
    scope: resource.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: resource.singular,
    verbs: resource.verbs,
    ...(resource.shortNames.length === 0 ? {} : { shortNames: resource.shortNames }),
    ...(resource.categories.length === 0 ? {} : { categories: resource.categories }),
    ...(resource.subresources.length === 0
      ? {}
      : {
          subresources: resource.subresources.map((subresource) => ({
            subresource: subresource.name,
            responseKind: responseKind(subresource),
            verbs: subresource.verbs,
          })),
        }),
  };
}
