import { readFile } from 'node:fs/promises';
import { connectDaemon } from '@wherry/client';
import { type Host, runDaemon, selfSignedPair } from '@wherry/daemon';
import { MetricsServer } from './api/server.ts';
import { type Flags, flags } from './flags.ts';
import { runMetricsServer } from './run.ts';
import { Kubelets } from './scrape/kubelets.ts';

runDaemon({ name: 'metrics-server', flags, cachesPods: true, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, scope } = host;
  const tls = await servingPair(flags, host);
  const source = { environment: process.env, userAgent: 'metrics-server' };
  const { client, connection: latestConnection } = connectDaemon(flags.kubeconfig, source, host);
  const connection = latestConnection();
  const authority = flags['kubelet-certificate-authority'];
  const kubelets = new Kubelets({
    credentials: {
      cert: connection.cert,
      key: connection.key,
      get token() {
        return latestConnection().token;
      },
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
      const server = new MetricsServer({
        ...serving,
        host: flags['bind-address'],
        port: flags['secure-port'],
        tls,
        authorities: { clients: connection.ca ?? '', frontProxy: undefined },
      });
      await server.listen();
      scope.onClose(() => server.close());
      return server;
    },
  });
}

async function servingPair(flags: Flags, { clock, random }: Host): Promise<{ cert: string; key: string }> {
  const { 'tls-cert-file': certFile, 'tls-private-key-file': keyFile } = flags;
  if (certFile === undefined && keyFile === undefined)
    return selfSignedPair(['localhost', '127.0.0.1'], clock.now(), random);
  if (certFile === undefined || keyFile === undefined)
    throw new Error('--tls-cert-file and --tls-private-key-file must be given together');
  return { cert: await readFile(certFile, 'utf8'), key: await readFile(keyFile, 'utf8') };
}
