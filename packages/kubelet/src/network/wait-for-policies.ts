// Delays the first pods until kube-proxy enforces NetworkPolicies on this node, so that no pod runs unprotected after a
// node start. kube-proxy creates an nftables table once it knows the policies.
import { type Clock, type Logger, nftRefusal, nftTables, type RunCommand } from '@wherry/daemon';
import type { NetworkPlugin } from './network-plugin.ts';

/** Created by kube-proxy (its `POLICY_TABLE`) whether or not policies exist, for all IP families at once. */
const POLICY_TABLE = 'ip wherry-policy';
/** If nft rejects this ruleset, kube-proxy cannot enforce policies and creates no table. */
const sample = [
  'table ip wherry-policy-probe { chain sample { type filter hook forward priority 0; ct direction reply accept; }; }',
];
const POLL_MS = 200;

export interface WaitForPoliciesOptions {
  readonly run: RunCommand;
  /**
   * After this time pods start anyway, since the policies stay unknown while the API server is down. 0 disables the
   * wait.
   */
  readonly waitMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Wraps a plugin so that attaching pods waits for the policy table. */
export function waitForPolicies(
  networkPlugin: NetworkPlugin,
  { run, waitMs, clock, logger }: WaitForPoliciesOptions,
): NetworkPlugin {
  let known: Promise<void> | undefined;
  const wait = async (): Promise<void> => {
    const endMs = clock.monotonicMs() + waitMs;
    const refusal = await nftRefusal(run, sample);
    if (refusal !== undefined) {
      logger.warn(
        { reason: refusal.reason },
        'network policies are not enforced on this node, pods do not wait for them',
      );
      return;
    }
    while (!(await nftTables(run)).has(POLICY_TABLE)) {
      if (clock.monotonicMs() >= endMs) {
        logger.warn({ waitMs }, 'kube-proxy does not enforce network policies yet, pods start without');
        return;
      }
      await clock.sleep(POLL_MS);
    }
  };
  const policies = async (): Promise<void> => {
    if (waitMs === 0) {
      return;
    }
    known ??= wait().catch((error: unknown) => {
      known = undefined;
      throw error;
    });
    await known;
  };
  return {
    prepare: () => networkPlugin.prepare(),
    mayAttach: policies,
    attach: async (sandbox, ranges) => {
      await policies();
      await networkPlugin.attach(sandbox, ranges);
    },
    reattach: async (sandboxes, ranges) => {
      await policies();
      await networkPlugin.reattach(sandboxes, ranges);
    },
    detach: (sandboxId) => networkPlugin.detach(sandboxId),
    setRoutes: (routes, own, pods) => networkPlugin.setRoutes(routes, own, pods),
    removeRoutes: async (own) => networkPlugin.removeRoutes?.(own),
    setRules: (rules, check) => networkPlugin.setRules(rules, check),
    noHostPorts: () => networkPlugin.noHostPorts?.(),
  };
}
