import type { RunCommand } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';

/** Labels the proxy's IPv4 addresses, so that those of an earlier run can be found. */
const LABEL = 'lo:wherry';

/** IPv6 addresses have no label, so this metric marks them. They are deprecated, which keeps them from being sources. */
const METRIC = 'metric 8787';

const OURS = new RegExp(` inet6? ([^ /]+)/\\d+ (?:scope global ${LABEL}|${METRIC} scope global deprecated)\\b`, 'g');

/** Assigns the virtual IPs of Services to the loopback interface, so that their packets are delivered locally. */
export class LoopbackAddresses {
  readonly #run: RunCommand;
  #held: ReadonlySet<string> = new Set();

  constructor(run: RunCommand) {
    this.#run = run;
  }

  /**
   * Adds and removes addresses until exactly `wanted` are assigned.
   * @returns the error, if some could not be added
   */
  async hold(wanted: ReadonlySet<string>): Promise<string | undefined> {
    const commands = [
      ...[...this.#held]
        .filter((ip) => !wanted.has(ip))
        .map((ip) => `addr del ${ip}/${addressOptions(ip).prefix} dev lo`),
      ...[...wanted].filter((ip) => !this.#held.has(ip)).map((ip) => this.#addition(ip)),
    ];
    if (commands.length === 0) {
      return undefined;
    }
    const { code, stderr } = await this.#run(['ip', '-force', '-batch', '-'], `${commands.join('\n')}\n`);
    await this.discover();
    const missing = [...wanted].filter((ip) => !this.#held.has(ip));
    return missing.length === 0 ? undefined : `ip exited with ${code}: ${stderr.trim().slice(0, 500)}`;
  }

  /** Reads which addresses are assigned, including those of an earlier run. */
  async discover(): Promise<void> {
    const { stdout } = await this.#run(['ip', '-o', 'addr', 'show', 'dev', 'lo']);
    this.#held = new Set([...stdout.matchAll(OURS)].map(([, ip = '']) => ip));
  }

  async removeAll(): Promise<void> {
    await this.discover();
    await this.hold(new Set());
  }

  has(ip: string): boolean {
    return this.#held.has(ip);
  }

  #addition(ip: string): string {
    const { prefix, mark } = addressOptions(ip);
    return `addr add ${ip}/${prefix} dev lo ${mark}`;
  }
}

function addressOptions(ip: string): { readonly prefix: number; readonly mark: string } {
  return familyOf(ip) === 'IPv4'
    ? { prefix: 32, mark: `label ${LABEL}` }
    : { prefix: 128, mark: `${METRIC} preferred_lft 0` };
}
