import { readFile } from 'node:fs/promises';
import { type Node, type ObjectMeta, type Pod, resources, type Stored, type StoredMeta } from '@wherry/api';
import {
  type ApiClient,
  type Authorities,
  createClient,
  DelegatedAccess,
  EndpointPublisher,
  InformerFactory,
  ownSlice,
  readConnection,
} from '@wherry/client';
import { Health, type Host, pause, runDaemon } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import { authoritiesIn } from './access/delegated-auth.ts';
import { MetricsServer } from './api/server.ts';
import { type Flags, flags } from './flags.ts';
import { Kubelets } from './scrape/kubelets.ts';
import { Scraper } from './scrape/scraper.ts';
import { Readings } from './usage/readings.ts';

runDaemon({ name: 'metrics-server', flags, cachesPods: true, start });

const retryMs = 500;
/** How often the CAs are read again. */
const authoritiesMs = 60_000;

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const connection = readConnection(flags.kubeconfig);
  const client = createClient({ ...connection, faults: host.faults, userAgent: 'metrics-server' });
  scope.onClose(() => client.close());
  const informers = new InformerFactory({ client, clock, random, logger, scope });
  const nodes = informers.informer(resources.nodes, { project: nodeProjection, interned: true });
  const pods = informers.informer(resources.pods, {
    fieldSelector: 'status.phase=Running',
    project: podProjection,
    interned: true,
    indexers: { namespace: ({ metadata }) => [metadata.namespace ?? ''] },
  });
  const resolutionMs = flags['metric-resolution'];
  const readings = new Readings(resolutionMs);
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
  const read = (node: Node, signal: AbortSignal) => kubelets.resourceMetrics(node, signal);
  const scraper = new Scraper({ nodes, read, readings, resolutionMs, clock, logger, metrics });
  scope.run('scrape', (signal) => scraper.run(signal));
  const health = new Health();
  health.addReady('metric-storage-ready', () => (scraper.isReady ? undefined : 'no node has been scraped yet'));
  health.addReady('metadata-informer-sync', () => (pods.hasSynced ? undefined : 'pods are not known yet'));
  const cert = await readFile(flags['tls-cert-file'], 'utf8');
  const key = await readFile(flags['tls-private-key-file'], 'utf8');
  const server = new MetricsServer({
    host: flags['bind-address'],
    port: flags['secure-port'],
    tls: { cert, key },
    authorities: { clients: connection.ca ?? '', frontProxy: undefined },
    access: new DelegatedAccess(client, clock),
    sources: { nodes, pods, readings },
    health,
    metrics,
    logger,
  });
  await server.listen();
  scope.onClose(() => server.close());
  logger.info({ address: flags['bind-address'], port: server.port }, 'serving metrics.k8s.io');
  scope.run('authorities', async (signal) => {
    let isPublished = false;
    for await (const authorities of followAuthorities(client, host, signal)) {
      server.trust(authorities);
      // The endpoint is published only once the front proxy's CA is trusted.
      if (!isPublished) publish(flags, server.port, client, informers, host);
      isPublished = true;
    }
  });
}

function publish(flags: Flags, port: number, client: ApiClient, informers: InformerFactory, host: Host): void {
  const { clock, logger, scope } = host;
  const address = flags['publish-address'] ?? flags['bind-address'];
  // An endpoint may not be a loopback address. Such a server is reached through an ExternalName Service.
  if (address.startsWith('127.')) return;
  const name = flags['publish-name'];
  const namespace = 'kube-system';
  const wanted = ownSlice({
    name,
    service: { namespace, name: 'metrics-server' },
    manager: 'wherry-metrics-server',
    address,
    ports: [{ name: 'https', port, protocol: 'TCP' }],
  });
  const slices = informers.informer(resources.endpointslices, { namespace, fieldSelector: `metadata.name=${name}` });
  new EndpointPublisher({ name: 'metrics-server-endpoint', client, slices, wanted, clock, logger }).run(scope);
}

/** Yields the trusted CAs, at first and after each change. */
async function* followAuthorities(
  client: ApiClient,
  { clock, logger }: Host,
  signal: AbortSignal,
): AsyncGenerator<Authorities> {
  let known = '';
  do {
    try {
      const name = 'extension-apiserver-authentication';
      const { data = {} } = await client.get(resources.configmaps, name, { namespace: 'kube-system', signal });
      const text = JSON.stringify(data);
      if (text !== known) yield authoritiesIn(data);
      known = text;
    } catch (error) {
      if (signal.aborted) return;
      logger.warn({ err: error }, 'cannot read ConfigMap extension-apiserver-authentication');
    }
  } while (await pause(clock, known === '' ? retryMs : authoritiesMs, signal));
}

/** Keeps a node's labels, addresses and kubelet port. */
function nodeProjection({ metadata, status }: Stored<Node>): Node {
  const { addresses, daemonEndpoints } = status ?? {};
  return { metadata: minimalMetadata(metadata), status: withoutUndefined({ addresses, daemonEndpoints }) };
}

function podProjection({ metadata, spec }: Stored<Pod>): Pod {
  return { metadata: minimalMetadata(metadata), spec: { containers: [], nodeName: spec?.nodeName ?? '' } };
}

function minimalMetadata({ name, uid, resourceVersion, namespace, labels }: StoredMeta): ObjectMeta {
  return withoutUndefined({ name, uid, resourceVersion, namespace, labels });
}
