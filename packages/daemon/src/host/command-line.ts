// Reads the flags of this process, and ends it for --help, --version, --check-flags and mistakes.
import { formatDuration, type Gated, messageOf, omit } from '@wherry/formats';
import { failureFlags, type Mitigated, mitigationsOf } from '../faults/mitigations.ts';
import { readBytes } from '../files/read-file.ts';
import type { Configurable, Configured } from '../flags/configure.ts';
import { checkFixed, describeFixed, type FixedFlags, fixedValues, specOfFixed } from '../flags/fixed-flags.ts';
import { describeFlags, FlagError, type FlagSpec, type FlagValues, flagValues, givenFlags } from '../flags/flags.ts';
import { asksForStandIn, type StandIn, standInFlags, withUpstreamDefaults } from '../flags/stand-in.ts';
import { translateArguments, UsageError, unknownEtcdVariables } from '../flags/upstream-syntax.ts';
import { inGoWording } from '../logging/go-wording.ts';
import { versionInfo, versionText } from '../ops/version.ts';
import { createLogger } from './pino-logger.ts';
import { platformName } from './platform-name.ts';
import { nameProcess } from './process-name.ts';
import { systemClock } from './system-clock.ts';

export interface CommandLine<S extends FlagSpec> extends Configurable {
  readonly flags: S;
  /** Without this field the daemon has no `--stand-in`. */
  readonly standIn?: StandIn;
  /** The daemon's `--feature-gates` are not those of Kubernetes, so it reads them itself. */
  readonly readsFeatureGates?: true;
  readonly fixedFlags?: FixedFlags;
  /**
   * Checks what the flags' kinds cannot, also for `--check-flags`.
   * @returns warnings
   * @throws Error
   */
  check?(flags: FlagValues<S>, gated: Gated): readonly string[];
}

const commonFlags = {
  v: {
    kind: 'integer',
    default: 2,
    min: 0,
    help: 'log verbosity; 4 or more enables debug lines, and text has each executed plan from 2',
  },
  'logging-format': {
    kind: 'string',
    default: 'json',
    choices: ['json', 'text'],
    help: "text is the form of upstream's program: klog's, or etcd's for the store",
  },
  'feature-gates': {
    kind: 'list',
    default: [],
    help: 'feature gates of Kubernetes, Name=true or Name=false; one that has no effect is warned of',
  },
  'check-flags': { kind: 'boolean', default: false, help: 'validate the other flags and exit' },
  'enable-fault-injection': {
    kind: 'string',
    optional: true,
    help: 'Unix socket on which to serve the fault injection API; for experiments only',
  },
  'fault-records': {
    kind: 'string',
    optional: true,
    help: "folder of the cluster's faults; the daemon applies those of the name that its fault injection socket has",
  },
  ...failureFlags,
} as const satisfies FlagSpec;

const VERSION_FLAG = /^--?version(=true|=raw)?$/;

const helpFlag = { help: { kind: 'boolean', default: false, help: '' } } as const satisfies FlagSpec;

export interface Settings<S extends FlagSpec> extends Configured<S & typeof commonFlags>, Mitigated {
  /** Every flag with its value, for `/flagz`. */
  readonly flagTexts: Readonly<Record<string, string>>;
}

/** @returns undefined if the daemon is not to run. The reason has then been printed, and the exit code set. */
export async function readCommandLine<S extends FlagSpec>(daemon: CommandLine<S>): Promise<Settings<S> | undefined> {
  const argv = process.argv.slice(2);
  const standIn = asksForStandIn(givenFlags(standInFlags, argv, process.env)) ? daemon.standIn : undefined;
  if (standIn !== undefined) {
    nameProcess(standIn.program, argv);
  }
  try {
    const outcome = await readSettings(daemon, standIn, argv);
    if (typeof outcome !== 'string') {
      return outcome;
    }
    process.stdout.write(outcome);
    // kubeadm and scripts parse the version on standard output, so it must be upstream's text and nothing else.
    const asksForVersion = daemon.standIn && argv.some((word) => VERSION_FLAG.test(word));
    if (asksForVersion) {
      process.stderr.write(`This is Wherry's ${daemon.standIn?.program}.\n`);
    }
  } catch (error) {
    process.exitCode = report(daemon.name, standIn, error);
  }
  return undefined;
}

/**
 * @returns the settings, or the text that was asked for
 * @throws UsageError, FlagError, or an Error that the program would log
 */
export async function readSettings<S extends FlagSpec>(
  daemon: CommandLine<S>,
  standIn: StandIn | undefined,
  argv: readonly string[],
): Promise<Settings<S> | string> {
  const { name, fixedFlags = { ignored: {}, refused: {} } } = daemon;
  const ownSpec: S & typeof commonFlags = { ...commonFlags, ...(daemon.standIn && standInFlags), ...daemon.flags };
  const unlisted = { ...specOfFixed(fixedFlags), ...helpFlag };
  const known = { ...unlisted, ...ownSpec };
  const args = standIn === undefined ? argv : translateArguments(standIn.program, known, argv, process.env);
  const given = givenFlags(known, args, omit(process.env, 'WHERRY_VERSION', 'WHERRY_HELP'));
  const listed = standIn === undefined ? ownSpec : withUpstreamDefaults(ownSpec, standIn, given);
  if (given.texts.has('help') || argv.includes('-h')) {
    // Kubernetes' programs describe a flag on its own line, so that `--help | grep FLAG` shows the description.
    const separator = standIn !== undefined && standIn.program !== 'etcd' ? '   ' : undefined;
    return `${standIn?.program ?? name}\n\n${describeFlags(listed, separator)}\n${describeFixed(fixedFlags)}`;
  }
  const version = daemon.standIn && given.texts.get('version')?.at(-1);
  if (version === 'true' || version === 'raw') {
    const ofKubernetes = versionText(versionInfo(platformName(), process.version), version === 'raw');
    return `${daemon.standIn?.version?.() ?? ofKubernetes}\n`;
  }
  standIn?.check?.((flag) => given.texts.get(flag)?.at(-1));
  const spec: S & typeof commonFlags = { ...unlisted, ...listed };
  const hasGates = given.texts.has('feature-gates') && !daemon.readsFeatureGates;
  const hasFiles = daemon.configFormat !== undefined && (given.texts.has('config') || given.texts.has('config-dir'));
  const configured: Configured<typeof spec> =
    hasGates || hasFiles
      ? (await import('../flags/configure.ts')).configure(spec, given, daemon, readBytes)
      : { flags: flagValues(spec, given) };
  const { flags } = configured;
  const mitigations = mitigationsOf(flags as FlagValues<typeof failureFlags>);
  const variables = standIn?.program === 'etcd' ? unknownEtcdVariables(known, process.env) : [];
  const warnings = [
    ...variables.map((variable) => `unrecognized environment variable ${variable}`),
    ...(configured.warnings ?? []),
    ...checkFixed(fixedFlags, flags),
    ...checkSettings(daemon, configured),
  ];
  if (flags['check-flags'] === true) {
    return warnings.map((warning) => `${name}: ${warning}\n`).join('');
  }
  return { ...configured, mitigations, warnings, flagTexts: flagTexts(spec, flags, fixedValues(fixedFlags)) };
}

/** The values as Go's pflag prints them. */
function flagTexts(
  spec: FlagSpec,
  values: Readonly<Record<string, unknown>>,
  fixed: Readonly<Record<string, unknown>>,
): Readonly<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const [name, { kind }] of Object.entries(spec)) {
    const value = values[name] ?? fixed[name] ?? '';
    if (kind === 'duration' && typeof value === 'number') {
      texts[name] = formatDuration(value);
    } else {
      texts[name] = kind === 'list' && name !== 'feature-gates' ? `[${value}]` : String(value);
    }
  }
  return texts;
}

/**
 * @returns warnings
 * @throws FlagError that names the files of the settings concerned
 */
function checkSettings<S extends FlagSpec>(
  daemon: Pick<CommandLine<S>, 'check'>,
  { flags, gates, locate = (problem) => problem }: Configured<S>,
): readonly string[] {
  try {
    return daemon.check?.(flags, { gates }) ?? [];
  } catch (error) {
    throw new FlagError((error instanceof FlagError ? error.problems : [messageOf(error)]).map(locate));
  }
}

/** @returns the exit code */
function report(name: string, standIn: StandIn | undefined, error: unknown): number {
  if (error instanceof UsageError) {
    process.stderr.write(`${error.message}\n`);
    return error.exitCode;
  }
  const problems = error instanceof FlagError ? error.problems : [messageOf(error)];
  if (standIn === undefined) {
    process.stderr.write(`${name}: ${problems.join(`\n${name}: `)}\nSee ${name} --help\n`);
    return 2;
  }
  const err = inGoWording(problems.length === 1 ? problems.join() : `[${problems.join(', ')}]`);
  const logger = createLogger(name, 'info', systemClock, { isText: true });
  if (standIn.program === 'etcd') {
    logger.warn({ err }, 'failed to verify flags');
  } else {
    logger.error({ err }, 'command failed');
  }
  return 1;
}
