// Merges the discovery documents of extension API servers with the local ones.
import { compareVersionPriority } from '@wherry/kinds';
import { type Discovery, document } from '../discovery/discovery.ts';
import type { ExtensionServer } from './extension-servers.ts';

/** An item of an APIResourceList. */
export interface RemoteResource {
  readonly name: string;
  readonly singularName?: string;
  readonly namespaced?: boolean;
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
  readonly verbs?: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

/** A group version that an extension API server serves. */
export interface RemoteVersion {
  readonly server: ExtensionServer;
  readonly resources: readonly RemoteResource[];
  /** The last discovery check failed, so the resources may be out of date. */
  readonly isStale: boolean;
  /** The `serverRelativeURL` of this version in the index of OpenAPI v3 documents. */
  readonly openApiUrl: string | undefined;
}

interface Named {
  readonly version: string;
}
interface ClassicGroup {
  readonly name: string;
  readonly versions: readonly Named[];
  readonly preferredVersion?: Named;
}
interface AggregatedGroup {
  readonly metadata: { readonly name?: string };
  readonly versions: readonly Named[];
}

/** Caches the merged documents until the local or the remote ones change. */
export class MergedDiscovery {
  #remote: readonly RemoteVersion[] = [];
  #local: Discovery | undefined;
  #merged: Discovery | undefined;

  /** Replaces the remote group versions, sorted by the priorities of their APIServices. */
  setRemote(versions: readonly RemoteVersion[]): void {
    const remote = versions.toSorted(
      ({ server: a }, { server: b }) =>
        b.groupPriority - a.groupPriority ||
        b.versionPriority - a.versionPriority ||
        compareVersionPriority(a.version, b.version),
    );
    if (fingerprint(remote) !== fingerprint(this.#remote)) {
      this.#merged = undefined;
    }
    this.#remote = remote;
  }

  /** The result of a server's last successful discovery check. */
  lastOf({ name }: ExtensionServer): RemoteVersion | undefined {
    return this.#remote.find(({ server }) => server.name === name);
  }

  with(local: Discovery): Discovery {
    if (this.#remote.length === 0) {
      return local;
    }
    if (this.#merged === undefined || this.#local !== local) {
      this.#local = local;
      this.#merged = merge(local, this.#remote);
    }
    return this.#merged;
  }

  /** The entries for the OpenAPI v3 index, by `apis/group/version`. */
  openApiPaths(): Readonly<Record<string, { readonly serverRelativeURL: string }>> {
    const found = this.#remote.flatMap(({ server, openApiUrl: serverRelativeURL }) =>
      serverRelativeURL === undefined
        ? []
        : [[`apis/${server.group}/${server.version}`, { serverRelativeURL }] as const],
    );
    return Object.fromEntries(found);
  }
}

function fingerprint(remote: readonly RemoteVersion[]): string {
  return JSON.stringify(remote.map(({ server, ...rest }) => [server.name, rest]));
}

function merge(local: Discovery, remote: readonly RemoteVersion[]): Discovery {
  const classic = JSON.parse(local.groups.bytes.toString()) as { readonly groups: readonly ClassicGroup[] };
  const aggregated = JSON.parse(local.aggregatedGroups.bytes.toString()) as {
    readonly items: readonly AggregatedGroup[];
  };
  const names = [...new Set(remote.map(({ server }) => server.group))];
  const versionsOf = (name: string) => remote.filter(({ server }) => server.group === name);
  const classicOf = (name: string): ClassicGroup => {
    const existing = classic.groups.find((group) => group.name === name);
    const remoteVersions = versionsOf(name).map(({ server: { version } }) => ({
      groupVersion: `${name}/${version}`,
      version,
    }));
    const versions = upsert<Named>(existing?.versions ?? [], remoteVersions, ({ version }) => version);
    const [first] = versions;
    return { name, versions, ...(first !== undefined && { preferredVersion: first }) };
  };
  const aggregatedOf = (name: string): AggregatedGroup => {
    const existing = aggregated.items.find((group) => group.metadata.name === name);
    const versions = upsert<Named>(
      existing?.versions ?? [],
      versionsOf(name).map(aggregatedVersion),
      ({ version }) => version,
    );
    return { ...existing, metadata: existing?.metadata ?? { name }, versions };
  };
  const groups = upsert(classic.groups, names.map(classicOf), ({ name }) => name);
  const items = upsert(aggregated.items, names.map(aggregatedOf), ({ metadata }) => metadata.name ?? '');
  return {
    ...local,
    groups: document({ ...classic, groups }),
    aggregatedGroups: document({ ...aggregated, items }),
    group: new Map([
      ...local.group,
      ...names.map((name) => [name, document({ kind: 'APIGroup', apiVersion: 'v1', ...classicOf(name) })] as const),
    ]),
  };
}

/** The last entry of a name wins, so an APIService can take over a local group version. */
function upsert<T>(all: readonly T[], changed: readonly T[], nameOf: (item: T) => string): readonly T[] {
  return [...new Map([...all, ...changed].map((item) => [nameOf(item), item])).values()];
}

/** Converts an APIResourceList to aggregated discovery (v2), which nests subresources. */
function aggregatedVersion({ server, resources, isStale }: RemoteVersion) {
  const kindOf = ({ group = server.group, version = server.version, kind = '' }: RemoteResource) => ({
    group,
    version,
    kind,
  });
  const subresourcesOf = (name: string) =>
    resources
      .filter((item) => item.name.startsWith(`${name}/`))
      .map((item) => ({
        subresource: item.name.slice(name.length + 1),
        responseKind: kindOf(item),
        verbs: item.verbs ?? [],
      }));
  return {
    version: server.version,
    freshness: isStale ? 'Stale' : 'Current',
    resources: resources
      .filter(({ name }) => !name.includes('/'))
      .map((item) => {
        const subresources = subresourcesOf(item.name);
        return {
          resource: item.name,
          responseKind: kindOf(item),
          scope: item.namespaced === true ? 'Namespaced' : 'Cluster',
          singularResource: item.singularName ?? '',
          verbs: item.verbs ?? [],
          ...(item.shortNames !== undefined && { shortNames: item.shortNames }),
          ...(item.categories !== undefined && { categories: item.categories }),
          ...(subresources.length > 0 && { subresources }),
        };
      }),
  };
}
