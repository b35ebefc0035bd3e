import { nftRefusal, type RunCommand, type Scope } from '@wherry/daemon';
import type { ProxyMode } from '../dataplane/dataplane.ts';
import { NftSession } from '../dataplane/nftables/nft-session.ts';
import { KernelTables } from './kernel-tables.ts';
import { NetworkPolicies, type NetworkPoliciesOptions } from './network-policies.ts';
import { NO_POLICIES, POLICY_TABLES, SAMPLE_TABLE } from './plan/policy-table.ts';
import { replaceTable } from './plan/table-content.ts';

export interface EnforcementOptions {
  readonly mode: ProxyMode;
  readonly isWanted: boolean;
  /**
   * Whether the node's kubelet may wait for the table of policies.
   * @default true
   */
  readonly isAwaited?: boolean;
  readonly run: RunCommand;
  readonly scope: Scope;
}

const NOT_WANTED = '--network-policy=false';

export interface Enforcement {
  readonly status: { readonly enforced: boolean; readonly reason?: string };
  /** The error, while policies should be enforced but cannot be programmed. */
  problem(): string | undefined;
}

/**
 * Enforces NetworkPolicies if this node can. They need fewer nftables features than Services do, so they also work in
 * iptables mode on a kernel without `numgen` and `fib`.
 */
export async function startEnforcement(
  { mode, isWanted, isAwaited = true, run, scope }: EnforcementOptions,
  options: Omit<NetworkPoliciesOptions, 'tables'>,
): Promise<Enforcement> {
  const { clock, logger } = options;
  // The tables are left alone, since they may be those of a proxy with --services=false.
  if (!isWanted && !isAwaited) {
    return { status: { enforced: false, reason: NOT_WANTED }, problem: () => undefined };
  }
  const session = new NftSession({ prefix: [], run, clock, logger });
  scope.onClose(() => session.close());
  const tables = new KernelTables(Object.values(POLICY_TABLES), run, session);
  const refusal = await nftRefusal(run, replaceTable(`${POLICY_TABLES.IPv4}-probe`, SAMPLE_TABLE));
  let reason = refusal?.reason;
  if (mode === 'userspace') {
    reason = "in userspace mode endpoints see the node's address instead of the client's";
  }
  if (!isWanted) {
    reason = NOT_WANTED;
  }
  if (reason === undefined) {
    const policies = new NetworkPolicies({ ...options, tables, hasIpvs: mode === 'ipvs' });
    policies.run(scope);
    return {
      status: { enforced: true },
      problem: () => policies.problem && `Cannot program the rules of NetworkPolicies: ${policies.problem}`,
    };
  }
  logger[isWanted ? 'warn' : 'info'](
    { mode, reason },
    'network policies are not enforced: NetworkPolicy objects have no effect',
  );
  // Removes an earlier run's rules and creates the empty table that the kubelet waits for. Without nft it does not
  // wait.
  if (refusal === undefined) {
    await tables.apply(NO_POLICIES);
  }
  return { status: { enforced: false, reason }, problem: () => undefined };
}
