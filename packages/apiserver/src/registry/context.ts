import type { ApiObject } from '@wherry/api';
import type { Clock, Logger, Random } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { StrategyContext } from '@wherry/kinds';
import type { AdmissionChain } from '../admission/chain.ts';
import type { AuditTrail } from '../audit/trail.ts';
import type { Authorizer } from '../auth/attributes.ts';
import type { UserInfo } from '../auth/identity.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { WatchCache } from '../cache/watch-cache.ts';
import type { Delays } from '../http/delays.ts';
import type { ApiRequest } from '../http/exchange.ts';
import type { Representation } from '../http/negotiate.ts';
import type { RequestInfo } from '../http/request-info.ts';
import type { Storage } from '../storage/port.ts';
import type { ServiceAllocation } from './allocation/service-allocation.ts';
import type { ObjectStore } from './object-store.ts';
import type { ServedKind, StoredKind } from './served-kind.ts';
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
export interface ResourceRequest {
  readonly registry: Registry;
  readonly request: ApiRequest;
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly user: UserInfo;
  readonly kind: ServedKind;
  readonly signal: AbortSignal;
  readonly how: Representation;
  /** Texts for Warning headers; verbs add to it. */
  readonly warnings: string[];
  /** When it must be answered, on the monotonic clock. */
  readonly endsAtMs: number;
  readonly delays: Delays;
  /** Undefined: nobody writes down what happens to it. */
  readonly trail: AuditTrail | undefined;
}

/** A request whose kind is stored. */
export interface StoredRequest extends ResourceRequest {
  readonly stored: StoredKind;
  /** Absent when the client speaks of the whole object. */
  readonly excerpt?: Excerpt;
}

/** A subresource that shows a part of the object as a kind of its own, as `scale` does. */
export interface Excerpt {
  readonly subresource: string;
  of(object: ApiObject): ApiObject;
  /** The object with what somebody has changed in the excerpt. */
  putBack(excerpt: ApiObject, object: ApiObject): ApiObject;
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
