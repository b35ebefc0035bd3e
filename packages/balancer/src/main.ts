// A TCP load balancer in front of several API servers.
//
// The problem. A kubeconfig names one address, and any API server may die or hang.
//
// The idea. The balancer checks each server's /readyz, and gives new connections to those that are ready. It resets the
// connections of one that is down, so that their clients connect again.
//
// The invariant. Bytes pass unchanged. The balancer has no key, so a client's certificate reaches the API server, and a
// response that was cut off never looks complete.
//
// Upstream has no such program. kubeadm's guide uses HAProxy, whose timers these are.

import { followCredentials } from '@wherry/client';
import { type FlagValues, Health, type Host, readText, runDaemon, startOpsServer } from '@wherry/daemon';
import { explaining, type HostPort, parseBundle } from '@wherry/formats';
import { flags, readConfig } from './config/config.ts';
import { assemble } from './server/assemble.ts';

runDaemon({ name: 'balancer', flags, start });

async function start(values: FlagValues<typeof flags>, host: Host): Promise<void> {
  const { metrics, scope } = host;
  const config = readConfig(values);
  const { 'health-check-cert-file': cert, 'health-check-key-file': key } = values;
  const client =
    cert && key ? followCredentials({ 'client-certificate': cert, 'client-key': key }, '', host) : undefined;
  const { pool, replace, balancer } = assemble(config, values, readAuthority(values['backend-ca-file']), host, client);
  const health = new Health();
  if (values.kubeconfig === undefined) {
    health.addReady('backends', () => pool.problem);
  } else {
    // Ready also without a backend, which the user installs later.
    const { followService } = await import('./discovery/follow-service.ts');
    const onChange = (service: HostPort | undefined) => replace(service ? [service] : config.backends);
    health.addReady('informer-sync', followService(host, values.kubeconfig, values['health-check-tcp-port'], onChange));
  }
  health.addReady('shutdown', () => (scope.signal.aborted ? 'process is shutting down' : undefined));
  const ops = await startOpsServer({ host: config.health.host, port: config.health.port, health, metrics });
  scope.onClose(() => ops.close());
  await balancer.listen();
  scope.onClose(() => balancer.close(config.graceMs));
}

/** Validates the CA file at the start. Otherwise a wrong file would only show as backends that never become ready. */
function readAuthority(path: string | undefined): string {
  if (path === undefined) {
    return '';
  }
  return explaining(`Cannot read the authority in --backend-ca-file ${path}`, () => {
    const text = readText(path);
    parseBundle(text);
    return text;
  });
}
