// The objects of a case: created before its line runs, and collected and removed after it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ApiClient, readBody, readDocuments, unlessNotFound } from '@wherry/client';
import type { Discovery } from '../../../packages/kubectl/src/session/discovery.ts';

export const files = join(import.meta.dirname, 'files');

/** The objects of manifests in `files`. */
export const readObjects = (names: readonly string[]) =>
  names.flatMap((name) => readDocuments(readFileSync(join(files, `${name}.yaml`))));

/**
 * Creates objects, with their status. An owner's uid is that of the earlier object of its name.
 * @returns the resources of the objects
 */
export async function createObjects(client: ApiClient, discovery: Discovery, objects: ReturnType<typeof readObjects>) {
  const uids = new Map();
  const used = [];
  for (const object of objects) {
    const resource = await discovery.ofObject(object);
    for (const owner of object.metadata.ownerReferences ?? []) {
      owner.uid ??= uids.get(owner.kind + owner.name);
    }
    const options = { namespace: object.metadata.namespace ?? 'work', fieldManager: 'given' };
    const { metadata } = await client.create(resource, object, options);
    uids.set(object.kind + metadata.name, metadata.uid);
    const { status } = object;
    if (status) {
      await client.patch(resource, metadata.name, { status }, { ...options, subresource: 'status' });
    }
    used.push(resource);
  }
  return used;
}

/**
 * Removes the objects of these collections that were written after `revision`.
 * @returns them, by path
 */
export async function takeObjects(client: ApiClient, collections: Iterable<string>, revision: number) {
  const send = async (method, path: string, body?: object) => {
    const headers = { 'content-type': `application/${method === 'PATCH' ? 'merge-patch+' : ''}json` };
    const response = await unlessNotFound(client.raw({ method, path, headers, body: JSON.stringify(body) }));
    return response && JSON.parse((await readBody(response)).toString('utf8'));
  };
  const objects = {};
  for (const collection of collections) {
    for (const object of (await send('GET', collection))?.items ?? []) {
      const { name, namespace, finalizers, resourceVersion } = object.metadata;
      if (Number(resourceVersion) <= revision) {
        continue;
      }
      const path = `${namespace ? collection.replace(/[^/]+$/, `namespaces/${namespace}/$&`) : collection}/${name}`;
      objects[path] = object;
      if (finalizers) {
        await send('PATCH', path, { metadata: { finalizers: null } });
      }
      await send('DELETE', path, { gracePeriodSeconds: 0, propagationPolicy: 'Background' });
      if (collection === '/api/v1/namespaces') {
        await send('PUT', `${path}/finalize`, { metadata: { name }, spec: {} });
      }
    }
  }
  return objects;
}
