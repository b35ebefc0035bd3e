import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type Ingress, resources } from '@wherry/api';
import { createClient, InformerFactory, loadKubeconfig } from '@wherry/client';
import { type FlagSpec, type FlagValues, Health, type Host, runDaemon, startOpsServer } from '@wherry/daemon';
import { parseHostPort } from '@wherry/formats';
import { BY_SERVICE, ClusterView, serviceKeyOf } from './cluster/cluster-view.ts';
import { openConnections } from './forward/connections.ts';
import { followGatewayApi } from './gateway/gateway-api.ts';
import { Doors } from './server/listeners.ts';
import { createRequestMetrics } from './server/request-metrics.ts';
import { RequestRouter } from './server/request-router.ts';
import { StatusPublisher } from './status/status-publisher.ts';
import { Certificates, type ListenerCertificate, planCertificates } from './tls/certificates.ts';

/** What is under way when the process is told to stop has this long. */
const GRACE_MS = 8_000;
/** Ingresses wait so long at the start for what is known of Gateways; this controller may not be allowed to see any. */
const GATEWAYS_MS_MAX = 5_000;

const flags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'list', default: ['0.0.0.0'], help: 'addresses to answer on' },
  'http-port': { kind: 'integer', default: 80, min: 1, max: 65_535, help: 'port for HTTP' },
  'https-port': { kind: 'integer', default: 443, min: 1, max: 65_535, help: 'port for HTTPS' },
  'publish-status-address': {
    kind: 'list',
    optional: true,
    help: 'addresses to tell in the status of Ingresses; those it answers on when not given',
  },
  'watch-ingress-without-class': { kind: 'boolean', default: true, help: 'serve also Ingresses that name no class' },
  'default-ssl-certificate': {
    kind: 'string',
    optional: true,
    help: 'Secret namespace/name for clients that ask for a host without a certificate; without it they are refused',
  },
  'proxy-read-timeout': {
    kind: 'duration',
    default: 60_000,
    help: 'how long an endpoint may take to begin its answer',
  },
  'max-connections': { kind: 'integer', default: 10_000, min: 1, help: 'client connections open at once' },
  'access-log': { kind: 'boolean', default: true, help: 'log each request' },
  'healthz-bind-address': { kind: 'string', default: '127.0.0.1:10254', help: 'address of health and metrics' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

runDaemon({ name: 'ingress-controller', flags, start });

async function start(given: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const folder = dirname(given.kubeconfig);
  const read = (path: string): string => readFileSync(resolve(folder, path), 'utf8');
  const { connection } = loadKubeconfig(readFileSync(given.kubeconfig), read);
  const client = createClient({ ...connection, faults: host.faults, userAgent: 'ingress-controller' });
  scope.onClose(() => client.close());
  const factory = new InformerFactory({ client, clock, random, logger, scope });
  const ingresses = factory.informer(resources.ingresses);
  const classes = factory.informer(resources.ingressclasses);
  const services = factory.informer(resources.services);
  const slices = factory.informer(resources.endpointslices, {
    indexers: { [BY_SERVICE]: (slice) => [serviceKeyOf(slice)] },
  });
  const secrets = factory.informer(resources.secrets, { fieldSelector: 'type=kubernetes.io/tls' });
  const withoutClass = given['watch-ingress-without-class'];
  const view = new ClusterView({ ingresses, classes, services, slices, withoutClass });
  const certificates = new Certificates((key) => secrets.get(key), given['default-ssl-certificate'], logger);
  const connections = openConnections(given['proxy-read-timeout']);
  scope.onClose(() => connections.destroy());
  const router = new RequestRouter({
    table: (scheme) => view.table(scheme),
    destinationOf: (backend) => view.destinationOf(backend),
    connections,
    clock,
    random,
    logger,
    metrics: createRequestMetrics(metrics, () => doors.connections),
    accessLog: given['access-log'],
  });
  const doors: Doors = new Doors({
    addresses: given['bind-address'],
    httpPort: given['http-port'],
    httpsPort: given['https-port'],
    connectionsMax: given['max-connections'],
    certificateFor: (name) => certificates.for(name),
    unnamedCertificate: () => certificates.unnamed,
    router,
    clock,
  });
  const caches = [ingresses, classes, services, slices, secrets];
  await serveHealth(given, host, () => caches.every(({ hasSynced }) => hasSynced));
  // Half a list of Ingresses would answer 404 for hosts that are well.
  await Promise.all(caches.map((cache) => cache.synced(scope.signal)));
  const addresses = given['publish-status-address'] ?? given['bind-address'];
  const isOurs = (one: Ingress) => view.isOurs(one);
  const status = new StatusPublisher({ client, ingresses, isOurs, addresses, clock, logger });
  let listenerCertificates: readonly ListenerCertificate[] = [];
  const replan = () => {
    certificates.table = planCertificates(view.ingresses, listenerCertificates);
  };
  ingresses.onChange(replan);
  classes.onChange(() => {
    replan();
    status.checkAll();
  });
  const ports = { http: given['http-port'], https: given['https-port'] };
  const gateways = followGatewayApi(
    {
      ...{ client, clock, random, logger, services, secrets, doors: { ports, addresses } },
      hasCertificate: (secret) => certificates.has(secret),
      onPlan: (plan) => {
        view.gatewayClaims = plan?.claims;
        listenerCertificates = plan?.certificates ?? [];
        replan();
      },
    },
    scope,
  );
  await Promise.race([gateways, clock.sleep(GATEWAYS_MS_MAX, scope.signal)]);
  await doors.listen();
  scope.onClose(() => doors.close(GRACE_MS));
  logger.info({ addresses: given['bind-address'], ...ports }, 'serving');
  status.run(scope);
}

async function serveHealth(given: Flags, { metrics, scope }: Host, isSynced: () => boolean): Promise<void> {
  const text = given['healthz-bind-address'];
  const place = parseHostPort(text, 0);
  if (place === undefined) throw new Error(`--healthz-bind-address is "${text}", no address and port`);
  const health = new Health();
  health.addReady('caches', () => (isSynced() ? undefined : 'Ingresses and Services are not known yet'));
  const ops = await startOpsServer({ ...place, health, metrics });
  scope.onClose(() => ops.close());
}
