import type { RunCommand } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';

/** Marks the IPv4 addresses that are ours, so that an earlier run's are found again. */
const LABEL = 'lo:wherry';

/**
 * IPv6 addresses have no label. Ours are on the loopback link and deprecated, which also keeps the node from speaking
 * from them.
 */
const OURS = new RegExp(` inet6? ([^ /]+)/\\d+ scope global (?:${LABEL}|deprecated)\\b`, 'g');

/** Gives the node the virtual addresses of services, so that packets to them are delivered here. */
export class LoopbackAddresses {
  readonly #run: RunCommand;
  #held: ReadonlySet<string> = new Set();

  constructor(run: RunCommand) {
    this.#run = run;
  }

  /** Makes exactly these addresses ours. @returns why some could not be had, if so */
  async hold(wanted: ReadonlySet<string>): Promise<string | undefined> {
    const commands = [
      ...[...this.#held].filter((ip) => !wanted.has(ip)).map((ip) => `addr del ${ip}/${placeOf(ip).prefix} dev lo`),
      ...[...wanted]
        .filter((ip) => !this.#held.has(ip))
        .map((ip) => `addr add ${ip}/${placeOf(ip).prefix} dev lo ${placeOf(ip).mark}`),
    ];
    if (commands.length === 0) return undefined;
    const { code, stderr } = await this.#run(['ip', '-force', '-batch', '-'], `${commands.join('\n')}\n`);
    this.#held = await this.#list();
    const missing = [...wanted].filter((ip) => !this.#held.has(ip));
    return missing.length === 0 ? undefined : `ip exited with ${code}: ${stderr.trim().slice(0, 500)}`;
  }

  /** Learns what an earlier run left. */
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

function placeOf(ip: string): { readonly prefix: number; readonly mark: string } {
  return familyOf(ip) === 'IPv4' ? { prefix: 32, mark: `label ${LABEL}` } : { prefix: 128, mark: 'preferred_lft 0' };
}
