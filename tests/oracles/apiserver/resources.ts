import type { ApiClient } from './api-client.ts';

/** One resource of the official server's discovery. */
export interface Resource {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespaced: boolean;
  readonly verbs: readonly string[];
  readonly subresources: readonly Subresource[];
}

export interface Subresource {
  readonly name: string;
  readonly kind: string;
  readonly verbs: readonly string[];
}

interface ResourceList {
  readonly groupVersion: string;
  readonly resources: readonly Omit<Resource, 'apiVersion' | 'subresources'>[];
}

/** Every resource that the server serves, by `apiVersion kind`. */
export async function readResources(server: ApiClient): Promise<ReadonlyMap<string, Resource>> {
  const get = async <T>(path: string): Promise<T> => {
    const { status, body } = await server.send({ method: 'GET', path });
    // The group of an APIService that no server backs is listed, but not found.
    return status === 404 ? { resources: [] } : JSON.parse(body.toString());
  };
  interface Groups {
    readonly groups: readonly { readonly versions: readonly { readonly groupVersion: string }[] }[];
  }
  const { groups } = await get<Groups>('/apis');
  const versions = groups.flatMap((group) => group.versions.map(({ groupVersion }) => `/apis/${groupVersion}`));
  const lists = await Promise.all(['/api/v1', ...versions].map((path) => get<ResourceList>(path)));
  const found = new Map<string, Resource>();
  for (const { groupVersion: apiVersion, resources } of lists) {
    for (const resource of resources.filter(({ name }) => !name.includes('/'))) {
      const below = resources.filter(({ name }) => name.startsWith(`${resource.name}/`));
      const subresources = below.map(({ name, kind, verbs }) => ({
        name: name.slice(resource.name.length + 1),
        kind,
        verbs,
      }));
      found.set(`${apiVersion} ${resource.kind}`, { ...resource, apiVersion, subresources });
    }
  }
  return found;
}

/** The URL path of a resource's collection. */
export function collectionPath({ apiVersion, name, namespaced }: Resource, namespace: string): string {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  return namespaced ? `${root}/namespaces/${namespace}/${name}` : `${root}/${name}`;
}
