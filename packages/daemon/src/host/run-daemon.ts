import dns from 'node:dns';
import { messageOf, omit } from '@wherry/formats';
import type { Clock } from '../clock/clock.ts';
import { sharedLookup } from '../dns/shared-lookup.ts';
import type { FaultKind } from '../faults/fault.ts';
import { createFaultInjector, type FaultInjector } from '../faults/fault-injector.ts';
import { FaultRegistry } from '../faults/fault-registry.ts';
import { startFaultServer } from '../faults/fault-server.ts';
import { faultyClock } from '../faults/faulty-clock.ts';
import { failureFlags, type Mitigated, mitigationsOf } from '../faults/mitigations.ts';
import type { Configurable, Configured } from '../flags/configure.ts';
import { describeFlags, FlagError, type FlagSpec, type FlagValues, flagValues, givenFlags } from '../flags/flags.ts';
import { asksForStandIn, type StandIn, standInFlags, withUpstreamDefaults } from '../flags/stand-in.ts';
import type { Logger, LogLevel } from '../logging/logger.ts';
import { createMetrics, type Metrics } from '../ops/metrics.ts';
import { registerBuildInfo, versionInfo, versionText } from '../ops/version.ts';
import type { Random } from '../random/random.ts';
import { Scope } from '../scope/scope.ts';
import { collectWhenIdle } from './idle-heap.ts';
import { createLogger } from './pino-logger.ts';
import { platformName } from './platform-name.ts';
import { addProcessMetrics } from './process-metrics.ts';
import { nameProcess } from './process-name.ts';
import { systemClock } from './system-clock.ts';
import { systemRandom } from './system-random.ts';
import { collectGarbage, leaveWebAssemblyUnoptimized, limitHeapGrowth } from './v8-flags.ts';

/** The dependencies that `runDaemon` injects into a daemon. */
export interface Host extends Mitigated {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Undefined without `--enable-fault-injection`, so the hooks then cost nothing. */
  readonly faults?: FaultInjector | undefined;
  /** Those of the daemon's `featureGates` that are switched off. */
  readonly disabledGates?: ReadonlySet<string> | undefined;
  /** It runs with `--stand-in`, in the place of upstream's program. */
  readonly standsIn?: boolean | undefined;
  /** Closes on the first signal. A failure of work started directly in it ends the process. */
  readonly scope: Scope;
  /** Shuts down gracefully and exits with `code`. */
  exit(code: number, reason: string): void;
  /** Re-executes the process at once, keeping its pid. For a leader that has lost its lease. */
  restart(reason: string): void;
}

export interface Daemon<S extends FlagSpec> extends Configurable {
  /** Upstream's component name, for example `kube-scheduler`. */
  readonly name: string;
  readonly flags: S;
  /** Without it the daemon has no `--stand-in`. */
  readonly standIn?: StandIn;
  /** Its `--feature-gates` are not those of Kubernetes, so it reads them itself. */
  readonly readsFeatureGates?: true;
  /** The fault kinds that it supports in addition to `link` and `clock`. */
  readonly faultKinds?: readonly FaultKind[];
  /** It keeps every pod of the cluster in memory, so its heap may get large. With `serving`, requests wait during its pauses. */
  readonly cachesPods?: true | 'serving';
  /** Its metrics include `kubernetes_build_info`, as those of upstream's components do. */
  readonly hasBuildInfo?: true;
  /**
   * Checks what the flags' kinds cannot, also for `--check-flags`.
   * @returns warnings
   * @throws Error
   */
  check?(flags: FlagValues<S>, disabledGates: ReadonlySet<string> | undefined): readonly string[];
  start(flags: FlagValues<S>, host: Host): Promise<void>;
}

/** The host of this process. Only the functions of deprecated.ts read it; all other code is given its `Host`. */
export let runningHost: Host | undefined;

const commonFlags = {
  v: { kind: 'integer', default: 2, min: 0, max: 10, help: 'log verbosity; 4 or more enables debug lines' },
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
  ...failureFlags,
} as const satisfies FlagSpec;

/**
 * Runs a daemon as this process, with flags from argv, the environment and its configuration files. The first SIGTERM
 * or SIGINT closes its scope with a deadline; the second exits at once. A crash is logged and exits with 1.
 */
export function runDaemon<const S extends FlagSpec>(daemon: Daemon<S>): void {
  const argv = process.argv.slice(2);
  const ownSpec: S & typeof commonFlags = { ...commonFlags, ...(daemon.standIn && standInFlags), ...daemon.flags };
  const given = givenFlags(ownSpec, argv, omit(process.env, 'WHERRY_VERSION'));
  const standIn = asksForStandIn(given) ? daemon.standIn : undefined;
  const spec = standIn === undefined ? ownSpec : withUpstreamDefaults(ownSpec, standIn, given);
  if (standIn !== undefined) nameProcess(standIn.program, argv);
  if (argv.includes('--help') || argv.includes('-h')) {
    process.stdout.write(`${daemon.name}\n\n${describeFlags(spec)}\n`);
    return;
  }
  const version = daemon.standIn && given.texts.get('version')?.at(-1);
  if (version === 'true' || version === 'raw') {
    const ofKubernetes = versionText(versionInfo(platformName(), process.version), version === 'raw');
    process.stdout.write(`${daemon.standIn?.version?.() ?? ofKubernetes}\n`);
    return;
  }
  const sources = [
    ...(daemon.readsFeatureGates ? [] : ['feature-gates']),
    ...(daemon.configFormat === undefined ? [] : ['config', 'config-dir']),
  ];
  if (sources.some((name) => given.texts.has(name)))
    void import('../flags/configure.ts').then(({ configure }) => run(daemon, () => configure(spec, given, daemon)));
  else run(daemon, () => ({ flags: flagValues(spec, given) }));
}

function run<S extends FlagSpec>(daemon: Daemon<S>, read: () => Configured<S & typeof commonFlags>): void {
  const { flags, disabledGates, mitigations, warnings = [] } = readOrExit(daemon, read);
  if (flags['check-flags'] === true) {
    for (const warning of warnings) process.stdout.write(`${daemon.name}: ${warning}\n`);
    process.exit(0);
  }
  const level: LogLevel = Number(flags['v']) >= 4 ? 'debug' : 'info';
  const logger = createLogger(daemon.name, level);
  for (const warning of warnings) logger.warn({}, warning);
  const crash = (error: unknown, message: string): never => {
    logger.error({ err: error }, message);
    process.exit(1);
  };
  const scope = new Scope(daemon.name, logger, (work, error) => crash(error, `${work} failed`));
  let ending = false;
  const exit = (code: number, reason: string): void => {
    if (ending) return;
    ending = true;
    logger.info({ reason, code }, 'stopping');
    setTimeout(
      () => crash(new Error(`still running ${scope.shutdownMsMax} ms after the stop request`), 'stop failed'),
      scope.shutdownMsMax,
    ).unref();
    const startedMs = systemClock.monotonicMs();
    void scope.close().then(() => {
      logger.info({ code, tookMs: Math.round(systemClock.monotonicMs() - startedMs) }, 'stopped');
      process.exit(code);
    });
  };
  const restart = (reason: string): void => {
    if (ending) return;
    logger.info({ reason }, 'starting anew');
    process.execve?.(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1)], process.env);
    exit(1, reason);
  };
  for (const name of ['SIGTERM', 'SIGINT'] as const) {
    process.on(name, () => (ending ? process.exit(130) : exit(0, name)));
  }
  process.on('uncaughtException', (error) => crash(error, 'uncaught exception'));
  process.on('unhandledRejection', (error) => crash(error, 'unhandled rejection'));
  const metrics = createMetrics();
  addProcessMetrics(metrics.registry);
  if (daemon.hasBuildInfo) registerBuildInfo(metrics, versionInfo(platformName(), process.version));
  const faultSocket = flags['enable-fault-injection'] as string | undefined;
  const faults = faultSocket === undefined ? undefined : enableFaultInjection(daemon, faultSocket, logger, scope);
  const clock = faults === undefined ? systemClock : faultyClock(systemClock, faults.registry);
  const host: Host = {
    clock,
    random: systemRandom,
    logger,
    metrics,
    faults,
    disabledGates,
    mitigations,
    standsIn: flags['stand-in'] === true,
    scope,
    exit,
    restart,
  };
  runningHost = host;
  leaveWebAssemblyUnoptimized();
  collectWhenIdle(collectGarbage, daemon.cachesPods === true);
  if (daemon.cachesPods !== undefined) limitHeapGrowth();
  // Process-wide, like the thread pool it protects: every socket without its own `lookup` uses this.
  Object.assign(dns, { lookup: sharedLookup(dns.lookup, systemClock) });
  daemon.start(flags, host).catch((error: unknown) => {
    if (!ending) crash(error, 'start failed');
  });
}

function enableFaultInjection(
  daemon: Pick<Daemon<FlagSpec>, 'name' | 'faultKinds'>,
  socket: string,
  logger: Logger,
  scope: Scope,
): FaultInjector {
  const registry = new FaultRegistry(systemClock, systemRandom);
  const kinds = new Set<FaultKind>(['link', 'clock', ...(daemon.faultKinds ?? [])]);
  scope.run('fault server', async () => {
    const close = await startFaultServer({ socket, registry, kinds, daemon: daemon.name, logger });
    scope.onClose(close);
  });
  logger.warn({ socket }, 'fault injection is enabled');
  return createFaultInjector(registry, socket, systemClock, systemRandom);
}

function readOrExit<S extends FlagSpec, C extends Configured<S>>(daemon: Daemon<S>, read: () => C): C & Mitigated {
  try {
    const configured = read();
    const { flags, disabledGates, warnings = [] } = configured;
    const mitigations = mitigationsOf(flags as FlagValues<typeof failureFlags>);
    return { ...configured, mitigations, warnings: [...warnings, ...(daemon.check?.(flags, disabledGates) ?? [])] };
  } catch (error) {
    const { name } = daemon;
    const problems = error instanceof FlagError ? error.problems : [messageOf(error)];
    process.stderr.write(`${name}: ${problems.join(`\n${name}: `)}\nSee ${name} --help\n`);
    process.exit(2);
  }
}
