import type { FlagValues, Host } from '@wherry/daemon';
import type { Config, flags } from '../config/config.ts';
import { createBalancerMetrics } from '../pool/balancer-metrics.ts';
import { type Backend, Pool } from '../pool/pool.ts';
import { check } from '../probe/check.ts';
import { HttpsChecker, type HttpsCheckerOptions } from '../probe/https-checker.ts';
import { Prober } from '../probe/prober.ts';
import { tcpChecker } from '../probe/tcp-checker.ts';
import { Balancer } from './balancer.ts';

/** Creates the pool and the balancer and starts the health checks. The caller calls `balancer.listen()`. */
export function assemble(
  config: Config,
  values: FlagValues<typeof flags>,
  authority: string,
  host: Pick<Host, 'clock' | 'random' | 'logger' | 'metrics' | 'scope'>,
  client?: HttpsCheckerOptions['client'],
): { readonly pool: Pool; readonly balancer: Balancer } {
  const { clock, random, logger, scope } = host;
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
  for (const backend of pool.backends) {
    const tcpPort = values['health-check-tcp-port'];
    const checker =
      tcpPort !== 0
        ? tcpChecker(backend.address.host, tcpPort)
        : new HttpsChecker({
            address: backend.address,
            authority,
            client,
            serverName: values['backend-server-name'],
            onLost: () => suspect(backend),
          });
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
    const prober = new Prober({
      name: backend.address.text,
      clock,
      intervalMs,
      isHealthy: () => backend.health.state === 'ready' && backend.health.run === undefined,
      check: (signal) => check(options, signal),
      onResult: (result) => pool.observe(backend, result),
    });
    probers.set(backend, prober);
    prober.run(scope);
  }
  const balancer = new Balancer({
    listen: config.listen,
    pool,
    clock,
    logger,
    metrics,
    connectionsMax: values['max-connections'],
    connectTimeoutMs: values['connect-timeout'],
    keepAliveMs: values['tcp-keepalive'],
    onSuspicion: suspect,
  });
  return { pool, balancer };
}
