import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { createReloadingClient, readConnection } from '@wherry/client';
import {
  commandRunner,
  configurationOf,
  Health,
  type Host,
  listenHost,
  parseBindAddress,
  removeNftTables,
  runDaemon,
  startOpsServer,
} from '@wherry/daemon';
import { familyOf } from '@wherry/formats';
import { awaitChange } from './config-change.ts';
import { proxyConfigFormat } from './config-format.ts';
import type { ProxyMode } from './dataplane/dataplane.ts';
import { type Flags, fixedProxyFlags, PRIMARY, proxyFlags } from './flags.ts';
import { failureChoices, flagsInForce } from './mitigations.ts';
import { chooseDataplane, removeRules } from './mode/choose-dataplane.ts';
import { cidrOf, familiesOf } from './plan/addresses.ts';
import { ownLayout } from './plan/iptables-rules.ts';
import { kubeLayout } from './plan/kube-chains.ts';
import { startEnforcement } from './policy/enforcement.ts';
import { POLICY_TABLES } from './policy/plan/policy-table.ts';
import { runProxy } from './run.ts';
import { type ProxyHealth, startHealthServer } from './server/health-server.ts';
import { ServiceHealth } from './server/service-health.ts';

const UPSTREAM_SYNC_PERIOD_MS = 30_000;
const CONFIG_CHANGED = "content of the proxy server's configuration file was updated";

runDaemon({
  name: 'kube-proxy',
  standIn: {
    program: 'kube-proxy',
    defaults: () => ({
      'hostname-override': hostname().toLowerCase(),
      'proxy-mode': 'iptables',
      'iptables-sync-period': UPSTREAM_SYNC_PERIOD_MS,
      'nftables-sync-period': UPSTREAM_SYNC_PERIOD_MS,
      'ipvs-sync-period': UPSTREAM_SYNC_PERIOD_MS,
      'network-policy': false,
    }),
  },
  flags: proxyFlags,
  fixedFlags: fixedProxyFlags,
  configFormat: proxyConfigFormat,
  hasBuildInfo: true,
  check,
  start,
});

function check(flags: Flags): readonly string[] {
  if (flags['proxy-mode'] === 'ipvs' && !/^[a-z]+$/.test(flags['ipvs-scheduler'])) {
    throw new Error(`--ipvs-scheduler is "${flags['ipvs-scheduler']}", which is not a name such as rr, lc or sh`);
  }
  // This call throws if the request limit is not valid.
  failureChoices(flags, {});
  checkCidrs('cluster-cidr', flags['cluster-cidr']);
  checkCidrs(
    'nodeport-addresses',
    flags['nodeport-addresses'].filter((given) => given !== PRIMARY),
  );
  return [];
}

async function start(flags: Flags, host: Host): Promise<void> {
  const run = commandRunner();
  const layout = host.standsIn ? kubeLayout(flags['iptables-localhost-nodeports']) : ownLayout;
  if (flags.cleanup) {
    const [failure] = await removeRules({ run, layout });
    await removeNftTables(run, Object.values(POLICY_TABLES));
    if (failure !== undefined) throw failure;
    host.exit(0, 'cleaned up');
    return;
  }
  if (flags.kubeconfig === '' || flags['hostname-override'] === '') {
    throw new Error('--kubeconfig and --hostname-override are required');
  }
  const { clock, random, logger, scope } = host;
  const { config } = flags;
  // In a cluster of `wherry up`, a proxy that has exited may stay down, and `up` restarts it for a changed file.
  if (host.standsIn && config) {
    scope.run('configuration file', async (signal) => {
      if (await awaitChange(config, clock, signal)) host.exit(1, CONFIG_CHANGED);
    });
  }
  // On a node that joined by token these are the node's credentials, which the kubelet rotates.
  const read = () => ({ ...readConnection(flags.kubeconfig), userAgent: 'kube-proxy' });
  const client = createReloadingClient({ read, clock, logger, scope, faults: host.faults, metrics: host.metrics });
  await runProxy(flags, host, {
    client,
    dataplane: (ranges) =>
      chooseDataplane(flags['proxy-mode'] as ProxyMode | 'auto', {
        ranges,
        layout,
        sweepsTcp: failureChoices(flags, host).sweepsTcp,
        ipvsScheduler: flags['ipvs-scheduler'],
        hasStrictArp: flags['ipvs-strict-arp'],
        run,
        localAddresses,
        clock,
        random,
        logger,
      }),
    enforce: (mode, options) =>
      startEnforcement(
        { mode, isWanted: flags['network-policy'], isAwaited: !host.standsIn, run, scope },
        { ...options, families: () => familiesOf(localAddresses()) },
      ),
    healthChecks(isHealthy) {
      const healthChecks = new ServiceHealth(isHealthy, logger);
      scope.onClose(() => healthChecks.close());
      return healthChecks;
    },
    serve: (currentHealth) => serve(flags, host, currentHealth),
  });
}

function checkCidrs(flag: string, given: readonly string[]): void {
  const wrong = given.find((text) => cidrOf(familyOf(text), text) === undefined);
  if (wrong !== undefined) throw new Error(`--${flag} contains "${wrong}", which is not a CIDR`);
}

async function serve(
  flags: Flags,
  { metrics, mitigations, scope }: Host,
  currentHealth: () => ProxyHealth,
): Promise<void> {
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
        const configuration = {
          ...configurationOf(proxyConfigFormat, proxyFlags, flagsInForce(flags, { mitigations })),
          mode,
        };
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
