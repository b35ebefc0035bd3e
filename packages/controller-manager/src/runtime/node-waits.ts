// The log's record of the timers of a node whose heartbeats have stopped.
import type { Lease, Stored } from '@wherry/api';
import { type Clock, Countdowns, type Logger, logWait, type Wait } from '@wherry/daemon';
import type { ControllerContext } from './context.ts';

/** A kubelet renews its Lease after a quarter of its duration. */
const OVERDUE_SHARE = 0.375;
const CAUSES_MAX = 8;

export class NodeWaits {
  readonly #name: string;
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #options: ControllerContext['options'];
  readonly #countdowns: Countdowns;
  /** Since when each node has waited for its NoExecute taint. */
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
    const reason = 'the new node had not reported yet';
    logWait(this.#logger, { ...grace, reason, setting: '--node-startup-grace-period', ms, leftMs });
  }

  /**
   * Logs the monitor's period for a node that it has queued, and for which something was then written.
   * @param read the objects that have decided that
   */
  monitorWrote(name: string, monitoredMs: number, read: readonly Stored[]): void {
    const causes = read.slice(0, CAUSES_MAX).map(({ metadata }) => metadata.resourceVersion);
    logWait(this.#logger, { ...this.#period(name, monitoredMs), causes });
  }

  /** @param isAllowed whether the zone's rate lets the node have its NoExecute taint now */
  evicting(name: string, isAllowed: boolean, isZoneUnhealthy: boolean): void {
    const nowMs = this.#clock.monotonicMs();
    const sinceMs = this.#queuedMs.get(name) ?? nowMs;
    if (!isAllowed) {
      this.#queuedMs.set(name, sinceMs);
      return;
    }
    this.#queuedMs.delete(name);
    const reason = 'the node waited for its turn to be tainted';
    const setting = isZoneUnhealthy ? '--secondary-node-eviction-rate' : '--node-eviction-rate';
    const wait = { kind: 'delay', reason, setting, ms: nowMs - sinceMs } as const;
    logWait(this.#logger, { ...wait, controller: this.#name, key: name });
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
      kind: 'period',
      reason: 'until the next check of the nodes',
      setting: '--node-monitor-period',
      ms: this.#options.nodeMonitorPeriodMs,
      leftMs: monitoredMs - this.#clock.monotonicMs(),
      controller: this.#name,
      key: name,
    };
  }

  #grace(name: string, probedMs: number): Wait & { readonly leftMs: number } {
    const ms = this.#options.nodeMonitorGracePeriodMs;
    return {
      kind: 'silence',
      awaits: 'node',
      reason: "the node's Lease was not renewed",
      setting: '--node-monitor-grace-period',
      ms,
      leftMs: probedMs + ms - this.#clock.monotonicMs(),
      controller: this.#name,
      key: name,
    };
  }
}
