import type { FlagValues, Host } from '@wherry/daemon';
import type { Config, flags } from '../config/config.ts';
import { HttpsChecker, type HttpsCheckerOptions } from '../probe/https-checker.ts';
import { tcpChecker } from '../probe/tcp-checker.ts';
import { Balancer } from './balancer.ts';
import { type CheckedPool, startCheckedPool } from './checked-pool.ts';

/** Creates the pool and the balancer and starts the health checks. The caller calls `balancer.listen()`. */
export function assemble(
  config: Config,
  values: FlagValues<typeof flags>,
  authority: string,
  host: Pick<Host, 'clock' | 'random' | 'logger' | 'metrics' | 'scope'>,
  client?: HttpsCheckerOptions['client'],
): Pick<CheckedPool, 'pool' | 'replace'> & { readonly balancer: Balancer } {
  const { clock, logger } = host;
  const { 'health-check-tcp-port': tcpPort, 'backend-server-name': serverName } = values;
  const { pool, metrics, suspect, replace } = startCheckedPool(config, values, host, (address, onLost) =>
    tcpPort === 0
      ? new HttpsChecker({ address, authority, client, serverName, onLost })
      : tcpChecker(address.host, tcpPort),
  );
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
  return { pool, replace, balancer };
}
