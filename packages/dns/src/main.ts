import { readFileSync } from 'node:fs';
import { objectKey, resources } from '@wherry/api';
import { createClient, EndpointPublisher, InformerFactory, readConnection } from '@wherry/client';
import {
  type FlagSpec,
  type FlagValues,
  Health,
  type Host,
  type Logger,
  parseBindAddress,
  pause,
  runDaemon,
  startOpsServer,
} from '@wherry/daemon';
import { InformerView, serviceCache, sliceCache } from './cluster/informer-view.ts';
import { ownSlices, publishedAddresses } from './cluster/own-endpoints.ts';
import { type DnsConfig, readDnsConfig, serversFor } from './forward/dns-config.ts';
import { createForwardMetrics } from './forward/forward-metrics.ts';
import { Forwarder } from './forward/forwarder.ts';
import { type Upstream, upstreamsOf } from './forward/upstreams.ts';
import { PeerWatch } from './peers/peer-watch.ts';
import { startDnsServer } from './server/dns-server.ts';
import { Handler, type Protocol } from './server/handler.ts';
import { createServerMetrics } from './server/server-metrics.ts';
import type { Address } from './zone/names.ts';

/** As in kubeadm's Corefile. The default of CoreDNS's kubernetes plugin is 5. */
const TTL_SECONDS = 30;
/** How often resolv.conf is read again, since a laptop changes networks. */
const RESOLV_CONF_MS = 5_000;

const flags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'list', default: ['0.0.0.0'], help: 'addresses to listen on' },
  port: { kind: 'integer', default: 53, min: 0, max: 65_535, help: 'UDP and TCP port to listen on' },
  'publish-address': {
    kind: 'list',
    optional: true,
    help: 'addresses to publish as endpoints of Service kube-system/kube-dns, one for each IP family; by default the bind addresses',
  },
  'publish-name': {
    kind: 'string',
    default: 'kube-dns-wherry',
    help: 'name of the EndpointSlice of this server; each server needs its own',
  },
  'cluster-domain': { kind: 'string', default: 'cluster.local', help: 'domain of the cluster' },
  'resolv-conf': {
    kind: 'string',
    default: '/etc/resolv.conf',
    help: 'resolv.conf with the resolvers for names outside the cluster',
  },
  'healthz-bind-address': {
    kind: 'string',
    default: '127.0.0.1:10054',
    help: 'address of /healthz, /livez, /readyz, /health, /ready and /metrics',
  },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

runDaemon({ name: 'dns', flags, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const published = publishedAddresses(flags['publish-address'] ?? flags['bind-address']);
  const connection = readConnection(flags.kubeconfig);
  const client = createClient({ ...connection, faults: host.faults, userAgent: 'wherry-dns' });
  scope.onClose(() => client.close());
  const informers = new InformerFactory({ client, clock, random, logger, scope });
  const services = informers.informer(resources.services, serviceCache);
  const slices = informers.informer(resources.endpointslices, sliceCache);
  const view = new InformerView(services, slices, clock);
  await serveHealth(flags, host, view);
  const label = `dns://:${flags.port}`;
  const resolvers = followUpstreams(flags, host, published);
  const config = followConfig(informers, logger);
  const forwarder = new Forwarder({
    upstreams: (name) => serversFor(name, config(), resolvers()),
    clock,
    random,
    logger,
    metrics: createForwardMetrics(metrics, label),
  });
  const handler = new Handler({
    view,
    isComplete: () => view.isComplete,
    zone: {
      clusterDomain: flags['cluster-domain'].toLowerCase().replace(/\.$/, ''),
      ttlSeconds: TTL_SECONDS,
      nameServers: published,
    },
    forwarder,
    clock,
    random,
    logger,
    metrics: createServerMetrics(metrics, label),
  });
  let { port } = flags;
  for (const address of flags['bind-address']) {
    const handle = (request: Buffer, protocol: Protocol) => handler.handle(request, protocol);
    const server = await startDnsServer({ host: address, port, handle, clock, logger });
    scope.onClose(() => server.close());
    // With --port=0, the other addresses use the port that the kernel chose for the first.
    port = server.port;
  }
  logger.info({ addresses: flags['bind-address'], port }, 'serving DNS');
  const usable = published.filter(({ text }) => !/^127\.|^::1$/.test(text));
  if (usable.length < published.length) {
    logger.warn({ addresses: published }, 'not published: the API refuses loopback addresses as endpoints');
  }
  const own = ownSlices(flags['publish-name'], usable, port);
  if (own.length === 0) return;
  for (const wanted of own) {
    new EndpointPublisher({ name: 'dns-endpoint', client, slices, wanted, clock, logger }).run(scope);
  }
  new PeerWatch({ client, slices, ownKeys: own.map(objectKey), clock, random, logger }).run(scope);
}

/** Watches the ConfigMap with stub domains and upstream servers. Without it, the host's resolvers are used. */
function followConfig(informers: InformerFactory, logger: Logger): () => DnsConfig {
  const maps = informers.informer(resources.configmaps, {
    namespace: 'kube-system',
    fieldSelector: 'metadata.name=kube-dns',
  });
  let config = readDnsConfig(undefined);
  maps.onChange(({ kind, object }) => {
    config = readDnsConfig(kind === 'deleted' ? undefined : object);
    const { problems, stubDomains } = config;
    logger.info({ stubDomains: [...stubDomains.keys()] }, 'configuration read from ConfigMap kube-system/kube-dns');
    if (problems.length > 0) logger.warn({ problems }, 'ConfigMap kube-system/kube-dns has invalid entries');
  });
  return () => config;
}

/** Reads resolv.conf now and periodically. @returns a function that gives the current resolvers */
function followUpstreams(
  flags: Flags,
  { clock, logger, scope }: Host,
  published: readonly Address[],
): () => readonly Upstream[] {
  const own = [...flags['bind-address'], ...published.map(({ text }) => text)].map((address) => ({
    address,
    port: flags.port,
  }));
  const path = flags['resolv-conf'];
  let text: string | undefined;
  let upstreams: readonly Upstream[] = [];
  const read = () => {
    const now = readResolvConf(path, logger, text);
    if (now === text) return;
    text = now;
    upstreams = upstreamsOf(now ?? '', own);
    logger.info({ path, upstreams: upstreams.map(({ address }) => address) }, 'upstream resolvers');
    if (upstreams.length === 0) logger.warn({ path }, 'no upstream resolver: names outside the cluster fail');
  };
  read();
  scope.run('resolv.conf', async (signal) => {
    while (await pause(clock, RESOLV_CONF_MS, signal)) read();
  });
  return () => upstreams;
}

/** Keeps the known content on an error, since the file is briefly missing while it is replaced. */
function readResolvConf(path: string, logger: Logger, known: string | undefined): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (known === undefined) logger.warn({ err: error, path }, 'cannot read the upstream resolvers');
    return known;
  }
}

/** Serves the usual health endpoints, and CoreDNS's `/health` and `/ready`. */
async function serveHealth(flags: Flags, { metrics, scope }: Host, view: InformerView): Promise<void> {
  const address = parseBindAddress('healthz-bind-address', flags['healthz-bind-address']);
  const health = new Health();
  health.addReady('kubernetes', () => (view.isComplete ? undefined : 'services and endpoints are not known yet'));
  const ops = await startOpsServer({
    ...address,
    health,
    metrics,
    extra: (request, response) => {
      const isReady = request.url === '/health' || (request.url === '/ready' && view.isComplete);
      const known = request.url === '/health' || request.url === '/ready';
      response.writeHead(isReady ? 200 : known ? 503 : 404, { 'content-type': 'text/plain; charset=utf-8' });
      response.end(isReady ? 'OK' : known ? 'kubernetes' : '404 page not found\n');
    },
  });
  scope.onClose(() => ops.close());
}
