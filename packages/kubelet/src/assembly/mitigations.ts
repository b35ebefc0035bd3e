// The parts and defaults in which a kubelet's mitigations differ from upstream's; see docs/learn/lab/mitigations.md.
import { isMitigated, type Mitigated } from '@wherry/daemon';
import type { PullDefaults } from '../config/pull-flags.ts';
import { type LeaseRetry, quickLeaseRetry, upstreamLeaseRetry } from '../node/node-lease.ts';
import { EventedPleg } from '../pods/pleg/evented-pleg.ts';
import { Pleg } from '../pods/pleg/pleg.ts';
import type { PodCache, PodCacheOptions } from '../pods/pleg/pod-cache.ts';
import { PeriodicRetries, QuickRetries, type StatusRetriesClass } from '../pods/status-retries.ts';

export interface FailureChoices {
  /** The default of --service-drain-period. */
  readonly drainMs: number;
  readonly pulls: PullDefaults;
  readonly Pleg: new (options: PodCacheOptions, relistMs: number | undefined) => PodCache;
  /** Whether each node status first asks the runtime for its version, and so is late if the runtime hangs. */
  readonly statusAsksRuntime: boolean;
  readonly status: { readonly Retries: StatusRetriesClass; readonly writers: number };
  /** Whether a kubelet that starts admits the pods that run already. */
  readonly admitsAgain: boolean;
  /** Whether a kubelet whose Node is deleted creates it again. */
  readonly registersAgain: boolean;
  /** Whether pod workers and probes act at once, and not at upstream's ticks. */
  readonly isPrompt: boolean;
  readonly leaseRetry: LeaseRetry;
  /** Whether the periods of the node's Lease and status have upstream's jitter. */
  readonly jittersHeartbeats: boolean;
}

/** With the mitigation `drain-before-stop`, the time that proxies get to notice a terminating pod. */
const DRAIN_MS = 2_000;

export function failureChoices(host: Mitigated): FailureChoices {
  return {
    drainMs: isMitigated(host, 'drain-before-stop') ? DRAIN_MS : 0,
    pulls: isMitigated(host, 'parallel-pulls')
      ? { parallelMax: 4, perSecond: 0 }
      : { parallelMax: undefined, perSecond: 5 },
    Pleg: isMitigated(host, 'runtime-events') ? EventedPleg : Pleg,
    statusAsksRuntime: !isMitigated(host, 'runtime-events'),
    status: isMitigated(host, 'quick-status-retry')
      ? { Retries: QuickRetries, writers: 8 }
      : { Retries: PeriodicRetries, writers: 1 },
    admitsAgain: !isMitigated(host, 'admit-once'),
    registersAgain: isMitigated(host, 'register-again'),
    isPrompt: isMitigated(host, 'prompt-kubelet'),
    leaseRetry: isMitigated(host, 'quick-reconnect') ? quickLeaseRetry : upstreamLeaseRetry,
    jittersHeartbeats: !isMitigated(host, 'prompt-kubelet'),
  };
}
