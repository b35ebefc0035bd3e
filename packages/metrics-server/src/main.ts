// Serves the CPU and memory usage of nodes and pods, for `kubectl top` and the autoscalers.
//
// The problem. Usage changes too often to be stored, and only each kubelet knows its own.
//
// The idea. The server scrapes all kubelets, and keeps the last two readings of each in memory. The API server passes
// the group `metrics.k8s.io` on to it.
//
// The invariant. A pod has no metrics until all its containers have, because a partial sum would mislead an autoscaler.
//
// Upstream: sigs.k8s.io/metrics-server.

import { connectDaemon } from '@wherry/client';
import { type Host, openBundle, openKeyPair, type PemPair, runDaemon, selfSignedPair } from '@wherry/daemon';
import { MetricsServer } from './api/server.ts';
import { type Flags, flags } from './flags.ts';
import { runMetricsServer } from './run.ts';
import { Kubelets } from './scrape/kubelets.ts';

runDaemon({ name: 'metrics-server', flags, cachesPods: true, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, scope } = host;
  const tls = servingPair(flags, host);
  const source = { environment: process.env, userAgent: 'metrics-server' };
  const daemon = connectDaemon(flags.kubeconfig, source, host);
  const { client } = daemon;
  const connection = daemon.connection();
  const path = flags['kubelet-certificate-authority'];
  const authority = path === undefined ? connection.ca : openBundle('kubelet-ca-bundle', path).initial;
  const kubelets = new Kubelets({
    credentials: { ...connection, authority: flags['kubelet-insecure-tls'] ? undefined : authority },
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

function servingPair(flags: Flags, { clock, random }: Host): PemPair {
  const { 'tls-cert-file': certFile, 'tls-private-key-file': keyFile } = flags;
  if (certFile === undefined && keyFile === undefined) {
    return selfSignedPair(['localhost', '127.0.0.1'], clock.now(), random);
  }
  if (certFile === undefined || keyFile === undefined) {
    throw new Error('--tls-cert-file and --tls-private-key-file must be given together');
  }
  return openKeyPair('serving-cert', certFile, keyFile).initial;
}
