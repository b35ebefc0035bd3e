// The proxy, apart from its kernel and sockets.
// Upstream: cmd/kube-proxy/app/server.go.

import { type Node, resources, type Stored, serviceKeyOf } from '@wherry/api';
import { type ApiClient, ClientThrottle, type Informer, InformerFactory } from '@wherry/client';
import type { Host } from '@wherry/daemon';
import { bitsOf, familyOf, IP_FAMILIES, rfc3339Micro } from '@wherry/formats';
import type { Dataplane, ProxyMode } from './dataplane/dataplane.ts';
import { cidrsOfWord, type Flags, PRIMARY } from './flags.ts';
import { failureChoices } from './mitigations.ts';
import { exitReasons } from './node-changes.ts';
import { addressesOf } from './plan/addresses.ts';
import type { Ranges } from './plan/skeleton.ts';
import type { Enforcement } from './policy/enforcement.ts';
import type { NetworkPoliciesOptions } from './policy/network-policies.ts';
import type { ProxyHealth } from './server/health-server.ts';
import { BY_SERVICE, ServiceProxy, type ServiceProxyOptions } from './sync/service-proxy.ts';
import { createSyncMetrics } from './sync/sync-metrics.ts';

/** /healthz fails when a change has waited this long, so that load balancers avoid the node, as with kube-proxy. */
const LAG_MS_MAX = 120_000;
export interface ProxyPlatform {
  readonly client: ApiClient;
  dataplane(ranges: Ranges): Promise<Dataplane>;
  /** Starts to enforce NetworkPolicies, if the node can. */
  enforce(mode: ProxyMode, options: Omit<NetworkPoliciesOptions, 'tables' | 'families'>): Promise<Enforcement>;
  /** Serves the health check node ports of Services. */
  healthChecks(isHealthy: () => boolean): ServiceProxyOptions['healthChecks'];
  /** Serves the proxy's own health and metrics. */
  serve(currentHealth: () => ProxyHealth): Promise<void>;
}

export async function runProxy(flags: Flags, host: Host, platform: ProxyPlatform): Promise<void> {
  const { clock, logger, metrics, scope } = host;
  const choices = failureChoices(flags, host);
  const client = new ClientThrottle(host).limited(platform.client, choices.requestLimit);
  const nodeName = flags['hostname-override'];
  const informers = new InformerFactory({ ...host, client });
  const nodes = informers.informer(resources.nodes, { fieldSelector: `metadata.name=${nodeName}` });
  const exitReason = exitReasons();
  nodes.onChange((change) => {
    const reason = exitReason(change);
    if (reason !== undefined) {
      host.exit(1, reason);
    }
  });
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
  const dataplane = await platform.dataplane(ranges);
  scope.onClose(() => dataplane.close());
  const checkPeriodMs = flags['nftables-sync-period'];
  const policies = await platform.enforce(dataplane.mode, {
    informers,
    services,
    slices,
    nodes,
    nodeName,
    checkPeriodMs,
    clock,
    logger,
  });
  const healthChecks = platform.healthChecks(() => servicesProblem(proxy) === undefined);
  // Userspace mode has no flags of its own for the periods.
  const periodsMode = dataplane.mode === 'userspace' ? 'nftables' : dataplane.mode;
  const proxy: ServiceProxy = new ServiceProxy({
    services,
    slices,
    nodes,
    dataplane,
    healthChecks,
    nodeName,
    checkPeriodMs: flags[`${periodsMode}-sync-period`],
    minSyncMs: choices.minSyncMs[periodsMode],
    clock,
    logger,
    metrics: createSyncMetrics(metrics, dataplane.mode, () =>
      IP_FAMILIES.filter((family) => ranges.serviceCidrs.some((cidr) => familyOf(cidr) === family)),
    ),
  });
  await platform.serve(() => {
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
  if (problem !== undefined) {
    return `Cannot program the rules of Services: ${problem}`;
  }
  if (lastUpdatedMs === undefined) {
    return 'The rules of Services have not been programmed yet';
  }
  return oldestWaitMs < LAG_MS_MAX ? undefined : `A change has waited for more than ${LAG_MS_MAX / 1000} s`;
}

async function nodePortCidrs(
  given: readonly string[],
  nodes: Informer<Stored<Node>>,
  nodeName: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const others = given.filter((each) => each !== PRIMARY).flatMap((each) => cidrsOfWord.get(each) ?? each);
  if (!given.includes(PRIMARY)) {
    return others;
  }
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    nodes.onChange(({ object }) => {
      const cidrs = primaryCidrs(object);
      if (object.metadata.name === nodeName && cidrs.length > 0) {
        resolve([...cidrs, ...others]);
      }
    });
  });
}

/** The node's first InternalIP of each family, each as a CIDR of one address. */
function primaryCidrs(node: Node): readonly string[] {
  const addresses = node.status?.addresses ?? [];
  const internalIps = addresses.filter(({ type }) => type === 'InternalIP').map(({ address }) => address);
  const cidrs: string[] = [];
  for (const family of IP_FAMILIES) {
    const [primary] = addressesOf(family, internalIps);
    if (primary !== undefined) {
      cidrs.push(`${primary}/${bitsOf(family)}`);
    }
  }
  return cidrs;
}
