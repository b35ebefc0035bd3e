import dns from 'node:dns';
import { basename } from 'node:path';
import type { Gated } from '@wherry/formats';
import { END_BACKOFFS_SIGNAL, withBackoffEnds } from '../clock/back-off.ts';
import type { Clock } from '../clock/clock.ts';
import { sharedLookup } from '../dns/shared-lookup.ts';
import type { FaultKind } from '../faults/fault.ts';
import { createFaultInjector, type FaultInjector } from '../faults/fault-injector.ts';
import { FaultRegistry } from '../faults/fault-registry.ts';
import { startFaultServer } from '../faults/fault-server.ts';
import { faultyClock } from '../faults/faulty-clock.ts';
import type { Mitigated } from '../faults/mitigations.ts';
import { faultRecordsIn } from '../faults/record-files.ts';
import { gateStates } from '../flags/feature-gates.ts';
import type { FlagSpec, FlagValues } from '../flags/flags.ts';
import { FATAL_EXIT_CODE, type Logger, type LogLevel } from '../logging/logger.ts';
import { createMetrics, type Metrics } from '../ops/metrics.ts';
import { KUBERNETES_VERSION, registerBuildInfo, versionInfo } from '../ops/version.ts';
import { ZPages } from '../ops/z-pages.ts';
import type { Random } from '../random/random.ts';
import { Scope } from '../scope/scope.ts';
import { type CommandLine, readCommandLine, type Settings } from './command-line.ts';
import { collectWhenIdle } from './idle-heap.ts';
import { guardOpenFiles } from './open-files.ts';
import { createLogger, withoutStack } from './pino-logger.ts';
import { platformName } from './platform-name.ts';
import { addProcessMetrics } from './process-metrics.ts';
import { systemClock } from './system-clock.ts';
import { systemRandom } from './system-random.ts';
import { notifySystemd } from './systemd.ts';
import { collectGarbage, leaveWebAssemblyUnoptimized, limitHeapGrowth } from './v8-flags.ts';

/** The dependencies that `runDaemon` injects into a daemon. */
export interface Host extends Mitigated, Gated {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Undefined without `--enable-fault-injection`, so the hooks then cost nothing. */
  readonly faults?: FaultInjector | undefined;
  /** `/flagz` and `/statusz`. Undefined for a daemon that is no component of Kubernetes. */
  readonly zPages?: ZPages | undefined;
  /** Closes on the first signal. A failure of work started directly in it ends the process. */
  readonly scope: Scope;
  /**
   * Shuts down gracefully and exits with `code`.
   * @param message that of the last log line, whose error is then the reason. By default the reason is the message.
   */
  exit(code: number, reason: string, message?: string): void;
  /** Re-executes the process at once, keeping its pid. For a leader that has lost its lease. */
  restart(reason: string): void;
}

export interface Daemon<S extends FlagSpec> extends CommandLine<S> {
  /** The fault kinds that it supports in addition to `link` and `clock`. */
  readonly faultKinds?: readonly FaultKind[];
  /**
   * The daemon keeps every pod of the cluster in memory, so its heap may get large. With `serving`, requests wait
   * during its garbage collections.
   */
  readonly cachesPods?: true | 'serving';
  /** The daemon's metrics include `kubernetes_build_info`, as those of upstream's components do. */
  readonly hasBuildInfo?: true;
  /** Like upstream's program, the daemon tells a systemd unit of the type `notify` when it has started. */
  readonly notifiesSystemd?: true;
  /** Returns the log level of a daemon that has a flag for it besides `--v`. */
  logLevel?(flags: FlagValues<S>): LogLevel;
  start(flags: FlagValues<S>, host: Host): Promise<void>;
}

/**
 * Runs a daemon as this process, with flags from argv, the environment and its configuration files. The first SIGTERM
 * or SIGINT closes its scope with a deadline; the second exits at once. A crash is logged and exits with 1.
 */
export function runDaemon<const S extends FlagSpec>(daemon: Daemon<S>): void {
  void readCommandLine(daemon).then((settings) => {
    if (settings !== undefined) {
      run(daemon, settings);
    }
  });
}

function run<S extends FlagSpec>(daemon: Daemon<S>, settings: Settings<S>): void {
  const { flags, flagTexts, gates, mitigations, warnings = [] } = settings;
  const verbosity = Number(flags['v']);
  const isText = flags['logging-format'] === 'text';
  const level = verbosity >= 4 ? 'debug' : (daemon.logLevel?.(flags) ?? 'info');
  const logger = createLogger(daemon.name, level, systemClock, { isText, omitsPlans: isText && verbosity < 2 });
  for (const warning of warnings) {
    logger.warn({}, warning);
  }
  const crash = (error: unknown, message: string): never => {
    logger.error({ err: error }, message);
    process.exit(1);
  };
  const scope = new Scope(daemon.name, logger, (work, error) => crash(error, `${work} failed`));
  let ending = false;
  const exit = (code: number, reason: string, message?: string): void => {
    if (ending) {
      return;
    }
    ending = true;
    logger.info({ reason, code }, 'stopping');
    setTimeout(
      () => crash(new Error(`still running ${scope.shutdownMsMax} ms after the stop request`), 'stop failed'),
      scope.shutdownMsMax,
    ).unref();
    const startedMs = systemClock.monotonicMs();
    void scope.close().then(() => {
      // The last lines and the errors are all that many readers see, so the cause of a failure is both.
      if (code === FATAL_EXIT_CODE) {
        logger.fatal?.({}, reason);
      } else if (message !== undefined) {
        logger.error({ err: reason }, message);
      } else if (code !== 0) {
        logger.error({}, reason);
      } else {
        logger.info({ code, tookMs: Math.round(systemClock.monotonicMs() - startedMs) }, 'stopped');
      }
      process.exit(code);
    });
  };
  const restart = (reason: string): void => {
    if (ending) {
      return;
    }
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
  const version = versionInfo(platformName(), process.version);
  if (daemon.hasBuildInfo) {
    registerBuildInfo(metrics, version);
  }
  const isComponent = daemon.standIn !== undefined && !daemon.readsFeatureGates;
  if (isComponent) {
    registerFeatureGates(metrics, daemon.name, flags['feature-gates'] as string[]);
  }
  const faultSocket = flags['enable-fault-injection'] as string | undefined;
  const faultFolder = flags['fault-records'] as string | undefined;
  const faults =
    faultSocket === undefined ? undefined : enableFaultInjection(daemon, faultSocket, faultFolder, logger, scope);
  const { clock, endBackoffs } = withBackoffEnds(
    faults === undefined ? systemClock : faultyClock(systemClock, faults.registry),
  );
  process.on(END_BACKOFFS_SIGNAL, endBackoffs);
  const host: Host = {
    clock,
    random: systemRandom,
    logger,
    metrics,
    faults,
    gates,
    zPages: isComponent ? new ZPages({ name: daemon.name, flags: flagTexts, gates, version, clock }) : undefined,
    mitigations,
    scope,
    exit,
    restart,
  };
  leaveWebAssemblyUnoptimized();
  collectWhenIdle(collectGarbage, daemon.cachesPods === true);
  if (daemon.cachesPods !== undefined) {
    limitHeapGrowth();
  }
  guardOpenFiles({ clock: systemClock, logger, scope });
  // Process-wide, like the thread pool it protects: every socket without its own `lookup` uses this.
  Object.assign(dns, { lookup: sharedLookup(dns.lookup, systemClock) });
  if (daemon.hasBuildInfo) {
    logger.info({ version: KUBERNETES_VERSION }, 'Starting');
  }
  const onStarted = (): void => {
    if (daemon.notifiesSystemd && process.env['NOTIFY_SOCKET'] && !ending) {
      notifySystemd('READY=1').catch((error: unknown) => logger.error({ err: error }, 'cannot notify systemd'));
    }
  };
  daemon.start(flags, host).then(onStarted, (error: unknown) => {
    if (ending) {
      return;
    }
    if (daemon.standIn?.program !== 'etcd') {
      crash(withoutStack(error), 'command failed');
    }
    logger.fatal?.({ err: withoutStack(error) }, 'discovery failed');
    process.exit(1);
  });
}

function registerFeatureGates(metrics: Metrics, daemon: string, items: readonly string[]): void {
  const gauge = metrics.gauge('kubernetes_feature_enabled', 'Whether the daemon has the feature of a gate', [
    'name',
    'stage',
  ]);
  for (const { isOn, ...labels } of gateStates(daemon, items)) {
    gauge.set(labels, isOn ? 1 : 0);
  }
}

function enableFaultInjection(
  daemon: Pick<Daemon<FlagSpec>, 'name' | 'faultKinds'>,
  socket: string,
  folder: string | undefined,
  logger: Logger,
  scope: Scope,
): FaultInjector {
  const registry = new FaultRegistry(systemClock, systemRandom);
  // For a sender that has only a shell. A process that has not got this far ignores the signal.
  process.on('SIGWINCH', () => registry.refresh());
  if (folder !== undefined) {
    registry.follow(faultRecordsIn(folder, basename(socket, '.sock'), logger), logger);
  }
  const kinds = new Set<FaultKind>(['link', 'clock', ...(daemon.faultKinds ?? [])]);
  scope.run('fault server', async () => {
    const close = await startFaultServer({ socket, registry, kinds, daemon: daemon.name, logger });
    scope.onClose(close);
    // Nobody could tell it of a change before it listened.
    registry.refresh();
  });
  logger.warn({ socket }, 'fault injection is enabled');
  return createFaultInjector(socket, { registry, clock: systemClock, random: systemRandom, logger });
}
