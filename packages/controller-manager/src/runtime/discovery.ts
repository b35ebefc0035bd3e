import { type ApiObject, parseGroupVersion, type Resource, resourceTable } from '@wherry/api';
import { type ApiClient, readBody } from '@wherry/client';

/** A resource from discovery, in the most preferred version that serves it. */
export interface DiscoveredResource extends Resource {
  readonly verbs: readonly string[];
  /** Whether the resource has a scale subresource. */
  readonly scales: boolean;
}

export interface Discovered {
  readonly resources: readonly DiscoveredResource[];
  /** Group versions whose discovery failed. */
  readonly failed: readonly string[];
}

interface AggregatedList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions?: readonly {
      readonly version: string;
      readonly freshness?: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly scope?: string;
        readonly verbs?: readonly string[];
        readonly responseKind?: { readonly kind?: string };
        readonly subresources?: readonly { readonly subresource: string }[];
      }[];
    }[];
  }[];
}

const ACCEPT = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** The resources that the API server serves now, including custom ones. */
export async function discover(client: ApiClient, signal: AbortSignal): Promise<Discovered> {
  const lists = await Promise.all(
    ['/api', '/apis'].map((path) => getJson<AggregatedList>(client, path, signal, ACCEPT)),
  );
  const resources: DiscoveredResource[] = [];
  const failed: string[] = [];
  for (const { metadata, versions } of lists.flatMap(({ items }) => items ?? [])) {
    const group = metadata?.name ?? '';
    const seen = new Set<string>();
    // Versions are listed in order of preference; the first that serves a resource is used.
    for (const { version, freshness, resources: served } of versions ?? []) {
      // An unavailable aggregated API is listed as Stale, with its last known resources.
      if (freshness === 'Stale') {
        failed.push(group === '' ? version : `${group}/${version}`);
      }
      for (const { resource, scope, verbs = [], responseKind, subresources } of served ?? []) {
        if (seen.has(resource)) {
          continue;
        }
        seen.add(resource);
        const kind = responseKind?.kind ?? '';
        const scales = subresources?.some(({ subresource }) => subresource === 'scale') ?? false;
        resources.push({ group, version, resource, kind, namespaced: scope === 'Namespaced', verbs, scales });
      }
    }
  }
  return { resources, failed };
}

/** Reads a JSON document that is not an API object: discovery, OpenAPI or metrics. */
export async function getJson<T>(
  client: ApiClient,
  path: string,
  signal: AbortSignal,
  accept = 'application/json',
): Promise<T> {
  const response = await client.raw({ method: 'GET', path, headers: { accept }, whole: true, signal });
  return JSON.parse((await readBody(response)).toString('utf8')) as T;
}

/** The resource for an apiVersion and kind, as in an owner reference. */
export function resourceOfKind(
  discovered: readonly DiscoveredResource[],
  apiVersion: string,
  kind: string,
): Resource<ApiObject> | undefined {
  const slash = apiVersion.indexOf('/');
  const group = slash === -1 ? '' : apiVersion.slice(0, slash);
  const version = apiVersion.slice(slash + 1);
  const matches = (candidate: Resource) => candidate.group === group && candidate.kind === kind;
  const exact = resourceTable.find((candidate) => matches(candidate) && candidate.version === version);
  return exact ?? discovered.find(matches);
}

/**
 * The resource of a kind, and whether it has a scale subresource. Uses discovery only for kinds that are not built in.
 */
export async function findScalable(
  client: ApiClient,
  { apiVersion, kind }: { readonly apiVersion: string; readonly kind: string },
  signal: AbortSignal,
): Promise<(Resource & { readonly scales: boolean }) | undefined> {
  const { group, version } = parseGroupVersion(apiVersion) ?? { group: '', version: '' };
  const builtIn = resourceTable.find(
    (entry) => entry.group === group && entry.version === version && entry.kind === kind,
  );
  if (builtIn !== undefined) {
    return { ...builtIn, scales: builtIn.subresources.some(({ name }) => name === 'scale') };
  }
  return (await discover(client, signal)).resources.find((entry) => entry.group === group && entry.kind === kind);
}

/** Events are numerous and have neither owners nor dependents. */
export function isEvents(resource: Resource): boolean {
  return resource.resource === 'events' && (resource.group === '' || resource.group === 'events.k8s.io');
}

/** Whether the garbage collector can watch and delete objects of the resource. */
export function isCollectable(resource: DiscoveredResource): boolean {
  const needed = ['delete', 'list', 'watch'];
  return !isEvents(resource) && needed.every((verb) => resource.verbs.includes(verb));
}
