// The metrics-server, apart from its files and sockets.

import { type Node, type ObjectMeta, type Pod, resources, type Stored, type StoredMeta } from '@wherry/api';
import {
  type ApiClient,
  type Authorities,
  authoritiesIn,
  DelegatedAccess,
  EndpointPublisher,
  InformerFactory,
  ownSlice,
} from '@wherry/client';
import { Health, type Host, pause, routineClock } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import type { Serving } from './api/routes.ts';
import type { Flags } from './flags.ts';
import { Scraper, type ScraperOptions } from './scrape/scraper.ts';
import { Readings } from './usage/readings.ts';

const RETRY_MS = 500;
/** How often the CAs are read again. */
const AUTHORITIES_MS = 60_000;

export interface MetricsPlatform {
  readonly client: ApiClient;
  /** The text of a kubelet's /metrics/resource. */
  readonly read: ScraperOptions['read'];
  listen(serving: Serving): Promise<{ readonly port: number; trust(authorities: Authorities): void }>;
}

export async function runMetricsServer(
  flags: Flags,
  host: Host,
  { client, read, listen }: MetricsPlatform,
): Promise<void> {
  const { clock, logger, metrics, scope } = host;
  const informers = new InformerFactory({ ...host, client });
  const nodes = informers.informer(resources.nodes, { project: nodeProjection, interned: true });
  const pods = informers.informer(resources.pods, {
    fieldSelector: 'status.phase=Running',
    project: podProjection,
    interned: true,
    indexers: { namespace: ({ metadata }) => [metadata.namespace ?? ''] },
  });
  const resolutionMs = flags['metric-resolution'];
  const readings = new Readings(resolutionMs);
  const scraper = new Scraper({ nodes, read, readings, resolutionMs, clock: routineClock(clock), logger, metrics });
  scope.run('scrape', (signal) => scraper.run(signal));
  const health = new Health();
  health.addReady('metric-storage-ready', () => (scraper.isReady ? undefined : 'no node has been scraped yet'));
  health.addReady('metadata-informer-sync', () => (pods.hasSynced ? undefined : 'pods are not known yet'));
  const access = new DelegatedAccess(client, clock);
  const server = await listen({ access, sources: { nodes, pods, readings }, health, metrics, logger });
  logger.info({ address: flags['bind-address'], port: server.port }, 'serving metrics.k8s.io');
  scope.run('authorities', async (signal) => {
    let isPublished = false;
    for await (const authorities of followAuthorities(client, host, signal)) {
      server.trust(authorities);
      // The endpoint is published only once the front proxy's CA is trusted.
      if (!isPublished && flags['publish-endpoint']) {
        publish(flags, server.port, client, informers, host);
      }
      isPublished = true;
    }
  });
}

function publish(flags: Flags, port: number, client: ApiClient, informers: InformerFactory, host: Host): void {
  const { clock, logger, scope } = host;
  const address = flags['publish-address'] ?? flags['bind-address'];
  // An endpoint may not be a loopback address. Such a server is reached through an ExternalName Service.
  if (address.startsWith('127.')) {
    return;
  }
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
      if (text !== known) {
        yield authoritiesIn(data);
      }
      known = text;
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      logger.warn({ err: error }, 'cannot read ConfigMap extension-apiserver-authentication');
    }
  } while (await pause(routineClock(clock), known === '' ? RETRY_MS : AUTHORITIES_MS, signal));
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
