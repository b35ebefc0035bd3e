import type { Context } from '@wherry/clusters/home';
import type { StoreFlags } from '@wherry/kubectl';
import { operate } from '../daemons/operate.ts';
import { storeConnection } from './connection.ts';

/** `operate` for a request to the running store that the flags select. */
export function operateOnStore<T extends object>(context: Context, flags: StoreFlags, request: object): Promise<T> {
  return operate(context, { ...request, connection: storeConnection(context, flags) });
}
