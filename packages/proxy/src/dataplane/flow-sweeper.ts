// Upstream: pkg/proxy/conntrack/cleanup.go, CleanStaleEntries.

import type { Clock, Logger, RunCommand, Timer } from '@wherry/daemon';
import { familyOf, IP_FAMILIES, type IpFamily, messageOf } from '@wherry/formats';
import { parseFlows, staleFlows } from '../plan/flows.ts';
import type { ServiceRule } from '../plan/service-rules.ts';

/** One sweep covers all changes within this delay, and runs before a client retransmits its SYN after one second. */
const TCP_DELAY_MS = 500;
/** Established TCP connections outlive the removal of their endpoint, so only those in SYN_SENT are swept. */
const selectors = { udp: ['-p', 'udp'], tcp: ['-p', 'tcp', '--state', 'SYN_SENT'] } as const;

interface FlowSweeperOptions {
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  /**
   * Upstream deletes only UDP entries, and leaves those of TCP to their timeout of two minutes.
   * @default true
   */
  readonly sweepsTcp?: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Deletes conntrack entries whose DNAT the current rules would no longer make. */
export class FlowSweeper {
  /** Why the last sweep failed. */
  problem: string | undefined;
  readonly #options: FlowSweeperOptions;
  readonly #rules: ReadonlyMap<string, ServiceRule>;
  readonly #tcpDue = new Set<IpFamily>();
  /** Set until its sweep has ended, so that TCP sweeps never overlap. */
  #tcpTimer: Timer | undefined;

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
    const familiesWith = (wanted: string) =>
      new Set(changed.flatMap(({ protocol, clusterIp }) => (protocol === wanted ? [familyOf(clusterIp)] : [])));
    if (this.#options.sweepsTcp !== false) {
      for (const family of familiesWith('tcp')) this.#tcpDue.add(family);
      this.#sweepTcpSoon();
    }
    for (const family of familiesWith('udp')) await this.#sweep('udp', family, removed);
  }

  close(): void {
    this.#tcpDue.clear();
    this.#tcpTimer?.cancel();
  }

  /** TCP entries of a deleted Service are kept, since there is no other endpoint for them. */
  #sweepTcpSoon(): void {
    if (this.#tcpDue.size === 0) return;
    const sweep = async (): Promise<void> => {
      for (const family of IP_FAMILIES) if (this.#tcpDue.delete(family)) await this.#sweep('tcp', family, []);
      this.#tcpTimer = undefined;
      this.#sweepTcpSoon();
    };
    this.#tcpTimer ??= this.#options.clock.setTimer(TCP_DELAY_MS, () => {
      void sweep();
    });
  }

  async #sweep(protocol: keyof typeof selectors, family: IpFamily, removed: readonly ServiceRule[]): Promise<void> {
    const { run, localAddresses, logger } = this.#options;
    const selector = ['-f', family.toLowerCase(), ...selectors[protocol]];
    try {
      const { code, stdout, stderr } = await run(['conntrack', '-L', ...selector]);
      if (code !== 0) throw new Error(`conntrack -L: ${stderr.trim()}`);
      this.problem = undefined;
      if (stdout === '') return;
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
      if (problem !== this.problem) logger.warn({ err: error }, 'cannot list conntrack entries');
      this.problem = problem;
    }
  }
}
