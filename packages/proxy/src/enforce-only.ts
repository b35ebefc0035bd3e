// The proxy with --services=false: an enforcer of NetworkPolicies, beside a kube-proxy of any maker and in any mode.
import { resources, serviceKeyOf } from '@wherry/api';
import { type ApiClient, InformerFactory } from '@wherry/client';
import { type Host, nftRefusal, type RunCommand, removeNftTables } from '@wherry/daemon';
import type { IpFamily } from '@wherry/formats';
import type { Flags } from './flags.ts';
import { startEnforcement } from './policy/enforcement.ts';
import { POLICY_TABLES } from './policy/plan/policy-table.ts';
import { BY_SERVICE } from './sync/service-proxy.ts';

export interface EnforcerPlatform {
  readonly client: ApiClient;
  readonly run: RunCommand;
  /** The node's address families. */
  families(): ReadonlySet<IpFamily>;
}

/** The chains for IPVS need `fib`, which policies otherwise do not. */
const FIB_PROBE = [
  'table ip wherry-policy-probe { chain output { type filter hook output priority 0; fib saddr type local accept; }; }',
];

/** @throws Error if this node cannot enforce policies */
export async function enforceOnly(
  flags: Flags,
  host: Host,
  { client, run, families }: EnforcerPlatform,
): Promise<void> {
  const { clock, logger, scope } = host;
  const nodeName = flags['hostname-override'];
  const informers = new InformerFactory({ ...host, client });
  // The rules drop the traffic of pods that they do not know, so they must not outlive the deletion of this daemon.
  scope.onClose(() => removeNftTables(run, Object.values(POLICY_TABLES)));
  // kube-proxy may change to IPVS at any time, and the chains for that mode do no harm in the others.
  const mode = (await nftRefusal(run, FIB_PROBE)) === undefined ? 'ipvs' : 'iptables';
  const { status } = await startEnforcement(
    { mode, isWanted: true, run, scope },
    {
      informers,
      nodes: informers.informer(resources.nodes, { fieldSelector: `metadata.name=${nodeName}` }),
      // The only Service that policies depend on is the cluster's DNS.
      services: informers.informer(resources.services, { namespace: 'kube-system' }),
      slices: informers.informer(resources.endpointslices, {
        namespace: 'kube-system',
        indexers: { [BY_SERVICE]: (slice) => [serviceKeyOf(slice)].filter((key) => key !== undefined) },
      }),
      nodeName,
      families,
      checkPeriodMs: flags['nftables-sync-period'],
      clock,
      logger,
    },
  );
  if (!status.enforced) {
    throw new Error(`Cannot enforce NetworkPolicies: ${status.reason}`);
  }
  logger.info({ node: nodeName }, 'enforcing network policies');
}
