// The parts and defaults in which a kubelet's mitigations differ from upstream's; see docs/learn/lab/mitigations.md.

import { isMitigated, type Mitigated, promptLengths, upstreamLengths, type WaitLengths } from '@wherry/daemon';
import { upstreamLimit } from '../apiclient/request-limits.ts';
import type { PullDefaults } from '../config/pull-flags.ts';
import { type OnMissingNode, registerAgain, stayUnregistered } from '../node/missing-node.ts';
import { type LeaseRetry, steadyLeaseRetry, upstreamLeaseRetry } from '../node/node-lease.ts';
import { EventedPleg } from '../pods/pleg/evented-pleg.ts';
import { Pleg } from '../pods/pleg/pleg.ts';
import type { PodCache, PodCacheOptions } from '../pods/pleg/pod-cache.ts';
import { admitAgain, admitOnce, type KeepsRoom } from '../pods/pod-admission.ts';
import { PeriodicRetries, QuickRetries, type StatusRetriesClass } from '../pods/status-retries.ts';

export interface FailureChoices {
  /** The default of --service-drain-period. */
  readonly drainMs: number;
  readonly pulls: PullDefaults;
  /** The default of --kube-api-qps and --event-qps; undefined for no limit. */
  readonly qps: number | undefined;
  readonly Pleg: new (options: PodCacheOptions, relistMs: number | undefined) => PodCache;
  /** The longest that a node status waits for the runtime, beside --runtime-request-timeout. */
  readonly runtimeWaitMsMax: number;
  readonly status: { readonly Retries: StatusRetriesClass; readonly writers: number };
  readonly keepsRoom: KeepsRoom;
  readonly onMissingNode: OnMissingNode;
  readonly lengthOf: WaitLengths;
  readonly leaseRetry: LeaseRetry;
  readonly hollowLeaseRetry: LeaseRetry;
}

/** With the mitigation `drain-before-stop`, the time that proxies get to notice a terminating pod. */
const DRAIN_MS = 2_000;
const LEASE_RETRY_MS = 1_000;
/** Thousands of nodes that retry every second would overload an API server that recovers. */
const HOLLOW_LEASE_RETRY_MS = 5_000;

export function failureChoices(host: Mitigated): FailureChoices {
  return {
    drainMs: isMitigated(host, 'drain-before-stop') ? DRAIN_MS : 0,
    pulls: isMitigated(host, 'parallel-pulls')
      ? { parallelMax: 4, perSecond: 0 }
      : { parallelMax: undefined, perSecond: 5 },
    qps: isMitigated(host, 'no-request-limit') ? undefined : upstreamLimit.qps,
    Pleg: isMitigated(host, 'runtime-events') ? EventedPleg : Pleg,
    runtimeWaitMsMax: isMitigated(host, 'runtime-events') ? 0 : Number.POSITIVE_INFINITY,
    status: isMitigated(host, 'quick-status-retry')
      ? { Retries: QuickRetries, writers: 8 }
      : { Retries: PeriodicRetries, writers: 1 },
    keepsRoom: isMitigated(host, 'admit-once') ? admitOnce : admitAgain,
    onMissingNode: isMitigated(host, 'register-again') ? registerAgain : stayUnregistered,
    lengthOf: isMitigated(host, 'prompt-kubelet') ? promptLengths : upstreamLengths,
    leaseRetry: isMitigated(host, 'quick-reconnect') ? steadyLeaseRetry(LEASE_RETRY_MS) : upstreamLeaseRetry,
    hollowLeaseRetry: isMitigated(host, 'quick-reconnect')
      ? steadyLeaseRetry(HOLLOW_LEASE_RETRY_MS)
      : upstreamLeaseRetry,
  };
}
