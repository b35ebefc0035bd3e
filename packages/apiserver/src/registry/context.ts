import type { Clock, Logger, Random } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { StrategyContext } from '@wherry/kinds';
import type { AdmissionChain, RequestOrigin } from '../admission/chain.ts';
import type { Authorizer } from '../auth/authorizer.ts';
import type { UserInfo } from '../auth/user.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { WatchCache } from '../cache/watch-cache.ts';
import type { Representation } from '../codecs/negotiate.ts';
import type { ApiRequest } from '../request/exchange.ts';
import type { ObjectStore } from '../resources/object-store.ts';
import type { StoredKind } from '../resources/served-kind.ts';
import type { Storage } from '../storage/storage.ts';
import type { ServiceAllocation } from './allocation/service-allocation.ts';
import type { WatchMetrics } from './watch-metrics.ts';

/** What the verbs of the registry work with. */
export interface Registry {
  readonly storage: Storage;
  readonly store: ObjectStore;
  readonly watchCache: WatchCache;
  readonly reader: ObjectReader;
  readonly admission: AdmissionChain;
  readonly authorizer: Authorizer;
  readonly allocation: ServiceAllocation;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly watchMetrics: WatchMetrics;
}

/** One request on one resource, authorized. */
export interface ResourceRequest extends RequestOrigin {
  readonly registry: Registry;
  readonly request: ApiRequest;
  readonly user: UserInfo;
  readonly how: Representation;
  /** Texts for Warning headers; verbs add to it. */
  readonly warnings: string[];
}

/** A request whose kind is stored. */
export interface StoredRequest extends ResourceRequest {
  readonly stored: StoredKind;
}

export function strategyContext(registry: Registry, user: UserInfo): StrategyContext {
  const nowMs = registry.clock.now();
  return {
    nowMs,
    now: rfc3339(nowMs),
    uuid: registry.random.uuid(),
    user,
    serviceFamilies: registry.allocation.families,
  };
}
