// The DNS daemon, apart from its files and sockets.

import { objectKey, resources } from '@wherry/api';
import { EndpointPublisher, InformerFactory, type Platform } from '@wherry/client';
import { Health, type Host, type Logger, parseBindAddress, pause, routineClock } from '@wherry/daemon';
import { InformerView, serviceCache, sliceCache } from './cluster/informer-view.ts';
import { ownSlices, publishedAddresses } from './cluster/own-endpoints.ts';
import type { Flags } from './flags.ts';
import { type DnsConfig, readDnsConfig, serversFor } from './forward/dns-config.ts';
import type { Exchanges } from './forward/exchange.ts';
import { createForwardMetrics } from './forward/forward-metrics.ts';
import { Forwarder } from './forward/forwarder.ts';
import { type Upstream, upstreamsOf } from './forward/upstreams.ts';
import { failureChoices } from './mitigations.ts';
import { PeerWatch } from './peers/peer-watch.ts';
import type { DnsServer, DnsServerOptions } from './server/dns-server.ts';
import { Handler, type Protocol } from './server/handler.ts';
import { createServerMetrics } from './server/server-metrics.ts';
import type { Address } from './zone/names.ts';

/** This is the TTL in kubeadm's Corefile. The default of CoreDNS's kubernetes plugin is 5. */
const TTL_SECONDS = 30;
/** How often resolv.conf is read again, since a laptop changes networks. */
const RESOLV_CONF_MS = 5_000;
const SYNC_CHECK_MS = 100;

export interface DnsPlatform extends Platform {
  /** Carries the queries to upstream servers and peers. */
  readonly exchanges: Exchanges;
  listen(options: DnsServerOptions): Promise<DnsServer>;
}

export async function runDns(flags: Flags, host: Host, platform: DnsPlatform): Promise<void> {
  const { exchanges } = platform;
  const { clock, random, logger, metrics, scope } = host;
  const choices = failureChoices(host);
  const published = publishedAddresses(flags['publish-address'] ?? flags['bind-address']);
  const client = platform.connect(flags.kubeconfig, { userAgent: 'wherry-dns' });
  const informers = new InformerFactory({ ...host, client });
  const services = informers.informer(resources.services, serviceCache);
  const slices = informers.informer(resources.endpointslices, sliceCache);
  const view = new InformerView(services, slices, clock);
  await serveHealth(flags, host, platform, view);
  const label = `dns://:${flags.port}`;
  const resolvers = followUpstreams(flags, host, platform, published);
  const config = followConfig(informers, logger);
  const forwarder = new Forwarder({
    upstreams: (name) => serversFor(name, config(), resolvers()),
    policy: choices.forward,
    exchanges,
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
  await waitForCaches(view, choices.startupMsMax, host);
  let { port } = flags;
  for (const address of flags['bind-address']) {
    const handle = (request: Buffer, protocol: Protocol) => handler.handle(request, protocol);
    const server = await platform.listen({ host: address, port, handle, clock, logger });
    scope.onClose(() => server.close());
    // With --port=0, the other addresses use the port that the kernel chose for the first.
    port = server.port;
  }
  logger.info({ addresses: flags['bind-address'], port }, 'serving DNS');
  const usable = published.filter(({ text }) => !/^127\.|^::1$/.test(text));
  if (usable.length < published.length) {
    logger.warn({ addresses: published }, 'not published: the API refuses loopback addresses as endpoints');
  }
  const own = ownSlices(flags['publish-name'], usable, port, flags['metrics-port']);
  if (own.length === 0) {
    return;
  }
  const { silentMsMax, lameDuckMs } = choices;
  const ownKeys = own.map(objectKey);
  const watch = new PeerWatch({ client, slices, ownKeys, exchange: exchanges.udp, silentMsMax, clock, random, logger });
  // Closing goes in reverse order: the endpoint is withdrawn, the proxies get time to notice, and the listeners close.
  scope.onClose(async () => {
    if (lameDuckMs > 0 && watch.peers.length > 0) {
      await clock.sleep(lameDuckMs);
    }
  });
  for (const wanted of own) {
    new EndpointPublisher({ name: 'dns-endpoint', client, slices, wanted, clock, logger }).run(scope);
  }
  watch.run(scope);
}

/** Waits for a limited time, like CoreDNS's kubernetes plugin, which then serves with what it has. */
async function waitForCaches(view: InformerView, waitMsMax: number, { clock, logger, scope }: Host): Promise<void> {
  for (let waitedMs = 0; waitedMs < waitMsMax; waitedMs += SYNC_CHECK_MS) {
    if (!(await pause(clock, SYNC_CHECK_MS, scope.signal))) {
      return;
    }
    if (view.isComplete) {
      return;
    }
  }
  if (waitMsMax > 0) {
    logger.warn({}, 'starting server with unsynced Kubernetes API');
  }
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
    if (problems.length > 0) {
      logger.warn({ problems }, 'ConfigMap kube-system/kube-dns has invalid entries');
    }
  });
  return () => config;
}

/**
 * Reads resolv.conf now and periodically.
 * @returns a function that gives the current resolvers
 */
function followUpstreams(
  flags: Flags,
  { clock, logger, scope }: Host,
  platform: Platform,
  published: readonly Address[],
): () => readonly Upstream[] {
  const ownAddresses = [...flags['bind-address'], ...published.map(({ text }) => text)];
  const own = ownAddresses.map((address) => ({ address, port: flags.port }));
  const path = flags['resolv-conf'];
  let text: string | undefined;
  let upstreams: readonly Upstream[] = [];
  const read = () => {
    const latest = readResolvConf(platform, path, logger, text);
    if (latest === text) {
      return;
    }
    text = latest;
    upstreams = upstreamsOf(latest ?? '', own);
    logger.info({ path, upstreams: upstreams.map(({ address }) => address) }, 'upstream resolvers');
    if (upstreams.length === 0) {
      logger.warn({ path }, 'no upstream resolver: names outside the cluster fail');
    }
  };
  read();
  scope.run('resolv.conf', async (signal) => {
    while (await pause(routineClock(clock), RESOLV_CONF_MS, signal)) {
      read();
    }
  });
  return () => upstreams;
}

/** Keeps the known content on an error, since the file is briefly missing while it is replaced. */
function readResolvConf(
  platform: Platform,
  path: string,
  logger: Logger,
  known: string | undefined,
): string | undefined {
  try {
    return String(platform.readFile(path));
  } catch (error) {
    if (known === undefined) {
      logger.warn({ err: error, path }, 'cannot read the upstream resolvers');
    }
    return known;
  }
}

/** Serves the usual health endpoints, and CoreDNS's `/health` and `/ready`. */
async function serveHealth(flags: Flags, { metrics }: Host, platform: Platform, view: InformerView): Promise<void> {
  const address = parseBindAddress('healthz-bind-address', flags['healthz-bind-address']);
  const health = new Health();
  health.addReady('kubernetes', () => (view.isComplete ? undefined : 'services and endpoints are not known yet'));
  const port = flags['metrics-port'];
  if (port !== undefined) {
    for (const host of flags['bind-address']) {
      await platform.serveOps({ host, port, health, metrics });
    }
  }
  await platform.serveOps({
    ...address,
    health,
    metrics,
    extra: (request, response) => {
      const { status, body } = coreDnsHealth(request.url, view);
      response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' });
      response.end(body);
    },
  });
}

function coreDnsHealth(
  url: string | undefined,
  view: InformerView,
): { readonly status: number; readonly body: string } {
  if (url === '/health') {
    return { status: 200, body: 'OK' };
  }
  if (url !== '/ready') {
    return { status: 404, body: '404 page not found\n' };
  }
  // CoreDNS names the plugin that is not ready.
  return view.isComplete ? { status: 200, body: 'OK' } : { status: 503, body: 'kubernetes' };
}
