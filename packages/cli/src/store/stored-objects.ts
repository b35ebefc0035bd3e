import { posix } from 'node:path';
import type { ApiObject } from '@wherry/api';
import type { Context } from '../context/context.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { requireConfig } from '../state/stored-config.ts';
import { operateOnStore } from './operate.ts';

const READ_MS_MAX = 60_000;

/** Reads objects from the store itself, past the API servers' caches. @param path such as `configmaps/default` */
export async function storedObjects(context: Context, layout: ClusterLayout, path: string): Promise<ApiObject[]> {
  const root = requireConfig(layout).etcd?.prefix ?? '/registry';
  const { values } = await operateOnStore<{ values: readonly { value: string; modRevision: number }[] }>(
    { ...context, signal: AbortSignal.any([context.signal, AbortSignal.timeout(READ_MS_MAX)]) },
    { name: layout.name },
    { kind: 'readPrefix', prefix: `${posix.join('/', root, path)}/` },
  );
  return values.map(({ value, modRevision }) => {
    const object = JSON.parse(value) as ApiObject;
    return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } };
  });
}
