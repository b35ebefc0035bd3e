import type { ApiObject, Resource } from '@wherry/api';
import { groupVersion, parseGroupVersion, resourceTable } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { CommandError } from '../errors/command-error.ts';
import { getJson } from './get-json.ts';

/** A resource from the server's aggregated discovery. */
export interface DiscoveredResource extends Resource {
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly subresources?: readonly { readonly name: string }[];
}

interface AggregatedResource {
  readonly resource: string;
  readonly responseKind: { readonly group?: string; readonly version?: string; readonly kind: string };
  readonly scope: string;
  readonly singularResource?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly subresources?: readonly { readonly subresource: string }[];
  readonly verbs: readonly string[];
}
interface AggregatedDiscovery {
  readonly items: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly freshness?: string;
      readonly resources?: readonly AggregatedResource[];
    }[];
  }[];
}

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/**
 * The server's resources, fetched once per command. They keep the server's order: core group first, preferred versions
 * first.
 */
export class Discovery {
  readonly #client: ApiClient;
  #resources: Promise<readonly DiscoveredResource[]> | undefined;
  #stale: readonly string[] = [];

  constructor(client: ApiClient) {
    this.#client = client;
  }

  all(): Promise<readonly DiscoveredResource[]> {
    this.#resources ??= this.#fetch();
    return this.#resources;
  }

  /**
   * Upstream: ErrGroupDiscoveryFailed in k8s.io/client-go/discovery.
   * @throws CommandError if an aggregated API is down
   */
  async requireComplete(): Promise<void> {
    await this.all();
    if (this.#stale.length === 0) {
      return;
    }
    const failures = this.#stale.map((name) => `${name}: stale GroupVersion discovery: ${name}`).sort();
    throw new CommandError(`unable to retrieve the complete list of server APIs: ${failures.join(', ')}`);
  }

  /**
   * Finds a resource by plural, singular, short name or kind, optionally qualified as `name.group` or
   * `name.version.group`.
   */
  async find(name: string): Promise<DiscoveredResource> {
    const lowerCase = name.toLowerCase();
    const found = (await this.all()).find((resource) => names(resource).includes(lowerCase));
    if (found !== undefined) {
      return found;
    }
    const [resource, ...group] = name.split('.');
    const where = group.join('.') === '' ? '' : ` in group "${group.join('.')}"`;
    throw new CommandError(`the server doesn't have a resource type "${resource}"${where}`);
  }

  /** The resources of a category such as `all`; empty for an unknown category. */
  async category(name: string): Promise<readonly DiscoveredResource[]> {
    const members = (await this.all()).filter(({ categories }) => categories.includes(name));
    return members.filter((member, index) => members.findIndex((other) => sameStorage(other, member)) === index);
  }

  /**
   * Finds the resource for an object's apiVersion and kind.
   * @param source names the manifest in the error message
   */
  async ofObject(object: ApiObject, source?: string): Promise<DiscoveredResource> {
    const { apiVersion = '', kind = '', metadata } = object;
    const found = (await this.all()).find(
      (resource) => resource.kind === kind && groupVersion(resource) === apiVersion,
    );
    if (found === undefined) {
      const origin = source === undefined ? '' : ` from "${source}"`;
      throw new CommandError(
        `resource mapping not found for name: "${metadata?.name ?? ''}" namespace: "${metadata?.namespace ?? ''}"${origin}: no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
      );
    }
    return found;
  }

  /** A pseudo-resource for printing the Scale objects that the scale subresource returns. */
  async scale(): Promise<DiscoveredResource> {
    const autoscalers = await this.find('horizontalpodautoscalers');
    return { ...autoscalers, resource: 'scales', kind: 'Scale', version: 'v1' };
  }

  async #fetch(): Promise<readonly DiscoveredResource[]> {
    const documents = await Promise.all(
      ['/api', '/apis'].map((path) => getJson<AggregatedDiscovery>(this.#client, path, AGGREGATED)),
    );
    this.#stale = documents
      .flatMap(({ items }) => items)
      .flatMap(({ metadata, versions }) =>
        versions
          .filter(({ freshness }) => freshness === 'Stale')
          .map(({ version }) => groupVersion({ group: metadata?.name ?? '', version })),
      );
    return documents.flatMap(({ items }) =>
      items.flatMap(({ metadata, versions }) =>
        versions.flatMap(({ version, resources = [] }) =>
          resources.map((resource) => ({
            group: metadata?.name ?? '',
            version,
            resource: resource.resource,
            kind: resource.responseKind.kind,
            namespaced: resource.scope === 'Namespaced',
            singular: resource.singularResource ?? resource.responseKind.kind.toLowerCase(),
            shortNames: resource.shortNames ?? [],
            categories: resource.categories ?? [],
            verbs: resource.verbs,
            subresources: resource.subresources?.map(({ subresource }) => ({ name: subresource })) ?? [],
          })),
        ),
      ),
    );
  }
}

/** Commands that contact no server use this discovery. */
export class BuiltInDiscovery extends Discovery {
  override all(): Promise<readonly DiscoveredResource[]> {
    return Promise.resolve(resourceTable);
  }

  /** Any kind will do, because no request is made of it. */
  override ofObject({ apiVersion = '', kind = '' }: ApiObject): Promise<DiscoveredResource> {
    const { group = '', version = '' } = parseGroupVersion(apiVersion) ?? {};
    const singular = kind.toLowerCase();
    const names = { resource: `${singular}s`, singular, shortNames: [], categories: [] };
    return Promise.resolve({ group, version, kind, ...names, namespaced: false, verbs: [] });
  }
}

function names({ resource, singular, shortNames, kind, group, version }: DiscoveredResource): readonly string[] {
  const plain = [resource, singular, kind.toLowerCase(), ...shortNames];
  return plain.flatMap((name) => [name, `${name}.${group}`, `${name}.${version}.${group}`]);
}

/** Whether two entries expose the same objects, as the two Event groups and several versions of one resource do. */
function sameStorage(a: DiscoveredResource, b: DiscoveredResource): boolean {
  return a.resource === b.resource && a.kind === b.kind;
}
