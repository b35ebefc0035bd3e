// The log's record of the timers of a node whose heartbeats have stopped.

import type { Lease, Stored } from '@wherry/api';
import { type Clock, Countdowns, type Logger, logWait, type Wait } from '@wherry/daemon';
import type { ControllerContext } from './context.ts';
import {
  EVICTION_RATE,
  LIMITER_SWAP,
  NODE_GRACE_PERIOD,
  NODE_MONITOR_PERIOD,
  NODE_STARTUP_GRACE_PERIOD,
  SECONDARY_EVICTION_RATE,
} from './waits.ts';

/** A kubelet renews its Lease after a quarter of its duration. */
const OVERDUE_SHARE = 0.375;
const CAUSES_MAX = 8;

export class NodeWaits {
  readonly #name: string;
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #options: ControllerContext['options'];
  readonly #countdowns: Countdowns;
  /** The time since which each node has waited for its NoExecute taint. */
  readonly #queuedMs = new Map<string, number>();

  constructor({ controller, clock, options }: ControllerContext) {
    this.#name = controller.name;
    this.#logger = controller.logger;
    this.#clock = clock;
    this.#options = options;
    this.#countdowns = new Countdowns(controller.logger, clock);
  }

  /** Counts a node's grace period down once a heartbeat is overdue. */
  monitored(name: string, lease: Lease | undefined, probedMs: number): void {
    const graceMs = this.#options.nodeMonitorGracePeriodMs;
    const leaseMs = (lease?.spec?.leaseDurationSeconds ?? 0) * 1000 || graceMs;
    const grace = this.#grace(name, probedMs);
    if (graceMs - grace.leftMs <= leaseMs * OVERDUE_SHARE) {
      this.#countdowns.stop(name);
    } else if (grace.leftMs > 0) {
      this.#countdowns.start({ ...grace, countdown: { beside: 'node', outcome: 'NotReady' } });
    }
  }

  markedUnknown(name: string, probedMs: number, hasReported: boolean): void {
    const grace = this.#grace(name, probedMs);
    if (hasReported) {
      // The grace period began only at the check that saw the last heartbeat.
      logWait(this.#logger, { ...this.#period(name, probedMs), kind: 'silence', awaits: 'node' });
      logWait(this.#logger, grace);
      return;
    }
    const ms = this.#options.nodeStartupGracePeriodMs;
    const leftMs = probedMs + ms - this.#clock.monotonicMs();
    logWait(this.#logger, { ...grace, ...NODE_STARTUP_GRACE_PERIOD, ms, leftMs });
  }

  /**
   * Logs the monitor's period for a node that it has queued, and for which something was then written.
   * @param read the objects that have decided that
   */
  monitorWrote(name: string, monitoredMs: number, read: readonly Stored[]): void {
    const causes = read.slice(0, CAUSES_MAX).map(({ metadata }) => metadata.resourceVersion);
    logWait(this.#logger, { ...this.#period(name, monitoredMs), causes });
  }

  /**
   * @param isAllowed whether the zone's rate lets the node have its NoExecute taint now
   * @param zone `isSwapped` if its limiter has given no token since a change of the rate left it empty
   */
  evicting(
    name: string,
    isAllowed: boolean,
    zone: { readonly isUnhealthy: boolean; readonly isSwapped: boolean },
  ): void {
    const nowMs = this.#clock.monotonicMs();
    const sinceMs = this.#queuedMs.get(name) ?? nowMs;
    if (!isAllowed) {
      this.#queuedMs.set(name, sinceMs);
      return;
    }
    this.#queuedMs.delete(name);
    const rate = zone.isUnhealthy ? SECONDARY_EVICTION_RATE : EVICTION_RATE;
    const wait = zone.isSwapped ? { ...LIMITER_SWAP, setting: rate.setting } : rate;
    logWait(this.#logger, { ...wait, ms: nowMs - sinceMs, controller: this.#name, key: name });
  }

  notEvicting(name: string): void {
    this.#queuedMs.delete(name);
  }

  removed(name: string): void {
    this.notEvicting(name);
    this.#countdowns.stop(name);
  }

  #period(name: string, monitoredMs: number): Wait {
    return {
      ...NODE_MONITOR_PERIOD,
      ms: this.#options.nodeMonitorPeriodMs,
      leftMs: monitoredMs - this.#clock.monotonicMs(),
      controller: this.#name,
      key: name,
    };
  }

  #grace(name: string, probedMs: number): Wait & { readonly leftMs: number } {
    const ms = this.#options.nodeMonitorGracePeriodMs;
    return {
      ...NODE_GRACE_PERIOD,
      ms,
      leftMs: probedMs + ms - this.#clock.monotonicMs(),
      controller: this.#name,
      key: name,
    };
  }
}
