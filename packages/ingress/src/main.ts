// The controller for Ingresses and the Gateway API.
//
// The problem. HTTP from outside must reach the right Service by its host and path, while users change the rules and
// pods come and go.
//
// The idea. The controller works out one table of routes from its caches, and sends each request directly to a ready
// endpoint.
//
// The invariant. A request that may have arrived is repeated only if its method is safe and it has no body.

import { type Ingress, resources, serviceKeyOf } from '@wherry/api';
import { connectDaemon, EventRecorder, InformerFactory } from '@wherry/client';
import {
  type FlagSpec,
  type FlagValues,
  Health,
  type Host,
  parseBindAddress,
  runDaemon,
  startOpsServer,
} from '@wherry/daemon';
import { BY_SERVICE, ClusterView } from './cluster/cluster-view.ts';
import { RestrictionWarnings } from './cluster/restriction-warnings.ts';
import { openConnections } from './forward/connections.ts';
import { followGatewayApi } from './gateway/gateway-api.ts';
import { Listeners } from './server/listeners.ts';
import { createRequestMetrics, retainBackends } from './server/request-metrics.ts';
import { RequestRouter } from './server/request-router.ts';
import { StatusPublisher } from './status/status-publisher.ts';
import { Certificates, type ListenerCertificate, planCertificates } from './tls/certificates.ts';
import { SecretWarnings } from './tls/secret-warnings.ts';
import { newSelfSigned } from './tls/self-signed.ts';

/** How long requests in progress may continue after a stop signal. */
const GRACE_MS = 8_000;
/** How long the start waits for the Gateway API. The controller may lack the permission to read it. */
const GATEWAYS_MS_MAX = 5_000;

const flags = {
  kubeconfig: {
    kind: 'string',
    default: '',
    help: "kubeconfig of the API server; by default the pod's ServiceAccount",
  },
  'bind-address': { kind: 'list', default: ['0.0.0.0'], help: 'addresses to listen on' },
  'http-port': { kind: 'integer', default: 80, min: 1, max: 65_535, help: 'port for HTTP' },
  'https-port': { kind: 'integer', default: 443, min: 1, max: 65_535, help: 'port for HTTPS' },
  'publish-status-address': {
    kind: 'list',
    optional: true,
    help: 'addresses for the status of Ingresses and Gateways; by default the bind addresses',
  },
  'watch-ingress-without-class': { kind: 'boolean', default: true, help: 'also serve Ingresses without a class' },
  'undefined-classes': {
    kind: 'list',
    default: [],
    help: 'also serve these classes, unless they have an IngressClass',
  },
  'default-ssl-certificate': {
    kind: 'string',
    optional: true,
    help: 'Secret namespace/name for clients that ask for a host without a certificate; without it they get a self-signed one',
  },
  'proxy-read-timeout': {
    kind: 'duration',
    default: 60_000,
    help: 'timeout for the response headers of an endpoint',
  },
  'max-connections': { kind: 'integer', default: 10_000, min: 1, help: 'maximum number of client connections' },
  'access-log': { kind: 'boolean', default: true, help: 'log each request' },
  'healthz-bind-address': { kind: 'string', default: '127.0.0.1:10254', help: 'address of health and metrics' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

runDaemon({ name: 'ingress-controller', flags, start });

async function start(options: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const { client } = connectDaemon(
    options.kubeconfig,
    { environment: process.env, userAgent: 'ingress-controller' },
    host,
  );
  const factory = new InformerFactory({ ...host, client });
  const ingresses = factory.informer(resources.ingresses);
  const classes = factory.informer(resources.ingressclasses);
  const services = factory.informer(resources.services);
  const slices = factory.informer(resources.endpointslices, {
    indexers: { [BY_SERVICE]: (slice) => [serviceKeyOf(slice) ?? ''] },
  });
  const secrets = factory.informer(resources.secrets, { fieldSelector: 'type=kubernetes.io/tls' });
  const withoutClass = options['watch-ingress-without-class'];
  const undefinedClasses = options['undefined-classes'];
  const view = new ClusterView({
    ingresses,
    classes,
    services,
    slices,
    withoutClass,
    undefinedClasses,
    onBackends: (backends) => retainBackends(metrics, backends),
  });
  const certificates = new Certificates(
    (key) => secrets.get(key),
    options['default-ssl-certificate'],
    newSelfSigned(clock.now(), random),
    logger,
  );
  const recorder = new EventRecorder({ client, clock, logger, scope, component: 'ingress-controller' });
  const warnings = new SecretWarnings(recorder, (secret) => certificates.has(secret));
  const restrictions = new RestrictionWarnings(recorder, (ingress) => view.unenforcedRestriction(ingress));
  const connections = openConnections(options['proxy-read-timeout']);
  scope.onClose(() => connections.destroy());
  const router = new RequestRouter({
    table: (scheme) => view.table(scheme),
    destinationOf: (backend) => view.destinationOf(backend),
    connections,
    clock,
    random,
    logger,
    // Tables are made on demand, and only then do the series of former backends go.
    metrics: createRequestMetrics(
      metrics,
      () => listeners.connections,
      () => view.table('http'),
    ),
    accessLog: options['access-log'],
  });
  const listeners: Listeners = new Listeners({
    addresses: options['bind-address'],
    httpPort: options['http-port'],
    httpsPort: options['https-port'],
    connectionsMax: options['max-connections'],
    certificateFor: (name) => certificates.for(name),
    unnamedCertificate: () => certificates.unnamed,
    router,
    clock,
  });
  const caches = [ingresses, classes, services, slices, secrets];
  await serveHealth(options, host, () => caches.every(({ hasSynced }) => hasSynced));
  // With a partial list of Ingresses, valid hosts would get 404.
  await Promise.all(caches.map((cache) => cache.synced(scope.signal)));
  const addresses = options['publish-status-address'] ?? options['bind-address'];
  const isOurs = (ingress: Ingress) => view.isOurs(ingress);
  const status = new StatusPublisher({ client, ingresses, isOurs, addresses, clock, logger });
  let listenerCertificates: readonly ListenerCertificate[] = [];
  const replan = () => {
    certificates.table = planCertificates(view.ingresses, listenerCertificates);
    warnings.check(view.ingresses);
    restrictions.check(view.ingresses);
  };
  secrets.onChange(() => warnings.check(view.ingresses));
  ingresses.onChange(replan);
  classes.onChange(() => {
    replan();
    status.checkAll();
  });
  const ports = { http: options['http-port'], https: options['https-port'] };
  const gateways = followGatewayApi(
    {
      ...host,
      client,
      services,
      secrets,
      frontend: { ports, addresses },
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
  await listeners.listen();
  scope.onClose(() => listeners.close(GRACE_MS));
  logger.info({ addresses: options['bind-address'], ...ports }, 'serving');
  status.run(scope);
}

async function serveHealth(options: Flags, { metrics, scope }: Host, isSynced: () => boolean): Promise<void> {
  const address = parseBindAddress('healthz-bind-address', options['healthz-bind-address']);
  const health = new Health();
  health.addReady('caches', () => (isSynced() ? undefined : 'Ingresses and Services are not known yet'));
  const ops = await startOpsServer({ ...address, health, metrics });
  scope.onClose(() => ops.close());
}
