import type { ApiObject, StatusError } from '@wherry/api';
import type { Clock, FaultRegistry, Logger, Random, WaitLengths } from '@wherry/daemon';
import type { Gates } from '@wherry/formats';
import { type CheckSignature, rfc3339 } from '@wherry/formats';
import type { StrategyContext } from '@wherry/kinds';
import type { AdmissionChain, AdmissionContext } from '../admission/chain.ts';
import type { Authorizer } from '../auth/authorizer.ts';
import type { UserInfo } from '../auth/user.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { StorageMediaType } from '../cache/stored-object.ts';
import type { WatchCache } from '../cache/watch-cache.ts';
import type { Representation } from '../codecs/negotiate.ts';
import type { ClientFaults } from '../faults/client-faults.ts';
import type { ClientMetrics } from '../request/client-metrics.ts';
import type { ApiRequest } from '../request/exchange.ts';
import type { ObjectStore } from '../resources/object-store.ts';
import type { ServedKind, StoredKind } from '../resources/served-kind.ts';
import type { Storage } from '../storage/storage.ts';
import type { ServiceAllocation } from './allocation/service-allocation.ts';
import type { ConsistencyRules } from './consistency-rules.ts';
import type { GatedApi } from './gated-api.ts';
import type { WatchMetrics } from './watch-metrics.ts';

/** The components that the verbs use, shared by all requests. */
export interface Registry {
  readonly storage: Storage;
  readonly mediaType?: StorageMediaType | undefined;
  readonly objects: ObjectStore;
  readonly watchCache: WatchCache;
  readonly reader: ObjectReader;
  readonly admission: AdmissionChain;
  readonly ownWrites: OwnWriteAdmission;
  readonly clientMetrics: ClientMetrics;
  readonly authorizer: Authorizer;
  readonly allocation: ServiceAllocation;
  readonly endpoints: StoredKind;
  readonly checkSignature: CheckSignature;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly faults: FaultRegistry | undefined;
  readonly clientFaults: ClientFaults | undefined;
  readonly consistency: ConsistencyRules;
  readonly watchMetrics: WatchMetrics;
  /** A watch without timeoutSeconds lasts between this and twice this. */
  readonly watchSecondsMin: number;
  readonly fillFailure: FillFailure;
  readonly lengthOf: WaitLengths;
  /** The flag --allow-privileged=false makes this true. */
  readonly deniesPrivileged: boolean;
  readonly gates?: Gates | undefined;
  readonly gatedApi: GatedApi;
}

/** @returns the error for the reads that need the resource's cache, if it cannot be filled; a promise only if a webhook is called */
export type FillFailure = (context: StoredContext) => Promise<StatusError | undefined> | StatusError | undefined;

/** The object of a write that the API server makes itself, in its storage version. */
export interface OwnWrite {
  readonly kind: ServedKind;
  readonly storedKind: StoredKind;
  readonly namespace: string;
  readonly name: string;
}

/** See own-writes.ts. A refusal is a StatusError. */
export interface OwnWriteAdmission {
  /** Webhooks and policies see a create only if it has a context. */
  contextOfCreate(registry: Registry, write: OwnWrite): AdmissionContext | undefined;
  /** @returns the object to write */
  update(registry: Registry, write: OwnWrite, old: ApiObject, desired: ApiObject): Promise<ApiObject>;
  remove(registry: Registry, write: OwnWrite, old: ApiObject): Promise<void>;
}

/** An authorized request on a resource. */
export interface RequestContext extends AdmissionContext {
  readonly registry: Registry;
  readonly request: ApiRequest;
  readonly user: UserInfo;
  readonly representation: Representation;
  /** Warning headers; verbs and admission append to it. */
  readonly warnings: string[];
}

/** A request on a kind that is stored. */
export interface StoredContext extends RequestContext {
  readonly storedKind: StoredKind;
}

export function strategyContext(registry: Registry, user: UserInfo): StrategyContext {
  const nowMs = registry.clock.now();
  return {
    nowMs,
    now: rfc3339(nowMs),
    uuid: registry.random.uuid(),
    user,
    serviceFamilies: registry.allocation.families,
    checkSignature: registry.checkSignature,
    gates: registry.gates,
  };
}

/** Only Services have an allocator, for their cluster IPs and node ports. */
export function allocatorOf(registry: Registry, { group, resource }: StoredKind): ServiceAllocation | undefined {
  return group === '' && resource === 'services' ? registry.allocation : undefined;
}

/** The admission attributes that follow from the request alone. */
export function requestAttributes(context: RequestContext, dryRun: boolean) {
  const { namespace, name, subresource } = context.info;
  return {
    namespace,
    name,
    subresource,
    old: undefined,
    user: context.user,
    dryRun,
    warnings: context.warnings,
    context,
  };
}
