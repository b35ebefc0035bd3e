// kube-proxy, which makes a Service's addresses lead to its endpoints on one node.
//
// The problem. No interface has a cluster IP, and the pods behind it change all the time.
//
// The idea. The proxy works out a plan from its caches of Services and EndpointSlices, and writes the difference to the
// kernel's rules. In the modes that use the kernel, no packet passes through this process.
//
// The invariant. The rules stay when the proxy stops, so traffic goes on with the last endpoints. It touches no rule of
// another program.
//
// Upstream: cmd/kube-proxy.

import { nodePlatform } from '@wherry/client';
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
import { completeFlags, proxyCommandLine } from './command-line.ts';
import { awaitChange } from './config-change.ts';
import { proxyConfigFormat } from './config-format.ts';
import type { ProxyMode } from './dataplane/dataplane.ts';
import { localAddresses } from './dataplane/local-addresses.ts';
import { enforceOnly } from './enforce-only.ts';
import { type Flags, proxyFlags } from './flags.ts';
import { flagsInForce } from './mitigations.ts';
import { chooseDataplane, removeRules } from './mode/choose-dataplane.ts';
import { familiesOf } from './plan/addresses.ts';
import { ownLayout } from './plan/iptables-rules.ts';
import { kubeLayout } from './plan/kube-chains.ts';
import { startEnforcement } from './policy/enforcement.ts';
import { POLICY_TABLES } from './policy/plan/policy-table.ts';
import { runProxy } from './run.ts';
import { type ProxyHealth, startHealthServer } from './server/health-server.ts';
import { ServiceHealth } from './server/service-health.ts';

const CONFIG_CHANGED = "content of the proxy server's configuration file was updated";

runDaemon({ ...proxyCommandLine, hasBuildInfo: true, start });

async function start(given: Flags, host: Host): Promise<void> {
  const flags = completeFlags(given);
  const run = commandRunner();
  const layout = flags['kube-rules'] ? kubeLayout(flags['iptables-localhost-nodeports']) : ownLayout;
  if (flags.cleanup) {
    const [failure] = await removeRules({ run, layout });
    if (!flags['kube-rules'] || flags['network-policy']) {
      await removeNftTables(run, Object.values(POLICY_TABLES));
    }
    if (failure !== undefined) {
      throw failure;
    }
    host.exit(0, 'cleaned up');
    return;
  }
  if (flags.kubeconfig === '' || flags['hostname-override'] === '') {
    throw new Error('--kubeconfig and --hostname-override are required');
  }
  const { clock, random, logger, scope } = host;
  const { config } = flags;
  if (config) {
    scope.run('configuration file', async (signal) => {
      if (await awaitChange(config, clock, signal)) {
        host.exit(1, CONFIG_CHANGED);
      }
    });
  }
  const client = nodePlatform(host).connect(flags.kubeconfig, { userAgent: 'kube-proxy', metrics: host.metrics });
  if (!flags.services) {
    await enforceOnly(flags, host, { client, run, families: () => familiesOf(localAddresses()) });
    return;
  }
  await runProxy(flags, host, {
    client,
    dataplane: (ranges) =>
      chooseDataplane(flags['proxy-mode'] as ProxyMode | 'auto', {
        ranges,
        layout,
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
        { mode, isWanted: flags['network-policy'], isAwaited: !flags['kube-rules'], run, scope },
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

async function serve(
  flags: Flags,
  { metrics, mitigations, scope, zPages }: Host,
  currentHealth: () => ProxyHealth,
): Promise<void> {
  const addressOf = (flag: 'healthz-bind-address' | 'metrics-bind-address') => parseBindAddress(flag, flags[flag]);
  const { host, port } = addressOf('healthz-bind-address');
  const healthServer = await startHealthServer(listenHost(host), port, currentHealth);
  scope.onClose(() => healthServer.close());
  const ops = await startOpsServer({
    ...addressOf('metrics-bind-address'),
    health: new Health(),
    metrics,
    zPages,
    extra: (request, response) => {
      const { proxyMode: mode } = currentHealth();
      if (request.url === '/proxyMode') {
        response.end(mode);
      } else if (request.url === '/configz') {
        const configuration = {
          ...configurationOf(proxyConfigFormat, proxyFlags, flagsInForce(flags, { mitigations })),
          mode,
        };
        response.writeHead(200, { 'content-type': 'application/json' });
        response.end(JSON.stringify({ 'kubeproxy.config.k8s.io': configuration }));
      } else {
        response.writeHead(404).end('404 page not found\n');
      }
    },
  });
  scope.onClose(() => ops.close());
}
