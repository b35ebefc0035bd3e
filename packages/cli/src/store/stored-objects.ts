import { posix } from 'node:path';
import type { ApiObject } from '@wherry/api';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster, StoreHash } from '@wherry/lab';

const READ_MS_MAX = 60_000;

/** Sends a request to the running store; see `StoreAccess.operateOnStore`. */
export type OperateOnStore = <T extends object>(request: object, signal: AbortSignal) => Promise<T>;

/**
 * The part of a `Cluster` that reads its store, past the API servers' caches.
 * @param prefixOf the API servers' --etcd-prefix
 */
export function storeReading(
  context: Context,
  operate: OperateOnStore,
  prefixOf: () => string | undefined = () => undefined,
): Required<Pick<Cluster, 'storeHashes' | 'storedObjects' | 'storedHistory'>> {
  const root = (): string => posix.join('/', prefixOf() ?? 'registry', '/');
  const read = <T extends object>(request: object): Promise<T> =>
    operate<T>(request, AbortSignal.any([context.signal, AbortSignal.timeout(READ_MS_MAX)]));
  return {
    async storeHashes() {
      const { members } = await read<{ members: readonly (StoreHash | { error: string })[] }>({ kind: 'hashKv' });
      return members.filter((result) => 'hash' in result);
    },
    async storedObjects(path) {
      const { values } = await read<{ values: readonly Stored[] }>({ kind: 'readPrefix', prefix: `${root()}${path}/` });
      return parseObjects(values, path);
    },
    storedHistory: (prefixes, afterRevision) => read({ kind: 'readHistory', root: root(), prefixes, afterRevision }),
  };
}

interface Stored {
  readonly value: string;
  readonly modRevision: number;
}

function parseObjects(values: readonly Stored[], path: string): readonly ApiObject[] {
  return values.map(({ value, modRevision }) => {
    if (!value.startsWith('{')) {
      throw new Failure(`Cannot read ${path} from the store: the lab needs them as JSON, and without encryption`);
    }
    const object = JSON.parse(value) as ApiObject;
    return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } };
  });
}
