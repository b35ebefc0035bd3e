import { type ApiClient, readBody } from '@wherry/client';

export async function getJson(client: ApiClient, path: string) {
  return JSON.parse((await readBody(await client.raw({ method: 'GET', path }))).toString('utf8'));
}

/** Every object of every resource that the API server stores, by `resource.group/namespace/name`. */
export async function storedObjects(client: ApiClient) {
  const { groups } = await getJson(client, '/apis');
  const versions = groups
    .filter(({ name }) => name !== 'metrics.k8s.io')
    .map(({ preferredVersion }) => `/apis/${preferredVersion.groupVersion}`);
  const objects = {};
  for (const version of ['/api/v1', ...versions]) {
    const group = version === '/api/v1' ? '' : `.${version.split('/')[2]}`;
    const { resources } = await getJson(client, version);
    for (const { kind, name } of resources.filter(({ verbs }) => verbs.includes('watch'))) {
      const { apiVersion, items } = await getJson(client, `${version}/${name}`);
      // The items of a built-in list have no kind, but the fixtures have it.
      for (const item of items) {
        objects[`${name}${group}/${item.metadata.namespace ?? ''}/${item.metadata.name}`] = {
          apiVersion,
          kind,
          ...item,
        };
      }
    }
  }
  return objects;
}
