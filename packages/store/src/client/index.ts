export { isStoreError, StoreError, type StoreErrorKind } from '../schema/errors.ts';
export { prefixEnd, TO_THE_END } from '../schema/keys.ts';
export type * from '../schema/messages.ts';
export { toLeaseId, toRevision } from '../schema/messages.ts';
export { type Dialed, networkConnector, type StoreConnector, type StoreTls } from './connector.ts';
export { MemberSilent } from './liveness.ts';
export { createMemoryStore, type MemoryStoreOptions } from './memory-store.ts';
export { createStoreClient, type StoreClientOptions } from './store-client.ts';
export type { CallOptions, StoreClient, StoreWatch, WatchOptions } from './types.ts';
