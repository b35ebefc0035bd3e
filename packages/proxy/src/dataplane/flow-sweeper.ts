// Upstream: pkg/proxy/conntrack/cleanup.go, CleanStaleEntries.

import type { Logger, RunCommand } from '@wherry/daemon';
import { familyOf, type IpFamily, messageOf } from '@wherry/formats';
import { parseFlows, staleFlows } from '../plan/flows.ts';
import type { ServiceRule } from '../plan/service-rules.ts';

interface FlowSweeperOptions {
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  readonly logger: Logger;
}

/**
 * Deletes the conntrack entries of UDP whose DNAT the current rules would no longer make. As upstream, it leaves those of
 * TCP to their timeout of two minutes.
 */
export class FlowSweeper {
  /** Why the last sweep failed. */
  problem: string | undefined;
  readonly #options: FlowSweeperOptions;
  readonly #rules: ReadonlyMap<string, ServiceRule>;

  /** @param rules the programmed rules; the caller keeps the map current */
  constructor(options: FlowSweeperOptions, rules: ReadonlyMap<string, ServiceRule>) {
    this.#options = options;
    this.#rules = rules;
  }

  /**
   * Call this after the rules are programmed, so that no packet can recreate a deleted entry. Never rejects.
   * @param removed rules that were removed or replaced, with their endpoints taken out
   */
  async after(changed: readonly ServiceRule[], removed: readonly ServiceRule[] = []): Promise<void> {
    const udp = changed.filter(({ protocol }) => protocol === 'udp');
    for (const family of new Set(udp.map(({ clusterIp }) => familyOf(clusterIp)))) {
      await this.#sweep(family, removed);
    }
  }

  async #sweep(family: IpFamily, removed: readonly ServiceRule[]): Promise<void> {
    const { run, localAddresses, logger } = this.#options;
    const protocol = 'udp';
    const selector = ['-f', family.toLowerCase(), '-p', protocol];
    try {
      const { code, stdout, stderr } = await run(['conntrack', '-L', ...selector]);
      if (code !== 0) {
        throw new Error(`conntrack -L: ${stderr.trim()}`);
      }
      this.problem = undefined;
      if (stdout === '') {
        return;
      }
      // Removed rules go first, because another Service may have taken over their address.
      const rules = [...removed, ...this.#rules.values()].filter((rule) => rule.protocol === protocol);
      for (const flow of staleFlows(parseFlows(stdout), rules, localAddresses())) {
        const original = ['--orig-dst', flow.address, '--orig-port-dst', `${flow.port}`];
        const reply = ['--reply-src', flow.answeredBy.ip, '--reply-port-src', `${flow.answeredBy.port}`];
        await run(['conntrack', '-D', ...selector, ...original, ...reply]);
        logger.info({ protocol, flow }, 'deleted stale conntrack entries');
      }
    } catch (error) {
      // The rules are programmed, so they are not retried. Only clients that keep or reuse a source port are affected.
      const problem = messageOf(error);
      if (problem !== this.problem) {
        logger.warn({ err: error }, 'cannot list conntrack entries');
      }
      this.problem = problem;
    }
  }
}
