import type { BooleanFlag, Flag, FlagSpec, FlagValue, GivenFlags } from './flags.ts';

/** How a daemon runs with `--stand-in`, in the place of one of upstream's programs. */
export interface StandIn {
  /** The name of upstream's program, for example `etcd`. */
  readonly program: string;
  /** What `--version` prints, if not the version of Kubernetes. */
  version?(): string;
  /** The defaults of upstream's program, where they differ from the daemon's own. */
  defaults?(given: GivenFlags): Readonly<Record<string, FlagValue>>;
  /**
   * Refuses a command line that this program refuses, and that the daemon itself would take or refuse in other words.
   * @param given returns the last text of a flag; undefined if it was not given
   * @throws UsageError, or an Error that the program would log
   */
  check?(given: (name: string) => string | undefined): void;
}

export const standInFlags = {
  'stand-in': {
    kind: 'boolean',
    default: false,
    help: "run in the place of upstream's program, with its name and its defaults",
  },
  version: { kind: 'boolean', default: false, help: 'print the version that it implements, and exit' },
} as const satisfies FlagSpec;

/**
 * A flag for a behaviour of upstream's program that does not suit a daemon of `wherry up`, or one started by hand. It is
 * off by default, and on with `--stand-in`. Code asks for this flag, and never whether the daemon stands in.
 */
export function standInOption(help: string): Omit<BooleanFlag, 'optional'> {
  return { kind: 'boolean', default: false, isOfStandIn: true, help: `${help}; on with --stand-in` };
}

function standInOptionsOf(spec: FlagSpec): Readonly<Record<string, true>> {
  const options = Object.entries(spec).filter(([, flag]) => flag.kind === 'boolean' && flag.isOfStandIn);
  return Object.fromEntries(options.map(([name]) => [name, true]));
}

export const asksForStandIn = (given: GivenFlags): boolean => given.texts.get('stand-in')?.at(-1) === 'true';

/** The same flags with the defaults of upstream's program. Files and the command line still override them. */
export function withUpstreamDefaults<S extends FlagSpec>(spec: S, standIn: StandIn, given: GivenFlags): S {
  const changed: Record<string, Flag> = {};
  const logging = 'logging-format' in spec ? { 'logging-format': 'text', v: 0 } : {};
  const defaults = { ...logging, ...standInOptionsOf(spec), ...standIn.defaults?.(given) };
  for (const [name, value] of Object.entries(defaults)) {
    const flag = spec[name];
    if (flag === undefined) {
      throw new Error(`${standIn.program} has a default for the unknown flag --${name}`);
    }
    changed[name] = { ...flag, default: value } as Flag;
  }
  return { ...spec, ...changed };
}
