// A pod that a NetworkPolicy selects must not talk before that policy holds. kube-proxy enforces policies on this node
// and leaves a table in the kernel once it knows them; a node that has just been started has none.
import { type Clock, type Logger, nftRefusal, nftTables, type RunCommand } from '@wherry/daemon';
import type { Wiring } from './network-plugin.ts';

/** Made by kube-proxy (`POLICY_TABLE` there), with policies and without; those of all families at once. */
const policyTable = 'ip wherry-policy';
/** Where nft refuses this, kube-proxy enforces no policies and makes no table. */
const sample = [
  'table ip wherry-policy-probe { chain sample { type filter hook forward priority 0; ct direction reply accept; }; }',
];
const lookMs = 200;

export interface PoliciesFirstOptions {
  readonly run: RunCommand;
  /** After that pods start all the same: without the API server nobody can say what to enforce. 0: no waiting. */
  readonly waitMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The same wiring, whose first pods wait until the node knows its policies. */
export function policiesFirst(wiring: Wiring, { run, waitMs, clock, logger }: PoliciesFirstOptions): Wiring {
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
    while (!(await nftTables(run)).has(policyTable)) {
      if (clock.monotonicMs() >= endMs) {
        logger.warn({ waitMs }, 'kube-proxy does not enforce network policies yet, pods start without');
        return;
      }
      await clock.sleep(lookMs);
    }
  };
  const policies = async (): Promise<void> => {
    if (waitMs === 0) return;
    known ??= wait().catch((error: unknown) => {
      known = undefined;
      throw error;
    });
    await known;
  };
  return {
    prepare: () => wiring.prepare(),
    attach: async (sandbox, ranges) => {
      await policies();
      await wiring.attach(sandbox, ranges);
    },
    reattach: async (sandboxes, ranges) => {
      await policies();
      await wiring.reattach(sandboxes, ranges);
    },
    detach: (sandboxId) => wiring.detach(sandboxId),
    setRoutes: (routes, own, pods) => wiring.setRoutes(routes, own, pods),
    setRules: (rules, check) => wiring.setRules(rules, check),
    noHostPorts: () => wiring.noHostPorts?.(),
  };
}
