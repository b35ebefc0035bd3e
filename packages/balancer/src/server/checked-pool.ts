import { declareWait, type FlagValues, type Host, type Logger, logWait, type Scope } from '@wherry/daemon';
import type { HostPort } from '@wherry/formats';
import type { Config, flags } from '../config/config.ts';
import { type BalancerMetrics, createBalancerMetrics } from '../pool/balancer-metrics.ts';
import { type Backend, Pool } from '../pool/pool.ts';
import { check } from '../probe/check.ts';
import type { Checker } from '../probe/https-checker.ts';
import { Prober } from '../probe/prober.ts';

const FOUND_READY = declareWait({
  id: 'balancer-finds-ready',
  kind: 'retry',
  awaits: 'api',
  reason: "until the balancer's checks found an API server ready",
  setting: '--healthy-threshold',
  upstream: {
    source: 'none: the balancer in front of the API servers is not part of Kubernetes',
    length: 'as the balancer is set (--healthy-threshold)',
  },
  standing: { kind: 'unchecked', why: "The time depends on the health checks of a cluster's own load balancer." },
});

const FOUND_FAILING = declareWait({
  id: 'balancer-finds-failing',
  kind: 'silence',
  awaits: 'api',
  reason: "until the balancer's checks found an API server failing",
  setting: '--health-check-timeout × --unhealthy-threshold',
  upstream: {
    source: 'none: the balancer in front of the API servers is not part of Kubernetes',
    length: 'as the balancer is set (--health-check-timeout, --unhealthy-threshold)',
  },
  standing: { kind: 'unchecked', why: "The time depends on the health checks of a cluster's own load balancer." },
});

export interface CheckedPool {
  readonly pool: Pool;
  readonly metrics: BalancerMetrics;
  /** Checks a backend at once, because a connection to it has failed. */
  readonly suspect: (backend: Backend) => void;
  /** Changes to other backends, and checks those. */
  readonly replace: (addresses: readonly HostPort[]) => void;
}

/** Creates the pool of backends and starts their health checks. */
export function startCheckedPool(
  config: Config,
  values: FlagValues<typeof flags>,
  host: Pick<Host, 'clock' | 'random' | 'logger' | 'metrics' | 'scope'>,
  checkerOf: (address: HostPort, onLost: () => void) => Checker,
): CheckedPool {
  const { clock, random, logger } = host;
  const metrics = createBalancerMetrics(host.metrics);
  const pool = new Pool({
    backends: config.backends,
    thresholds: config.thresholds,
    unreadyFallback: values['unready-fallback'],
    endStreamsWhenDown: values['end-streams-when-down'],
    random,
    logger,
    metrics,
  });
  const probers = new Map<Backend, Prober>();
  const suspect = (backend: Backend) => probers.get(backend)?.suspect();
  const startChecks = (): Scope => {
    const scope = host.scope.child('checks');
    probers.clear();
    for (const backend of pool.backends) {
      const checker = checkerOf(backend.address, () => suspect(backend));
      scope.onClose(() => checker.close());
      const { intervalMs, timeoutMs } = config.check;
      const options = {
        checker,
        clock,
        readyPath: values['health-check-path'],
        livePath: values['liveness-check-path'],
        timeoutMs,
        livenessAfterMs: Math.min(intervalMs, Math.floor(timeoutMs / 2)),
      };
      /** When a check last confirmed the backend's state. */
      let agreedMs = clock.monotonicMs();
      const prober = new Prober({
        name: backend.address.text,
        clock,
        intervalMs,
        isHealthy: () => backend.health.state === 'ready' && backend.health.run === undefined,
        check: (signal) => check(options, signal),
        onResult(result) {
          const before = backend.health;
          pool.observe(backend, result);
          // A refused connection counts at once.
          if (backend.health.state !== before.state && result.kind !== 'refused') {
            logChange(logger, backend, clock.monotonicMs() - agreedMs);
          }
          if (backend.health.run === undefined) {
            agreedMs = clock.monotonicMs();
          }
        },
      });
      probers.set(backend, prober);
      prober.run(scope);
    }
    return scope;
  };
  let checks = startChecks();
  const replace = (addresses: readonly HostPort[]): void => {
    const earlier = checks;
    host.scope.run('ending checks', () => earlier.close());
    pool.replace(addresses);
    checks = startChecks();
  };
  return { pool, metrics, suspect, replace };
}

function logChange(logger: Logger, { health }: Backend, ms: number): void {
  logWait(logger, { ...(health.state === 'ready' ? FOUND_READY : FOUND_FAILING), ms });
}
