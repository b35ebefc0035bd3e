import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { type ChainPrefix, type IptablesRules, isComplete, parseSaved, restoreScript } from './iptables-script.ts';
import { type CommandResult, isUnavailable, type Refusal, type RunCommand, refusalOf } from './run-command.ts';

/** The variants are probed in this order. The machine's default backend comes first. */
const VARIANTS = ['iptables', 'iptables-nft', 'iptables-legacy'] as const;
export type IptablesVariant = (typeof VARIANTS)[number];

/** How long to wait for the legacy backend's xtables lock. */
const LOCK_WAIT_SECONDS = 5;

const UNREADABLE = { code: 1, stdout: '', stderr: 'it does not list the rules that it has loaded' };

class IptablesError extends Error {
  override readonly name = 'IptablesError';
  readonly refusal: Refusal;
  readonly isUnavailable: boolean;

  constructor(program: string, result: CommandResult) {
    const refusal = refusalOf(program, result);
    super(refusal.reason);
    this.refusal = refusal;
    this.isUnavailable = isUnavailable(result);
  }
}

/** Manages the chains of one address family whose names begin with a prefix. Other rules are left alone. */
export class IptablesChains {
  readonly #run: RunCommand;
  readonly #program: string;
  readonly #prefix: ChainPrefix;
  /** The rules last written. Undefined if unknown; the next write then reads them first. */
  #applied: IptablesRules | undefined;

  constructor(run: RunCommand, variant: IptablesVariant, family: IpFamily, prefix: ChainPrefix) {
    this.#run = run;
    this.#program = family === 'IPv4' ? variant : variant.replace('ip', 'ip6');
    this.#prefix = prefix;
  }

  /**
   * Each table is updated atomically.
   * @throws if the rules may not be applied
   */
  async write(wanted: IptablesRules): Promise<void> {
    const known = this.#applied;
    this.#applied = undefined;
    const script = restoreScript(known ?? (await this.#read()), wanted);
    if (script !== '') {
      await this.#call('restore', ['-w', `${LOCK_WAIT_SECONDS}`, '--noflush'], script);
    }
    this.#applied = wanted;
  }

  /** Whether the rules last written are still present. If not, the next write restores them. */
  async isIntact(): Promise<boolean> {
    const known = this.#applied;
    this.#applied = undefined;
    if (known === undefined || !isComplete(await this.#read(), known)) {
      return false;
    }
    this.#applied = known;
    return true;
  }

  /** Removes the chains, including those of an earlier run. Does nothing if this backend is unavailable. */
  async remove(): Promise<void> {
    this.#applied = undefined;
    try {
      await this.write(new Map());
    } catch (error) {
      if (!(error instanceof IptablesError && error.isUnavailable)) {
        throw error;
      }
    }
  }

  async #read(): Promise<IptablesRules> {
    return parseSaved(await this.#call('save', []), this.#prefix);
  }

  async #call(verb: 'save' | 'restore', flags: readonly string[], input?: string): Promise<string> {
    const program = `${this.#program}-${verb}`;
    const result = await this.#run([program, ...flags], input);
    if (result.code !== 0) {
      throw new IptablesError(program, result);
    }
    return result.stdout;
  }
}

/**
 * Finds the first iptables variant that works. Sample rules are loaded into an unreferenced chain and removed again,
 * because the legacy backend's `--test` does not consult the kernel.
 * @param samples rules by table
 */
export async function findIptables(
  run: RunCommand,
  families: readonly IpFamily[],
  prefix: string,
  samples: Readonly<Record<string, readonly string[]>>,
): Promise<IptablesVariant | Refusal> {
  const chain = `${prefix}PROBE`;
  const rules: IptablesRules = new Map(
    Object.entries(samples).map(([table, sample]) => [table, { chains: new Map([[chain, sample]]), jumps: [] }]),
  );
  let refusal: Refusal = { isInstalled: false, reason: 'iptables is not installed' };
  for (const variant of VARIANTS) {
    try {
      for (const family of families) {
        const chains = new IptablesChains(run, variant, family, chain);
        try {
          await chains.write(rules);
          // iptables-nft does not print a table that also holds rules written by nft.
          if (!(await chains.isIntact())) {
            throw new IptablesError(variant, UNREADABLE);
          }
        } finally {
          await chains.remove();
        }
      }
      return variant;
    } catch (error) {
      if (!(error instanceof IptablesError)) {
        throw error;
      }
      if (!refusal.isInstalled && error.refusal.isInstalled) {
        refusal = error.refusal;
      }
    }
  }
  return refusal;
}

/** Removes the chains with this prefix from both families of every backend except that of `inUse`. */
export async function removeIptablesChains(
  run: RunCommand,
  prefix: ChainPrefix,
  inUse?: IptablesVariant,
): Promise<void> {
  const variants = inUse === undefined ? VARIANTS : [await otherBackend(run, inUse)];
  const failures: Error[] = [];
  for (const variant of variants) {
    for (const family of IP_FAMILIES) {
      await new IptablesChains(run, variant, family, prefix).remove().catch((error: Error) => failures.push(error));
    }
  }
  if (failures.length > 0) {
    throw new AggregateError(failures, failures[0]?.message);
  }
}

async function otherBackend(run: RunCommand, variant: IptablesVariant): Promise<IptablesVariant> {
  const { stdout } = await run([`${variant}-restore`, '--version']);
  return stdout.includes('nf_tables') ? 'iptables-legacy' : 'iptables-nft';
}
