export { isStoreError, StoreError, type StoreErrorKind } from '../schema/errors.ts';
export { prefixEnd } from '../schema/keys.ts';
export type * from '../schema/messages.ts';
export { networkConnector, type StoreConnector, type StoreTls } from './connector.ts';
export { MemberSilent } from './liveness.ts';
export { createMemoryStore } from './memory-store.ts';
export { createStoreClient, type StoreClientOptions } from './store-client.ts';
export type { CallOptions, StoreClient, StoreWatch } from './types.ts';
