// The hollow-nodes daemon, apart from its files and sockets.
import { ApiClient } from '@wherry/client';
import { FlagError, type FlagValues, type Host } from '@wherry/daemon';
import { apiLimitOf } from '../apiclient/request-limits.ts';
import { failureChoices } from '../assembly/mitigations.ts';
import { parseLabels, parseTaint } from '../config/plan/node-flags.ts';
import { pullLimitsOf, pullProblems, withPullDefaults } from '../config/pull-flags.ts';
import { kubeletAccess } from '../server/authorize.ts';
import type { Serving } from '../server/routes.ts';
import type { hollowFlags } from './flags.ts';
import { type HollowNodesAdapters, type HollowNodesConfig, startHollowNodes } from './hollow-nodes.ts';
import { hollowAddress } from './plan/address.ts';

type Flags = FlagValues<typeof hollowFlags>;

export interface HollowNodesPlatform extends Pick<HollowNodesAdapters, 'transport' | 'architecture' | 'systemInfo'> {
  /**
   * Serves the kubelets' port and the health checks.
   * @param addresses those that need a listener of their own
   */
  serve(serving: Serving, addresses: readonly string[]): Promise<void>;
}

export async function runHollowNodes(flags: Flags, host: Host, platform: HollowNodesPlatform): Promise<void> {
  const { clock, logger, metrics } = host;
  const problems = pullProblems(flags);
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
  const { pulls, qps } = failureChoices(host);
  const config = configOf(withPullDefaults(flags, pulls), qps);
  const { servedAt, health } = startHollowNodes(config, { ...host, ...platform });
  const access = kubeletAccess(new ApiClient(platform.transport), clock);
  const count = flags['listen-on-node-addresses'] ? config.count : 0;
  const addresses = Array.from({ length: count }, (_, index) => hollowAddress(config.network, index));
  await platform.serve({ servedAt, access, health, metrics, clock, logger }, addresses);
  logger.info({ nodes: config.count, port: flags.port }, 'hollow nodes started');
}

function configOf(flags: Flags, qpsDefault: number | undefined): HollowNodesConfig {
  return {
    count: flags['hollow-nodes'],
    prefix: flags['hollow-node-prefix'],
    network: flags['node-network'],
    labels: parseLabels(flags['node-labels']),
    taints: flags['register-with-taints'].map(parseTaint),
    podsMax: flags['max-pods'],
    cpu: flags.cpu,
    memory: flags.memory,
    port: flags.port,
    leaseSeconds: flags['node-lease-duration-seconds'],
    defaults: {
      pullMs: flags['image-pull-time'],
      startMs: flags['container-start-time'],
      stopMs: flags['container-stop-time'],
    },
    pulls: pullLimitsOf(flags),
    requestLimit: apiLimitOf(flags, qpsDefault),
    statusWriters: flags['status-writers'],
    events: { perSecond: flags['event-qps'], burst: flags['event-burst'] },
  };
}
