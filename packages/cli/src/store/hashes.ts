import type { StoreFlags } from '@wherry/kubectl';
import type { StoreHash } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { operateOnStore } from './operate.ts';

type HashResult = StoreHash | { readonly endpoint: string; readonly error: string };

/** Each member's hash of its key history, all at one revision. */
export async function fetchHashes(context: Context, flags: StoreFlags): Promise<readonly HashResult[]> {
  return (await operateOnStore<{ members: readonly HashResult[] }>(context, flags, { kind: 'hashKv' })).members;
}
