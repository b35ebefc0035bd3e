import type { Clock, Logger, RunCommand, Timer } from '@wherry/daemon';
import { familyOf, IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { parseFlows, staleFlows } from '../plan/flows.ts';
import type { ServiceRule } from '../plan/service-rules.ts';

/** One look serves all changes of this time, and comes before a client repeats its SYN, after a second. */
const TCP_DELAY_MS = 500;
/** Connections that were answered outlast their endpoint's removal. */
const selectors = { udp: ['-p', 'udp'], tcp: ['-p', 'tcp', '--state', 'SYN_SENT'] } as const;

interface FlowSweeperOptions {
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Makes the kernel forget translations that the rules would no longer make. */
export class FlowSweeper {
  /** Why the last look failed. */
  problem: string | undefined;
  readonly #options: FlowSweeperOptions;
  readonly #rules: ReadonlyMap<string, ServiceRule>;
  readonly #tcpDue = new Set<IpFamily>();
  /** Stays until its sweep has ended: one at a time. */
  #tcpTimer: Timer | undefined;

  /** @param rules those in force, as they change */
  constructor(options: FlowSweeperOptions, rules: ReadonlyMap<string, ServiceRule>) {
    this.#options = options;
    this.#rules = rules;
  }

  /**
   * To be called once the rules are in force, so that no packet can set up the same flow again. Never rejects.
   * @param removed rules that are gone or replaced, without endpoints
   */
  async after(changed: readonly ServiceRule[], removed: readonly ServiceRule[] = []): Promise<void> {
    const familiesWith = (wanted: string) =>
      new Set(changed.flatMap(({ protocol, clusterIp }) => (protocol === wanted ? [familyOf(clusterIp)] : [])));
    for (const family of familiesWith('tcp')) this.#tcpDue.add(family);
    this.#sweepTcpSoon();
    for (const family of familiesWith('udp')) await this.#sweep('udp', family, removed);
  }

  close(): void {
    this.#tcpDue.clear();
    this.#tcpTimer?.cancel();
  }

  /** Flows of a Service that is gone are left: they have nowhere better to go. */
  #sweepTcpSoon(): void {
    if (this.#tcpDue.size === 0) return;
    const sweep = async (): Promise<void> => {
      for (const family of IP_FAMILIES) if (this.#tcpDue.delete(family)) await this.#sweep('tcp', family, []);
      this.#tcpTimer = undefined;
      this.#sweepTcpSoon();
    };
    this.#tcpTimer ??= this.#options.clock.setTimer(TCP_DELAY_MS, () => void sweep());
  }

  async #sweep(protocol: keyof typeof selectors, family: IpFamily, removed: readonly ServiceRule[]): Promise<void> {
    const { run, localAddresses, logger } = this.#options;
    const selector = ['-f', family.toLowerCase(), ...selectors[protocol]];
    try {
      const { code, stdout, stderr } = await run(['conntrack', '-L', ...selector]);
      if (code !== 0) throw new Error(`conntrack -L: ${stderr.trim()}`);
      this.problem = undefined;
      if (stdout === '') return;
      // Removed ones first: another service may have taken their address over.
      const rules = [...removed, ...this.#rules.values()].filter((rule) => rule.protocol === protocol);
      for (const flow of staleFlows(parseFlows(stdout), rules, localAddresses())) {
        const original = ['--orig-dst', flow.address, '--orig-port-dst', `${flow.port}`];
        const reply = ['--reply-src', flow.answeredBy.ip, '--reply-port-src', `${flow.answeredBy.port}`];
        await run(['conntrack', '-D', ...selector, ...original, ...reply]);
        logger.info({ protocol, flow }, 'made the kernel forget stale flows');
      }
    } catch (error) {
      // Rules are in force; only clients that keep or reuse a port suffer, so this is no reason to try them again.
      const problem = error instanceof Error ? error.message : String(error);
      if (problem !== this.problem) logger.warn({ err: error }, 'cannot look for stale flows');
      this.problem = problem;
    }
  }
}
