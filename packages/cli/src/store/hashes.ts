import { table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { StoreHash } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import type { ConnectionFlags } from './connection.ts';
import { operateOnStore } from './operate.ts';

type HashResult = StoreHash | { readonly endpoint: string; readonly error: string };

/** Each member's hash of its key history, all at one revision. */
export async function fetchHashes(context: Context, flags: ConnectionFlags): Promise<readonly HashResult[]> {
  return (await operateOnStore<{ members: readonly HashResult[] }>(context, flags, { kind: 'hashKv' })).members;
}

export async function showHashes(context: Context, flags: ConnectionFlags): Promise<void> {
  const results = await fetchHashes(context, flags);
  const rows = results.map((each) =>
    'error' in each
      ? [each.endpoint, '', '', '', each.error]
      : [each.endpoint, each.hash, each.compactRevision, each.revision, ''].map(String),
  );
  context.terminal.out(table(['ENDPOINT', 'HASH', 'COMPACTED', 'REVISION', 'ERROR'], rows));
  if (results.every((each) => 'error' in each)) throw new Failure('No member of the store returned a hash');
}
