import { table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { StoreHash } from '@wherry/lab';
import type { Context } from '../context.ts';
import { type ConnectionFlags, storeConnection } from './connection.ts';
import { operate } from './operate.ts';

type Answer = StoreHash | { readonly endpoint: string; readonly error: string };

/** Each member's hash of its history, all at one revision. */
export async function askHashes(context: Context, flags: ConnectionFlags): Promise<readonly Answer[]> {
  const order = { kind: 'hashKv', connection: storeConnection(context, flags) };
  return (await operate<{ members: readonly Answer[] }>(context, order)).members;
}

export async function showHashes(context: Context, flags: ConnectionFlags): Promise<void> {
  const answers = await askHashes(context, flags);
  const rows = answers.map((each) =>
    'error' in each
      ? [each.endpoint, '', '', '', each.error]
      : [each.endpoint, each.hash, each.compactRevision, each.revision, ''].map(String),
  );
  context.terminal.out(table(['ENDPOINT', 'HASH', 'COMPACTED', 'REVISION', 'ERROR'], rows));
  if (answers.every((each) => 'error' in each)) throw new Failure('No member of the store told its hash');
}
