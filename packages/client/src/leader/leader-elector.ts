// Upstream: k8s.io/client-go/tools/leaderelection/leaderelection.go.

import { isAlreadyExists, isConflict, isNotFound, type Lease, resources, type Stored } from '@wherry/api';
import {
  backOff,
  type Clock,
  declareWait,
  jitter,
  type Logger,
  logWait,
  type Metrics,
  type Mitigated,
  type Random,
  routineClock,
  type Scope,
} from '@wherry/daemon';
import { rfc3339Micro } from '@wherry/formats';
import type { ApiClient } from '../api/api-client.ts';
import type { EventRecorder } from '../events/event-recorder.ts';
import { type LeaderRules, leaderRules } from '../rules/mitigations.ts';
import type { HeldLease } from '../rules/renewal.ts';
import { withTimeout } from '../transport/timeout.ts';
import { StandbyWaits } from './standby-waits.ts';

export interface LeaderElectionOptions extends Mitigated {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly namespace: string;
  readonly name: string;
  /** Unique per process, for example `host_uuid`. */
  readonly identity: string;
  /**
   * Candidates take over this long after the last renewal that they observed.
   * @default 15000
   */
  readonly leaseDurationMs?: number;
  /**
   * The leader steps down this long after a renewal was due, which is `retryPeriodMs` after the last one. The two
   * together should be below `leaseDurationMs`.
   * @default 10000
   */
  readonly renewDeadlineMs?: number;
  /**
   * Interval between attempts. Candidates add upstream's jitter, with a factor of 1.2.
   * @default 2000
   */
  readonly retryPeriodMs?: number;
  /**
   * Whether the leader gives up the lease when it stops, as client-go's ReleaseOnCancel. It also tries that when
   * it has failed to renew the lease, and works on meanwhile.
   * @default true
   */
  readonly releasesLease?: boolean;
  /** Records each new leader. */
  readonly events?: Pick<EventRecorder, 'event'> | undefined;
  readonly metrics?: Metrics;
}

/** How long after the end of its lease a process that still leads counts as unhealthy. */
const UNHEALTHY_AFTER_MS = 20_000;
const JITTER_FACTOR = 1.2;
const REQUEST_TIMEOUT_MS_MIN = 1_000;
const RELEASE = declareWait({
  id: 'lease-release',
  kind: 'delay',
  reason: 'the leader tried to release its Lease',
  setting: '--leader-elect-renew-deadline',
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go, release',
    length: 'up to 5 s for each of two requests (half of --leader-elect-renew-deadline)',
  },
  standing: { kind: 'checked', experiment: 'lease-server-away' },
});

/**
 * Leader election on a Lease. A lease counts as expired when its record has not changed for the duration in that record,
 * on this process's monotonic clock. That tolerates any clock skew between candidates, but not different clock rates.
 */
export class LeaderElector {
  readonly #options: Required<Omit<LeaderElectionOptions, 'mitigations' | 'events' | 'metrics'>>;
  readonly #events: LeaderElectionOptions['events'];
  readonly #rules: LeaderRules;
  readonly #slowRenewals: ReturnType<Metrics['counter']> | undefined;
  #observed: { readonly record: string; readonly atMs: number } | undefined;
  #lease: Lease | undefined;
  #leading = false;
  /** Whether a request of the latest attempt failed. */
  #hasFailed = false;

  constructor(options: LeaderElectionOptions) {
    this.#options = {
      leaseDurationMs: 15_000,
      renewDeadlineMs: 10_000,
      retryPeriodMs: 2_000,
      releasesLease: true,
      ...options,
      clock: routineClock(options.clock),
    };
    this.#events = options.events;
    const help = 'Renewals for which the leader had to read its lease first';
    this.#slowRenewals = options.metrics?.counter('leader_election_slowpath_total', help, ['name']);
    this.#rules = leaderRules(options);
  }

  get isLeader(): boolean {
    return this.#leading;
  }

  /** The problem that is reported by the health check `leaderElection`. */
  get problem(): string | undefined {
    const isStuck = this.#leading && this.#isExpired(UNHEALTHY_AFTER_MS);
    return isStuck ? `failed election to renew leadership on lease ${this.#options.name}` : undefined;
  }

  get #lock(): string {
    return `${this.#options.namespace}/${this.#options.name}`;
  }

  /**
   * Waits for leadership, calls `lead`, and renews until the scope closes or the lease is lost. `onLost` must stop all
   * work at once. It is not called when the scope closes.
   */
  run(scope: Scope, lead: () => void, onLost: (reason: string) => void): void {
    scope.run('leader election', async (signal) => {
      const { logger, name, identity, renewDeadlineMs } = this.#options;
      logger.info({ lock: this.#lock }, 'Attempting to acquire leader lease...');
      if (!(await this.#acquire(signal))) {
        return;
      }
      this.#leading = true;
      logger.info({ lock: this.#lock }, 'Successfully acquired lease');
      logger.info({ lease: name, identity }, 'became leader');
      this.#events?.event(
        { ...this.#lease, apiVersion: 'coordination.k8s.io/v1', kind: 'Lease' },
        'Normal',
        'LeaderElection',
        `${identity} became leader`,
      );
      lead();
      const lost = await this.#rules.renewUntilLost(this.#held(signal), signal);
      this.#leading = false;
      if (lost !== undefined) {
        logger.info(
          { lock: this.#lock, err: 'context deadline exceeded', reason: `it ${lost}` },
          'Failed to renew lease',
        );
      }
      const releaseMsMax = lost === undefined ? Number.POSITIVE_INFINITY : this.#rules.releaseAfterLossMsMax;
      if (this.#options.releasesLease && releaseMsMax > 0) {
        await this.#release(Math.min(renewDeadlineMs, releaseMsMax));
      }
      if (lost !== undefined && !signal.aborted) {
        onLost(`lease ${name} ${lost}`);
      }
    });
  }

  async #acquire(signal: AbortSignal): Promise<boolean> {
    const { clock, random, retryPeriodMs, logger, namespace, name } = this.#options;
    const waits = new StandbyWaits(logger, clock, retryPeriodMs);
    let loggedHolder: string | undefined;
    while (!signal.aborted) {
      if (await this.#tryAcquireOrRenew(signal)) {
        waits.acquired();
        return true;
      }
      const holder = this.#lease?.spec?.holderIdentity;
      if (holder && holder !== loggedHolder) {
        logger.info({ namespace, lease: name, holder }, 'standing by: another process holds the lease');
      }
      loggedHolder = holder;
      const pauseMs = jitter(random, retryPeriodMs, JITTER_FACTOR);
      const hold =
        holder && this.#observed ? { fromMs: this.#observed.atMs, durationMs: this.#durationMs() } : undefined;
      waits.missed(hold, this.#hasFailed, pauseMs);
      await backOff(clock, pauseMs, signal);
    }
    return false;
  }

  #held(closed: AbortSignal): HeldLease {
    return {
      ...this.#options,
      renew: (signal) => this.#tryAcquireOrRenew(closed, signal),
      otherHolder: () => (this.#isHolder() ? undefined : (this.#lease?.spec?.holderIdentity ?? '<none>')),
    };
  }

  /** Whether the lease named this process when it was last read or written. */
  #isHolder(): boolean {
    return this.#lease?.spec?.holderIdentity === this.#options.identity;
  }

  /**
   * One attempt.
   * @returns false also when a request fails or times out
   */
  async #tryAcquireOrRenew(closed: AbortSignal, signal = closed): Promise<boolean> {
    const { logger } = this.#options;
    this.#hasFailed = false;
    const failed =
      (message: string) =>
      (error: unknown): false => {
        this.#hasFailed = true;
        if (!closed.aborted && !isConflict(error)) {
          logger.warn({ err: error, lock: this.#lock }, message);
        }
        return false;
      };
    const isValid = this.#leading && this.#isHolder() && !this.#isExpired();
    if (
      isValid &&
      (await this.#renewOptimistically(signal).catch(
        failed('Failed to update lease optimistically, falling back to slow path'),
      ))
    ) {
      return true;
    }
    if (signal.aborted) {
      return false;
    }
    const lease = await this.#read(signal).catch(failed('Error retrieving lease lock'));
    if (lease === false) {
      return false;
    }
    const failure = lease === undefined ? 'Error initially creating lease lock' : 'Failed to update lease';
    return this.#createOrUpdate(lease, signal).catch(failed(failure));
  }

  /** Limits one request to half the renew deadline, as client-go does, so that a lost one leaves time for another. */
  #request<T>(signal: AbortSignal, send: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { clock, renewDeadlineMs } = this.#options;
    const timeoutMs = Math.max(REQUEST_TIMEOUT_MS_MIN, renewDeadlineMs / 2);
    return withTimeout(clock, timeoutMs, send, signal);
  }

  async #update(lease: Lease, signal: AbortSignal): Promise<void> {
    const { client } = this.#options;
    // managedFields make up most of a lease, and the API server keeps them when an update omits them.
    const send = (signal: AbortSignal) => client.update(resources.leases, lease, { signal, skipsManagedFields: true });
    this.#observe(await this.#request(signal, send));
  }

  async #createOrUpdate(lease: Lease | undefined, signal: AbortSignal): Promise<boolean> {
    const { client, clock, namespace, name } = this.#options;
    const now = rfc3339Micro(clock.now());
    if (lease === undefined) {
      const spec = { ...this.#record(now), acquireTime: now, leaseTransitions: 0 };
      const created = { metadata: { namespace, name }, spec };
      try {
        this.#lease = await this.#request(signal, (signal) => client.create(resources.leases, created, { signal }));
        return true;
      } catch (error) {
        if (isAlreadyExists(error)) {
          return false;
        }
        throw error;
      }
    }
    const isHolder = this.#isHolder();
    const isVacant = (lease.spec?.holderIdentity ?? '') === '';
    if (!isHolder && !isVacant && !this.#isExpired()) {
      return false;
    }
    if (isHolder) {
      this.#slowRenewals?.inc({ name });
    }
    const spec = {
      ...lease.spec,
      ...this.#record(now),
      ...(isHolder ? {} : { acquireTime: now, leaseTransitions: (lease.spec?.leaseTransitions ?? 0) + 1 }),
    };
    await this.#update({ ...lease, spec }, signal);
    return true;
  }

  /** The fast path, as in client-go: the leader updates the lease that it last wrote, without reading it first. */
  async #renewOptimistically(signal: AbortSignal): Promise<boolean> {
    const record = this.#record(rfc3339Micro(this.#options.clock.now()));
    await this.#update({ ...this.#lease, spec: { ...this.#lease?.spec, ...record } }, signal);
    return true;
  }

  async #read(signal: AbortSignal): Promise<Lease | undefined> {
    const { client, namespace, name } = this.#options;
    try {
      const lease = await this.#request(signal, (signal) => client.get(resources.leases, name, { namespace, signal }));
      this.#observe(lease);
      return lease;
    } catch (error) {
      if (isNotFound(error)) {
        return undefined;
      }
      throw error;
    }
  }

  #record(now: string): { holderIdentity: string; leaseDurationSeconds: number; renewTime: string } {
    const { identity, leaseDurationMs } = this.#options;
    return { holderIdentity: identity, leaseDurationSeconds: Math.ceil(leaseDurationMs / 1000), renewTime: now };
  }

  #observe(lease: Lease): void {
    this.#lease = lease;
    const record = JSON.stringify(lease.spec);
    if (this.#observed?.record !== record) {
      this.#observed = { record, atMs: this.#options.clock.monotonicMs() };
    }
  }

  /** The holder's duration counts, not this candidate's: the holder's renew deadline is below only its own. */
  #durationMs(): number {
    const seconds = this.#lease?.spec?.leaseDurationSeconds;
    return seconds === undefined ? this.#options.leaseDurationMs : seconds * 1000;
  }

  #isExpired(forMs = 0): boolean {
    const { clock } = this.#options;
    return this.#observed !== undefined && clock.monotonicMs() - this.#observed.atMs >= this.#durationMs() + forMs;
  }

  /**
   * Releases the lease so that a candidate can take over at once. If that fails, the candidate waits for it to expire.
   */
  async #release(timeoutMs: number): Promise<void> {
    const { client, clock, logger, namespace, name } = this.#options;
    const startedMs = clock.monotonicMs();
    let failure = '';
    try {
      await withTimeout(clock, timeoutMs, async (signal) => {
        for (;;) {
          try {
            // The lease is read first, because a renewal that had no answer may have changed it.
            failure = 'error retrieving resource lock';
            const lease = await this.#request(signal, (signal) =>
              client.get(resources.leases, name, { namespace, signal }),
            );
            failure = 'Failed to release lease';
            return await this.#vacate(lease, signal);
          } catch (error) {
            // The shutdown has aborted a renewal, and that was written after the read.
            if (!isConflict(error)) {
              throw error;
            }
          }
        }
      });
    } catch (error) {
      logger.warn({ err: error, lock: this.#lock }, failure);
    }
    logWait(logger, { ...RELEASE, ms: clock.monotonicMs() - startedMs });
  }

  async #vacate(lease: Stored<Lease>, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    this.#observe(lease);
    if (!this.#isHolder()) {
      return;
    }
    const now = rfc3339Micro(clock.now());
    const { holderIdentity: _, ...rest } = lease.spec ?? {};
    const spec = { ...rest, leaseDurationSeconds: 1, renewTime: now, acquireTime: now };
    await this.#update({ ...lease, spec }, signal);
  }
}
