import { posix } from 'node:path';
import type { ApiObject } from '@wherry/api';
import { Failure } from '@wherry/kubectl/failure';
import type { StoredHistory } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { requireConfig } from '../state/stored-config.ts';
import { operateOnStore } from './operate.ts';

const READ_MS_MAX = 60_000;

/**
 * Reads objects from the store itself, past the API servers' caches.
 * @param path such as `configmaps/default`
 */
export async function storedObjects(context: Context, layout: ClusterLayout, path: string): Promise<ApiObject[]> {
  const request = { kind: 'readPrefix', prefix: `${rootOf(layout)}${path}/` };
  const { values } = await read<{ values: readonly { value: string; modRevision: number }[] }>(
    context,
    layout,
    request,
  );
  return values.map(({ value, modRevision }) => {
    if (!value.startsWith('{')) {
      throw new Failure(`Cannot read ${path} from the store: the lab needs them as JSON, and without encryption`);
    }
    const object = JSON.parse(value) as ApiObject;
    return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } };
  });
}

/**
 * Replays the store's history.
 * @param prefixes such as `pods/`
 */
export function storedHistory(
  context: Context,
  layout: ClusterLayout,
  prefixes: readonly string[],
  afterRevision: number,
): Promise<StoredHistory> {
  return read(context, layout, { kind: 'readHistory', root: rootOf(layout), prefixes, afterRevision });
}

const rootOf = (layout: ClusterLayout): string =>
  posix.join('/', requireConfig(layout).etcd?.prefix ?? 'registry', '/');

function read<T extends object>(context: Context, { name }: ClusterLayout, request: object): Promise<T> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(READ_MS_MAX)]);
  return operateOnStore<T>({ ...context, signal }, { name }, request);
}
