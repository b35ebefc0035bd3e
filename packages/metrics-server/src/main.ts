import { readFile } from 'node:fs/promises';
import { createClient, readConnection } from '@wherry/client';
import { type Host, runDaemon } from '@wherry/daemon';
import { MetricsServer } from './api/server.ts';
import { type Flags, flags } from './flags.ts';
import { runMetricsServer } from './run.ts';
import { Kubelets } from './scrape/kubelets.ts';

runDaemon({ name: 'metrics-server', flags, cachesPods: true, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, scope } = host;
  const connection = readConnection(flags.kubeconfig, host.logger);
  const client = createClient({ ...connection, faults: host.faults, userAgent: 'metrics-server' });
  scope.onClose(() => client.close());
  const authority = flags['kubelet-certificate-authority'];
  const kubelets = new Kubelets({
    credentials: {
      cert: connection.cert,
      key: connection.key,
      token: connection.token,
      authority: flags['kubelet-insecure-tls']
        ? undefined
        : authority === undefined
          ? connection.ca
          : await readFile(authority, 'utf8'),
    },
    addressTypes: flags['kubelet-preferred-address-types'],
    timeoutMs: flags['kubelet-request-timeout'],
    clock,
  });
  await runMetricsServer(flags, host, {
    client,
    read: (node, signal) => kubelets.resourceMetrics(node, signal),
    async listen(serving) {
      const cert = await readFile(flags['tls-cert-file'], 'utf8');
      const key = await readFile(flags['tls-private-key-file'], 'utf8');
      const server = new MetricsServer({
        ...serving,
        host: flags['bind-address'],
        port: flags['secure-port'],
        tls: { cert, key },
        authorities: { clients: connection.ca ?? '', frontProxy: undefined },
      });
      await server.listen();
      scope.onClose(() => server.close());
      return server;
    },
  });
}
