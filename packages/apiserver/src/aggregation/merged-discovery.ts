// What other servers serve, told together with what this one does.
import { type Discovery, document } from '../discovery/discovery.ts';
import type { ExtensionServer } from './extension-servers.ts';

/** Of an APIResourceList. */
export interface ToldResource {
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

/** A version of a group that another server has. */
export interface ToldVersion {
  readonly server: ExtensionServer;
  readonly resources: readonly ToldResource[];
  /** What it said when it was last asked may not be true any more. */
  readonly isStale: boolean;
  /** Its entry in the index of OpenAPI v3 documents: `serverRelativeURL`. */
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

/** Joins documents; the same answer for the same question. */
export class ComposedDiscovery {
  #told: readonly ToldVersion[] = [];
  #local: Discovery | undefined;
  #composed: Discovery | undefined;

  /** Important groups and versions first, as their APIServices say. */
  tell(versions: readonly ToldVersion[]): void {
    const told = [...versions].sort(({ server: left }, { server: right }) => {
      return right.groupPriority - left.groupPriority || right.versionPriority - left.versionPriority;
    });
    if (essence(told) !== essence(this.#told)) this.#composed = undefined;
    this.#told = told;
  }

  /** What a server said when it last answered. */
  lastOf({ name }: ExtensionServer): ToldVersion | undefined {
    return this.#told.find(({ server }) => server.name === name);
  }

  with(local: Discovery): Discovery {
    if (this.#told.length === 0) return local;
    if (this.#composed === undefined || this.#local !== local) {
      this.#local = local;
      this.#composed = compose(local, this.#told);
    }
    return this.#composed;
  }

  /** `apis/group/version` → where its document is. */
  openApiPaths(): Readonly<Record<string, { readonly serverRelativeURL: string }>> {
    const found = this.#told.flatMap(({ server, openApiUrl: serverRelativeURL }) =>
      serverRelativeURL === undefined
        ? []
        : [[`apis/${server.group}/${server.version}`, { serverRelativeURL }] as const],
    );
    return Object.fromEntries(found);
  }
}

function essence(told: readonly ToldVersion[]): string {
  return JSON.stringify(told.map(({ server, ...rest }) => [server.name, rest]));
}

function compose(local: Discovery, told: readonly ToldVersion[]): Discovery {
  const classic = JSON.parse(local.groups.bytes.toString()) as { readonly groups: readonly ClassicGroup[] };
  const aggregated = JSON.parse(local.aggregatedGroups.bytes.toString()) as {
    readonly items: readonly AggregatedGroup[];
  };
  const names = [...new Set(told.map(({ server }) => server.group))];
  const versionsOf = (name: string) => told.filter(({ server }) => server.group === name);
  const classicOf = (name: string): ClassicGroup => {
    const known = classic.groups.find((group) => group.name === name);
    const theirs = versionsOf(name).map(({ server: { version } }) => ({ groupVersion: `${name}/${version}`, version }));
    const versions = withoutTwins([...(known?.versions ?? []), ...theirs]);
    const [first] = versions;
    return { name, versions, ...(first !== undefined && { preferredVersion: first }) };
  };
  const aggregatedOf = (name: string): AggregatedGroup => {
    const known = aggregated.items.find((group) => group.metadata.name === name);
    const versions = withoutTwins([...(known?.versions ?? []), ...versionsOf(name).map(aggregatedVersion)]);
    return { ...known, metadata: known?.metadata ?? { name }, versions };
  };
  const groups = replaced(classic.groups, names.map(classicOf), ({ name }) => name);
  const items = replaced(aggregated.items, names.map(aggregatedOf), ({ metadata }) => metadata.name ?? '');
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

/** What is said last of a version counts: an APIService of another server takes it from us. */
function withoutTwins<T extends Named>(versions: readonly T[]): readonly T[] {
  return [...new Map(versions.map((one) => [one.version, one])).values()];
}

function replaced<T>(all: readonly T[], changed: readonly T[], nameOf: (one: T) => string): readonly T[] {
  const byName = new Map(all.map((one) => [nameOf(one), one]));
  for (const one of changed) byName.set(nameOf(one), one);
  return [...byName.values()];
}

/** An APIResourceList in the form of aggregated discovery (v2): subresources stand below their resource. */
function aggregatedVersion({ server, resources, isStale }: ToldVersion) {
  const kindOf = ({ group = server.group, version = server.version, kind = '' }: ToldResource) => ({
    group,
    version,
    kind,
  });
  const below = (name: string) =>
    resources
      .filter((one) => one.name.startsWith(`${name}/`))
      .map((one) => ({
        subresource: one.name.slice(name.length + 1),
        responseKind: kindOf(one),
        verbs: one.verbs ?? [],
      }));
  return {
    version: server.version,
    freshness: isStale ? 'Stale' : 'Current',
    resources: resources
      .filter(({ name }) => !name.includes('/'))
      .map((one) => {
        const subresources = below(one.name);
        return {
          resource: one.name,
          responseKind: kindOf(one),
          scope: one.namespaced === true ? 'Namespaced' : 'Cluster',
          singularResource: one.singularName ?? '',
          verbs: one.verbs ?? [],
          ...(one.shortNames !== undefined && { shortNames: one.shortNames }),
          ...(one.categories !== undefined && { categories: one.categories }),
          ...(subresources.length > 0 && { subresources }),
        };
      }),
  };
}
