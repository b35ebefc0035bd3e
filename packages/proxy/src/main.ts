// Upstream: cmd/kube-proxy/app/server.go.

import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { type Node, resources, type Stored, serviceKeyOf } from '@wherry/api';
import { createReloadingClient, type Informer, InformerFactory, readConnection } from '@wherry/client';
import {
  commandRunner,
  configurationOf,
  type FlagSpec,
  type FlagValues,
  Health,
  type Host,
  listenHost,
  parseBindAddress,
  removeNftTables,
  runDaemon,
  startOpsServer,
} from '@wherry/daemon';
import { bitsOf, familyOf, IP_FAMILIES, rfc3339Micro } from '@wherry/formats';
import { proxyConfigFormat } from './config-format.ts';
import type { ProxyMode } from './dataplane/dataplane.ts';
import { chooseDataplane, removeRules } from './mode/choose-dataplane.ts';
import { addressesOf, cidrOf, familiesOf } from './plan/addresses.ts';
import { startEnforcement } from './policy/enforcement.ts';
import { POLICY_TABLES } from './policy/plan/policy-table.ts';
import { type ProxyHealth, startHealthServer } from './server/health-server.ts';
import { ServiceHealth } from './server/service-health.ts';
import { BY_SERVICE, ServiceProxy } from './sync/service-proxy.ts';
import { createSyncMetrics } from './sync/sync-metrics.ts';

/** /healthz fails when a change has waited this long, so that load balancers avoid the node, as with kube-proxy. */
const LAG_MS_MAX = 120_000;
const CHECK_PERIOD_MS = 10_000;

const proxyFlags = {
  config: { kind: 'string', optional: true, help: 'KubeProxyConfiguration file; its fields override flags' },
  kubeconfig: { kind: 'string', default: '', help: 'kubeconfig of the API server' },
  'hostname-override': { kind: 'string', default: '', help: 'name of this node in the cluster' },
  'proxy-mode': {
    kind: 'string',
    default: 'auto',
    choices: ['auto', 'nftables', 'iptables', 'userspace'],
    help: 'data plane; auto: the first of nftables, iptables and userspace that works on this machine',
  },
  'cluster-cidr': {
    kind: 'list',
    default: [],
    help: 'pod CIDRs, one for each family; Service traffic from other sources is masqueraded',
  },
  'nodeport-addresses': {
    kind: 'list',
    default: [],
    help: 'CIDRs of the node addresses that serve NodePorts, or "primary"; by default all addresses except loopback',
  },
  'healthz-bind-address': { kind: 'string', default: '0.0.0.0:10256', help: 'address of /healthz and /livez' },
  'metrics-bind-address': {
    kind: 'string',
    default: '127.0.0.1:10249',
    help: 'address of /metrics, /proxyMode and /configz',
  },
  'nftables-sync-period': {
    kind: 'duration',
    default: CHECK_PERIOD_MS,
    help: 'how often nftables rules and the addresses of userspace mode are checked, and restored if they were flushed',
  },
  'iptables-sync-period': {
    kind: 'duration',
    default: CHECK_PERIOD_MS,
    help: 'how often iptables rules are checked, and restored if they were flushed',
  },
  'network-policy': {
    kind: 'boolean',
    default: true,
    help: 'enforce NetworkPolicies; needs nft, and not userspace mode',
  },
  cleanup: { kind: 'boolean', default: false, help: 'remove all rules and addresses of the proxy, then exit' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof proxyFlags>;

/** The value of --nodeport-addresses that means the node's primary address of each family. */
const PRIMARY = 'primary';

runDaemon({ name: 'kube-proxy', flags: proxyFlags, configFormat: proxyConfigFormat, check, start });

function check(flags: Flags): readonly string[] {
  checkCidrs('cluster-cidr', flags['cluster-cidr']);
  checkCidrs(
    'nodeport-addresses',
    flags['nodeport-addresses'].filter((given) => given !== PRIMARY),
  );
  return [];
}

async function start(flags: Flags, host: Host): Promise<void> {
  const run = commandRunner();
  if (flags.cleanup) {
    const [failure] = await removeRules(run);
    await removeNftTables(run, Object.values(POLICY_TABLES));
    if (failure !== undefined) throw failure;
    host.exit(0, 'cleaned up');
    return;
  }
  const nodeName = flags['hostname-override'];
  if (flags.kubeconfig === '' || nodeName === '') throw new Error('--kubeconfig and --hostname-override are required');
  const { clock, random, logger, metrics, scope } = host;
  // On a node that joined by token these are the node's credentials, which the kubelet rotates.
  const read = () => ({ ...readConnection(flags.kubeconfig), userAgent: 'kube-proxy' });
  const client = createReloadingClient({ read, clock, logger, scope, faults: host.faults });
  const informers = new InformerFactory({ client, clock, random, logger, scope });
  const nodes = informers.informer(resources.nodes, { fieldSelector: `metadata.name=${nodeName}` });
  // kube-proxy filters out headless Services and those of other proxies by selector; here planService does.
  const services = informers.informer(resources.services);
  const slices = informers.informer(resources.endpointslices, {
    indexers: { [BY_SERVICE]: (slice) => [serviceKeyOf(slice)].filter((key) => key !== undefined) },
  });
  const serviceCidrs = informers.informer(resources.servicecidrs);
  const ranges = {
    clusterCidrs: flags['cluster-cidr'],
    nodePortCidrs: await nodePortCidrs(flags['nodeport-addresses'], nodes, nodeName, scope.signal),
    get serviceCidrs() {
      return [...new Set(serviceCidrs.list().flatMap(({ spec }) => spec?.cidrs ?? []))].sort();
    },
  };
  const dataplane = await chooseDataplane(flags['proxy-mode'] as ProxyMode | 'auto', {
    ranges,
    run,
    localAddresses,
    clock,
    random,
    logger,
  });
  scope.onClose(() => dataplane.close());
  const policies = await startEnforcement(
    { mode: dataplane.mode, isWanted: flags['network-policy'], run, scope },
    {
      informers,
      services,
      slices,
      nodes,
      nodeName,
      families: () => familiesOf(localAddresses()),
      checkPeriodMs: flags['nftables-sync-period'],
      clock,
      logger,
    },
  );
  const healthChecks = new ServiceHealth(() => servicesProblem(proxy) === undefined, logger);
  scope.onClose(() => healthChecks.close());
  const proxy: ServiceProxy = new ServiceProxy({
    services,
    slices,
    nodes,
    dataplane,
    healthChecks,
    nodeName,
    checkPeriodMs: flags[dataplane.mode === 'iptables' ? 'iptables-sync-period' : 'nftables-sync-period'],
    clock,
    logger,
    metrics: createSyncMetrics(metrics, dataplane.mode),
  });
  await serve(flags, host, () => {
    const updatedMs = proxy.lastUpdatedMs;
    const reason = servicesProblem(proxy) ?? policies.problem();
    return {
      healthy: reason === undefined,
      nodeEligible: nodes.get(nodeName)?.metadata.deletionTimestamp === undefined,
      lastUpdated: updatedMs === undefined ? undefined : rfc3339Micro(updatedMs),
      currentTime: rfc3339Micro(clock.now()),
      reason,
      proxyMode: dataplane.mode,
      networkPolicy: policies.status,
    };
  });
  proxy.run(scope);
  scope.onClose(serviceCidrs.onChange(() => proxy.requestResync()));
}

function servicesProblem({ problem, lastUpdatedMs, oldestWaitMs }: ServiceProxy): string | undefined {
  if (problem !== undefined) return `Cannot program the rules of Services: ${problem}`;
  if (lastUpdatedMs === undefined) return 'The rules of Services have not been programmed yet';
  return oldestWaitMs < LAG_MS_MAX ? undefined : `A change has waited for more than ${LAG_MS_MAX / 1000} s`;
}

function checkCidrs(flag: string, given: readonly string[]): void {
  const wrong = given.find((text) => cidrOf(familyOf(text), text) === undefined);
  if (wrong !== undefined) throw new Error(`--${flag} contains "${wrong}", which is not a CIDR`);
}

async function nodePortCidrs(
  given: readonly string[],
  nodes: Informer<Stored<Node>>,
  nodeName: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (!given.includes(PRIMARY)) return given;
  return new Promise((found, failed) => {
    signal.addEventListener('abort', () => failed(signal.reason), { once: true });
    nodes.onChange(({ object }) => {
      const known = (object.status?.addresses ?? []).flatMap(({ type, address }) =>
        type === 'InternalIP' ? [address] : [],
      );
      const own = IP_FAMILIES.flatMap((family) =>
        addressesOf(family, known)
          .slice(0, 1)
          .map((address) => `${address}/${bitsOf(family)}`),
      );
      if (object.metadata.name === nodeName && own.length > 0) found(own);
    });
  });
}

async function serve(flags: Flags, { metrics, scope }: Host, currentHealth: () => ProxyHealth): Promise<void> {
  // As in Go, `:10256` means all addresses. As upstream, an address alone has the default port.
  const addressOf = (flag: 'healthz-bind-address' | 'metrics-bind-address') => {
    const given = flags[flag].replace(/^:(?=\d+$)/, '0.0.0.0:');
    const address = given.includes(':') ? `[${given}]` : given;
    return parseBindAddress(flag, isIP(given) ? proxyFlags[flag].default.replace(/^[^:]+/, address) : given);
  };
  const { host, port } = addressOf('healthz-bind-address');
  const healthServer = await startHealthServer(listenHost(host), port, currentHealth);
  scope.onClose(() => healthServer.close());
  const ops = await startOpsServer({
    ...addressOf('metrics-bind-address'),
    health: new Health(),
    metrics,
    extra: (request, response) => {
      const { proxyMode: mode } = currentHealth();
      if (request.url === '/proxyMode') response.end(mode);
      else if (request.url === '/configz') {
        const configuration = { ...configurationOf(proxyConfigFormat, proxyFlags, flags), mode };
        response.writeHead(200, { 'content-type': 'application/json' });
        response.end(JSON.stringify({ 'kubeproxy.config.k8s.io': configuration }));
      } else response.writeHead(404).end('404 page not found\n');
    },
  });
  scope.onClose(() => ops.close());
}

function localAddresses(): ReadonlySet<string> {
  return new Set(
    Object.values(networkInterfaces()).flatMap((addresses) => (addresses ?? []).map(({ address }) => address)),
  );
}
