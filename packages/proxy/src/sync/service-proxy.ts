// Upstream: pkg/proxy/servicechangetracker.go and endpointschangetracker.go; pkg/proxy/runner.
import { type EndpointSlice, type Node, objectKey, type Service, type Stored, serviceKeyOf } from '@wherry/api';
import { type Informer, logPlan } from '@wherry/client';
import {
  type Clock,
  declareWait,
  type Logger,
  logWait,
  logWaitFromNow,
  pause,
  routineClock,
  type Scope,
} from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { Dataplane } from '../dataplane/dataplane.ts';
import { type RuleChange, ruleChanges, ruleOf } from '../plan/difference.ts';
import { type HealthCheck, planHealthCheck } from '../plan/health-check.ts';
import { planService, type ServiceRule } from '../plan/service-rules.ts';
import type { SyncMetrics } from './sync-metrics.ts';

/** The changes to a Service's rules, and the objects that they were planned from. */
interface ServiceChanges {
  readonly key: string;
  readonly changes: readonly RuleChange[];
  readonly service: Stored<Service> | undefined;
  readonly slices: readonly Stored<EndpointSlice>[];
}

/** Upstream's log messages, for the modes in which one program writes all rules. */
const failureMessages: Partial<Record<Dataplane['mode'], string>> = {
  iptables: 'Failed to execute iptables-restore',
  nftables: 'nftables sync failed',
};

/** The index of EndpointSlices by the key of their Service. */
export const BY_SERVICE = 'service';

/** The time of the pod change that caused an EndpointSlice's last update. */
const TRIGGER_TIME_ANNOTATION = 'endpoints.kubernetes.io/last-change-trigger-time';

const ZONE_LABEL = 'topology.kubernetes.io/zone';

export const NEXT_SYNC = declareWait({
  id: 'proxy-min-sync-period',
  kind: 'period',
  reason: "until the proxy's next sync",
  setting: 'minSyncPeriod',
  ms: 1_000,
  upstream: { source: 'pkg/proxy/runner/bounded_frequency_runner.go', length: '1 s (--iptables-min-sync-period)' },
  standing: { kind: 'unchecked', why: "The official kube-proxy does not run on the lab's nodes." },
});

const SYNC_RETRY = declareWait({
  id: 'proxy-sync-period',
  kind: 'retry',
  reason: 'the proxy backed off after a failure',
  ms: 100,
  upstream: {
    source: 'pkg/proxy/apis/config/v1alpha1/defaults.go, SyncPeriod',
    length: '30 s (--iptables-sync-period)',
  },
  standing: {
    kind: 'differs',
    why: "Wherry's proxy notices within 10 s that its rules were flushed, and repeats a failed sync after 0.1 to 5 s. Upstream's takes up to 30 s for both.",
  },
});
const RETRY_MS_MAX = 5_000;

export interface ServiceProxyOptions {
  readonly services: Informer<Stored<Service>>;
  readonly slices: Informer<Stored<EndpointSlice>>;
  /** Watches only this node, for its zone label. */
  readonly nodes: Informer<Node>;
  readonly dataplane: Dataplane;
  /** Updated for each synced Service, after its rules are programmed. */
  readonly healthChecks: { update(serviceKey: string, check: HealthCheck | undefined): void };
  readonly nodeName: string;
  /** How often to check that the rules were not flushed. */
  readonly checkPeriodMs: number;
  /**
   * The pause after each sync.
   * @default 0
   */
  readonly minSyncMs?: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: SyncMetrics;
}

/**
 * Syncs the data plane with Services and EndpointSlices. The first change after a quiet time is programmed at once. Those
 * that arrive during a sync, or in the pause after it, wait for the next. Until then the rules may lead to a pod that is gone.
 */
export class ServiceProxy {
  readonly #options: ServiceProxyOptions;
  readonly #dirty = new Map<string, { readonly sinceMs: number }>();
  readonly #rules = new Map<string, readonly ServiceRule[]>();
  #wake: () => void = () => undefined;
  #needsResync = true;
  #isCheckDue = false;
  #problem: string | undefined;
  /** Counts requests, so that a resync in progress does not satisfy one that arrives during it. */
  #resyncRequests = 0;
  #syncedAtMs: number | undefined;
  #unserved: ReadonlyMap<string, string> = new Map();
  readonly #startedMs: number;
  /** The versions of slices whose latency has been recorded. */
  readonly #measured = new WeakSet<object>();

  constructor(options: ServiceProxyOptions) {
    this.#options = options;
    this.#startedMs = options.clock.now();
  }

  /** When the rules were last current: now if no change is pending, and undefined before the first sync. */
  get lastUpdatedMs(): number | undefined {
    return this.#dirty.size === 0 && !this.#needsResync ? this.#options.clock.now() : this.#syncedAtMs;
  }

  /** The age of the oldest pending change; 0 when there is none. */
  get oldestWaitMs(): number {
    const first = this.#dirty.values().next().value;
    return first === undefined ? 0 : this.#options.clock.monotonicMs() - first.sinceMs;
  }

  /** The error, while the rules cannot be programmed. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /** Requests a full resync, for example because the ServiceCIDRs changed. */
  requestResync(): void {
    this.#resyncRequests++;
    this.#needsResync = true;
    this.#wake();
  }

  run(scope: Scope): void {
    const { services, slices, nodes, checkPeriodMs, clock } = this.#options;
    services.onChange((change) => this.#touch(change.key));
    nodes.onChange(({ object, previous }) => {
      if (zoneOf(object) !== zoneOf(previous)) {
        for (const key of this.#rules.keys()) {
          this.#touch(key);
        }
      }
    });
    slices.onChange((change) => {
      for (const slice of [change.previous, change.object]) {
        const key = slice === undefined ? undefined : serviceKeyOf(slice);
        if (key !== undefined) {
          this.#touch(key);
        }
      }
    });
    scope.run('sync', (signal) => this.#loop(signal));
    scope.run('check', async (signal) => {
      while (await pause(routineClock(clock), checkPeriodMs, signal)) {
        this.#isCheckDue = true;
        this.#wake();
      }
    });
  }

  #touch(key: string): void {
    if (!this.#dirty.has(key)) {
      this.#dirty.set(key, { sinceMs: this.#options.clock.monotonicMs() });
    }
    this.#wake();
  }

  async #loop(signal: AbortSignal): Promise<void> {
    const { services, slices, nodes, minSyncMs = 0, clock, logger, metrics } = this.#options;
    signal.addEventListener('abort', () => this.#wake(), { once: true });
    // Rules made from a partial list would cut off working Services.
    await Promise.all([services.synced(signal), slices.synced(signal), nodes.synced(signal)]);
    let retryMs: number = SYNC_RETRY.ms;
    while (!signal.aborted) {
      try {
        if (this.#isCheckDue) {
          await this.#check();
        }
        const isDue = this.#dirty.size > 0 || this.#needsResync;
        if (isDue) {
          await this.#sync();
        }
        retryMs = SYNC_RETRY.ms;
        this.#problem = undefined;
        if (isDue && minSyncMs > 0) {
          await pause(clock, minSyncMs, signal);
          if (this.#dirty.size > 0) {
            logWait(logger, { ...NEXT_SYNC, ms: minSyncMs });
          }
        }
      } catch (error) {
        // A failed incremental change is not reported: the rules may have been flushed, and the next resync restores
        // them.
        if (this.#needsResync) {
          this.#problem = messageOf(error);
        }
        this.#needsResync = true;
        metrics.failed();
        const message = failureMessages[this.#options.dataplane.mode] ?? 'cannot program service rules';
        logger[this.#problem === undefined ? 'warn' : 'error']({ err: error, retryMs }, message);
        logWaitFromNow(logger, { ...SYNC_RETRY, ms: retryMs });
        await pause(clock, retryMs, signal);
        retryMs = Math.min(retryMs * 2, RETRY_MS_MAX);
        continue;
      }
      await this.#changed(signal);
    }
  }

  async #changed(signal: AbortSignal): Promise<void> {
    if (this.#dirty.size > 0 || this.#needsResync || this.#isCheckDue || signal.aborted) {
      return;
    }
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
    });
    this.#wake = () => undefined;
  }

  async #sync(): Promise<void> {
    const { dataplane, clock, metrics, logger } = this.#options;
    const startMs = clock.monotonicMs();
    const keys = [...this.#dirty.keys()];
    const touched = new Map(this.#dirty);
    const resyncRequests = this.#resyncRequests;
    const full = this.#needsResync;
    this.#dirty.clear();
    try {
      const changes = this.#plan(keys);
      const planned = this.#byService(changes);
      if (full) {
        await dataplane.resync([...this.#rules.values()].flat());
      } else if (changes.length > 0) {
        await dataplane.apply(changes);
      }
      this.#needsResync = this.#resyncRequests !== resyncRequests;
      this.#updateHealthChecks(keys);
      this.#syncedAtMs = clock.now();
      const durationMs = clock.monotonicMs() - startMs;
      metrics.synced(this.#syncedAtMs);
      if (full) {
        logger.info({ rules: [...this.#rules.values()].flat().length, durationMs }, 'all service rules are programmed');
      }
      this.#report(planned);
    } catch (error) {
      for (const [key, since] of touched) {
        if (!this.#dirty.has(key)) {
          this.#dirty.set(key, since);
        }
      }
      throw error;
    } finally {
      metrics.attempted(full ? 'full' : 'partial', clock.monotonicMs() - startMs);
    }
  }

  #plan(keys: readonly string[]): readonly RuleChange[] {
    const { services, slices, nodes, nodeName } = this.#options;
    const node = { nodeName, zone: zoneOf(nodes.get(nodeName)) };
    return keys.flatMap((key) => {
      const wanted = planService(services.get(key), slices.byIndex(BY_SERVICE, key), node);
      const changes = ruleChanges(this.#rules.get(key) ?? [], wanted);
      if (wanted.length === 0) {
        this.#rules.delete(key);
      } else {
        this.#rules.set(key, wanted);
      }
      return changes;
    });
  }

  #updateHealthChecks(keys: readonly string[]): void {
    const { services, slices, nodeName, healthChecks } = this.#options;
    for (const key of keys) {
      healthChecks.update(key, planHealthCheck(services.get(key), slices.byIndex(BY_SERVICE, key), nodeName));
    }
  }

  #byService(all: readonly RuleChange[]): readonly ServiceChanges[] {
    const { services, slices } = this.#options;
    return [...Map.groupBy(all, (change) => serviceOfRule(ruleOf(change).key))].map(([key, changes]) => {
      return { key, changes, service: services.get(key), slices: slices.byIndex(BY_SERVICE, key) };
    });
  }

  #report(planned: readonly ServiceChanges[]): void {
    const { clock, logger, metrics } = this.#options;
    for (const { key, changes, service, slices } of planned) {
      const inputs = [service, ...slices].filter((object) => object !== undefined);
      logPlan(logger, {
        controller: 'proxy',
        key,
        inputs: inputs.map((object) => ({
          key: `${object === service ? 'services' : 'endpointslices'}/${objectKey(object)}`,
          resourceVersion: object.metadata.resourceVersion,
        })),
        why: changes.map((change) => change.why).join('; '),
        actions: changes.map((change) => ({ verb: change.kind, key: ruleOf(change).key })),
      });
      for (const slice of slices) {
        const triggerMs = Date.parse(slice.metadata.annotations?.[TRIGGER_TIME_ANNOTATION] ?? '');
        // As upstream, each change counts once, and none from before the start.
        if (triggerMs >= this.#startedMs && !this.#measured.has(slice)) {
          metrics.programmed(slice.addressType, clock.now() - triggerMs);
        }
        this.#measured.add(slice);
      }
    }
    this.#reportUnserved();
  }

  /** Logs each problem once, and again when it changes. */
  #reportUnserved(): void {
    const { dataplane, logger } = this.#options;
    const unserved = new Map(dataplane.unserved().map(({ key, why }) => [key, why]));
    for (const [key, why] of unserved) {
      if (this.#unserved.get(key) !== why) {
        logger.warn({ key, why }, 'cannot serve');
      }
    }
    for (const key of this.#unserved.keys()) {
      if (!unserved.has(key)) {
        logger.info({ key }, 'served again');
      }
    }
    this.#unserved = unserved;
  }

  /**
   * Deletes drained endpoints, and requests a resync if the rules were flushed. Runs between transactions, because one
   * in progress would look like a flush.
   */
  async #check(): Promise<void> {
    const { dataplane, logger } = this.#options;
    this.#isCheckDue = false;
    if (this.#needsResync) {
      return;
    }
    try {
      if (dataplane.deleteDrainedEndpoints !== undefined) {
        await dataplane.deleteDrainedEndpoints();
      }
      if (await dataplane.isIntact()) {
        return;
      }
      logger.warn({ mode: dataplane.mode }, 'service rules were flushed, restoring them');
    } catch (error) {
      logger.warn({ err: error }, 'cannot check the service rules, restoring them');
    }
    this.requestResync();
  }
}

function zoneOf(node: Node | undefined): string | undefined {
  return node?.metadata?.labels?.[ZONE_LABEL];
}

/** Extracts `namespace/name` from a rule's key, `namespace/name:port/protocol`. */
function serviceOfRule(key: string): string {
  return key.slice(0, key.indexOf(':'));
}
