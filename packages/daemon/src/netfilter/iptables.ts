import { type IptablesRules, isComplete, parseSaved, restoreScript } from './iptables-script.ts';
import { type CommandResult, isUnavailable, type Refusal, type RunCommand, refusalOf } from './run-command.ts';

type Family = 'IPv4' | 'IPv6';

/** In the order in which they are tried: the back end that the machine chose for itself comes first. */
const VARIANTS = ['iptables', 'iptables-nft', 'iptables-legacy'] as const;
export type IptablesVariant = (typeof VARIANTS)[number];

/** For the lock of the legacy back end. */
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

/** The chains of one address family whose names begin with a prefix. No other rule is changed. */
export class IptablesChains {
  readonly #run: RunCommand;
  readonly #program: string;
  readonly #prefix: string;
  /** Undefined: unknown, so the next write begins by reading. */
  #inForce: IptablesRules | undefined;

  constructor(run: RunCommand, variant: IptablesVariant, family: Family, prefix: string) {
    this.#run = run;
    this.#program = family === 'IPv4' ? variant : variant.replace('ip', 'ip6');
    this.#prefix = prefix;
  }

  /** Each table changes at once. @throws when the rules may not be in force */
  async write(wanted: IptablesRules): Promise<void> {
    const known = this.#inForce;
    this.#inForce = undefined;
    const script = restoreScript(known ?? (await this.#read()), wanted);
    if (script !== '') await this.#call('restore', ['-w', `${LOCK_WAIT_SECONDS}`, '--noflush'], script);
    this.#inForce = wanted;
  }

  /** Whether all that was last written is still there; if not, the next write restores it. */
  async isIntact(): Promise<boolean> {
    const known = this.#inForce;
    this.#inForce = undefined;
    if (known === undefined || !isComplete(await this.#read(), known)) return false;
    this.#inForce = known;
    return true;
  }

  /** Also what an earlier run left. Does nothing where this back end does not exist. */
  async remove(): Promise<void> {
    this.#inForce = undefined;
    try {
      await this.write(new Map());
    } catch (error) {
      if (!(error instanceof IptablesError && error.isUnavailable)) throw error;
    }
  }

  async #read(): Promise<IptablesRules> {
    return parseSaved(await this.#call('save', []), this.#prefix);
  }

  async #call(verb: 'save' | 'restore', flags: readonly string[], input?: string): Promise<string> {
    const program = `${this.#program}-${verb}`;
    const result = await this.#run([program, ...flags], input);
    if (result.code !== 0) throw new IptablesError(program, result);
    return result.stdout;
  }
}

/**
 * The first iptables that works on this machine. The samples are loaded into a chain that no packet enters, and removed:
 * the legacy back end's `--test` does not ask the kernel.
 * @param samples rules by table
 */
export async function findIptables(
  run: RunCommand,
  families: readonly Family[],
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
          if (!(await chains.isIntact())) throw new IptablesError(variant, UNREADABLE);
        } finally {
          await chains.remove();
        }
      }
      return variant;
    } catch (error) {
      if (!(error instanceof IptablesError)) throw error;
      if (!refusal.isInstalled && error.refusal.isInstalled) refusal = error.refusal;
    }
  }
  return refusal;
}

/** Removes the chains with this prefix from both families of every back end but that of `inUse`. */
export async function removeIptablesChains(run: RunCommand, prefix: string, inUse?: IptablesVariant): Promise<void> {
  const variants = inUse === undefined ? VARIANTS : [await otherBackEnd(run, inUse)];
  const failures: Error[] = [];
  for (const variant of variants) {
    for (const family of ['IPv4', 'IPv6'] as const) {
      await new IptablesChains(run, variant, family, prefix).remove().catch((error: Error) => failures.push(error));
    }
  }
  if (failures.length > 0) throw new AggregateError(failures, failures[0]?.message);
}

async function otherBackEnd(run: RunCommand, variant: IptablesVariant): Promise<IptablesVariant> {
  const { stdout } = await run([`${variant}-restore`, '--version']);
  return stdout.includes('nf_tables') ? 'iptables-legacy' : 'iptables-nft';
}
