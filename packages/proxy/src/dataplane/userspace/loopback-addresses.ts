import type { RunCommand } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';

/** Labels the proxy's IPv4 addresses, so that those of an earlier run can be found. */
const LABEL = 'lo:wherry';

/**
 * IPv6 addresses have no label. The proxy's are the deprecated ones on the loopback interface; that also keeps the
 * kernel from choosing them as source addresses.
 */
const OURS = new RegExp(` inet6? ([^ /]+)/\\d+ scope global (?:${LABEL}|deprecated)\\b`, 'g');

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
      ...[...wanted]
        .filter((ip) => !this.#held.has(ip))
        .map((ip) => `addr add ${ip}/${addressOptions(ip).prefix} dev lo ${addressOptions(ip).mark}`),
    ];
    if (commands.length === 0) return undefined;
    const { code, stderr } = await this.#run(['ip', '-force', '-batch', '-'], `${commands.join('\n')}\n`);
    this.#held = await this.#list();
    const missing = [...wanted].filter((ip) => !this.#held.has(ip));
    return missing.length === 0 ? undefined : `ip exited with ${code}: ${stderr.trim().slice(0, 500)}`;
  }

  /** Reads which addresses are assigned, including those of an earlier run. */
  async discover(): Promise<void> {
    this.#held = await this.#list();
  }

  async removeAll(): Promise<void> {
    await this.discover();
    await this.hold(new Set());
  }

  has(ip: string): boolean {
    return this.#held.has(ip);
  }

  async #list(): Promise<ReadonlySet<string>> {
    const { stdout } = await this.#run(['ip', '-o', 'addr', 'show', 'dev', 'lo']);
    return new Set([...stdout.matchAll(OURS)].map(([, ip = '']) => ip));
  }
}

function addressOptions(ip: string): { readonly prefix: number; readonly mark: string } {
  return familyOf(ip) === 'IPv4' ? { prefix: 32, mark: `label ${LABEL}` } : { prefix: 128, mark: 'preferred_lft 0' };
}
