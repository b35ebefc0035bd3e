import type { StoreFlags } from '@wherry/kubectl';
import type { Context } from '../context/context.ts';
import { operate } from '../daemons/operate.ts';
import { storeConnection } from './connection.ts';

/** `operate` for a request to the running store that the flags select. */
export function operateOnStore<T extends object>(context: Context, flags: StoreFlags, request: object): Promise<T> {
  return operate(context, { ...request, connection: storeConnection(context, flags) });
}
