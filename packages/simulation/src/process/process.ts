import type { ReflectedCache } from '@wherry/client';
import {
  declareWait,
  type FaultRecords,
  FaultRegistry,
  failureFlags,
  faultyClock,
  type Health,
  type Host,
  logWaitFromNow,
  type Mitigated,
  mitigationsOf,
  parseFlags,
  Scope,
  seededRandom,
  type Timer,
} from '@wherry/daemon';
import type { Gates } from '@wherry/formats';
import { messageOf } from '@wherry/formats';
import {
  type DaemonExit,
  EXITED_MESSAGE,
  type Hold,
  KILLED_CODE,
  OOM_KILLED,
  RESTARTING_MESSAGE,
  type Restarts,
  restartDelayMs,
} from '@wherry/presets';
import { Budget, type Limits } from '../capacity/budget.ts';
import { costsOf } from '../capacity/costs.ts';
import type { NetworkHost } from '../network/network.ts';
import { Life } from '../time/life.ts';
import { takeGates } from './gates.ts';
import { jsonLogger, Log } from './log.ts';
import { portableMetrics } from './metrics.ts';
import type { World } from './world.ts';

const DAEMON_START = declareWait({
  id: 'daemon-start',
  kind: 'queue',
  reason: 'a daemon started',
  upstream: {
    source: 'cmd/kube-apiserver/apiserver.go, main, and the main function of each other program',
    length: 'under half a second of computing',
  },
  standing: { kind: 'checked', experiment: 'daemon-starts' },
});

/** `wherry up` kills a daemon that still runs this long after SIGTERM. */
const KILL_AFTER_MS = 12_000;

/** How to run one daemon of a simulated cluster. */
export interface DaemonSpec {
  /** The name is the same as in a real cluster, such as `store-2` or `kubelet-node-1`. */
  readonly name: string;
  readonly kind: string;
  /** The node that it runs on. */
  readonly node?: string;
  /**
   * The daemon's machine in kubeadm's topology. A daemon with neither `node` nor `machine` has a machine of its own.
   */
  readonly machine?: string;
  /** The `host:port` of each listener. */
  readonly addresses: readonly string[];
  readonly args: readonly string[];
  /** The counterpart of the daemon's `main.ts`. A rejection is a crash. */
  run(args: readonly string[], host: SimulatedHost): Promise<void>;
}

/** One lifetime of a simulated daemon. */
export interface SimulatedHost extends Host, NetworkHost {
  readonly name: string;
  readonly world: World;
  readonly logger: Host['logger'];
  readonly linkFaults: FaultRegistry;
  readonly budget: Budget;
  /** The caches that its reflectors fill now. */
  readonly caches: ReadonlySet<ReflectedCache>;
  onReflect(cache: ReflectedCache): void;
  /** Set from the command line before `DaemonSpec.run`. */
  mitigations?: Mitigated['mitigations'];
  gates?: Gates | undefined;
  /** Whether `DaemonSpec.run` has completed. */
  hasStarted?: true;
  /** Set by the daemon when it has health checks. */
  health?: Health;
  /** Writes a line to its log, as standard output would. */
  print(line: string): void;
  /**
   * Ends the process at once, as an uncaught error does.
   * @param what the message of its last log line
   */
  crash(error: unknown, what?: string): void;
}

export type ProcessState = 'running' | 'paused' | 'gone';

/** A daemon across its restarts. It can be killed or paused between any two events. */
export class SimulatedProcess {
  /** A change takes effect at the next start. */
  spec: DaemonSpec;
  /** Undefined while it is gone. */
  host: SimulatedHost | undefined;
  readonly log = new Log();
  /** These functions are called each time the process dies. */
  readonly onEnd = new Set<(host: SimulatedHost) => void>();
  /** The daemon's part of the cluster's faults, which applies to each of its processes. */
  faults: (FaultRecords & { hold(): Hold | undefined }) | undefined;
  readonly #world: World;
  #startedMs = 0;
  #restarts = 0;
  #lastExit: DaemonExit | undefined;
  #backOff: Timer | undefined;
  #limits: Limits = {};

  constructor(world: World, spec: DaemonSpec) {
    this.#world = world;
    this.spec = spec;
  }

  get name(): string {
    return this.spec.name;
  }

  get machine(): string {
    return this.spec.node ?? this.spec.machine ?? this.name;
  }

  get state(): ProcessState {
    if (this.host === undefined) {
      return 'gone';
    }
    return this.host.life.isRunning ? 'running' : 'paused';
  }

  /** The memory use according to the table of costs. The object is empty while the process is gone. */
  get memory(): { readonly memoryBytes?: number } {
    return this.host === undefined ? {} : { memoryBytes: this.host.budget.memoryBytes };
  }

  get restarts(): Restarts {
    if (this.#lastExit === undefined) {
      return {};
    }
    return { restarts: this.#restarts, lastExit: this.#lastExit, backingOff: this.#backOff !== undefined };
  }

  /**
   * Does nothing if the process exists, or a fault keeps it down.
   * @param clockRate see `Life`
   */
  start(clockRate = 1): void {
    if (this.host !== undefined || this.faults?.hold()?.state === 'gone') {
      return;
    }
    this.#cancelRestart();
    this.#restarts = 0;
    this.#lastExit = undefined;
    this.#begin(clockRate);
  }

  #begin(clockRate = 1): void {
    this.#startedMs = this.#world.clock.now();
    const host = this.#newHost(new Life(this.#world.timeline, clockRate));
    this.host = host;
    this.#note('starts');
    const { run, args } = this.spec;
    const { budget } = host;
    budget.setLimits(this.#limits);
    const begin = async (): Promise<void> => {
      host.mitigations = mitigationsOf(parseFlags(failureFlags, args.filter(isFailureFlag)));
      if (budget.isLimited) {
        await budget.spend(budget.costs.startMs);
      } else if (this.spec.kind !== 'apiserver') {
        // The API server waits for this itself, with its port open.
        logWaitFromNow(host.logger, { ...DAEMON_START, ms: budget.costs.startMs });
        await host.life.sleep(budget.costs.startMs);
      }
      const { rest, gates, warnings = [] } = takeGates(this.spec.kind, args);
      host.gates = gates;
      for (const warning of warnings) {
        host.logger.warn({}, warning);
      }
      const ownArgs = rest.filter((arg) => !isFailureFlag(arg));
      await run(ownArgs, host);
      host.hasStarted = true;
    };
    host.life.setTimer(0, () => host.scope.run('start', begin));
    if (this.faults?.hold()?.state === 'paused') {
      this.pause();
    }
  }

  /** Acts like SIGKILL. What the process has already sent may still take effect. */
  kill(): void {
    this.#cancelRestart();
    const { host } = this;
    if (host === undefined) {
      return;
    }
    this.host = undefined;
    this.#note('dies');
    host.life.end();
    this.#world.network.ended(host.life);
    host.linkFaults.clearAll();
    for (const listener of [...this.onEnd]) {
      listener(host);
    }
  }

  /** Acts like SIGTERM, or with a `code` like an exit of the process itself. Resolves when the process is gone. */
  async stop(reason = 'SIGTERM', code = 0, message?: string): Promise<void> {
    this.#cancelRestart();
    const { host } = this;
    if (host === undefined) {
      return;
    }
    host.logger.info({ reason }, 'stopping');
    await Promise.race([
      host.scope.close(),
      this.#world.clock.sleep(Math.min(host.scope.shutdownMsMax, KILL_AFTER_MS)),
    ]);
    if (this.host !== host) {
      return;
    }
    if (message !== undefined) {
      host.logger.error({ err: reason }, message);
    } else if (code !== 0) {
      host.logger.error({}, reason);
    }
    this.#exit(code, reason);
  }

  /** Ends the process, and starts it again after a back-off if the code tells of a failure. */
  #exit(code: number, reason: string): void {
    this.kill();
    if (code === 0) {
      return;
    }
    const { clock } = this.#world;
    const delayMs = restartDelayMs(this.#lastExit, clock.now() - this.#startedMs);
    this.#lastExit = { code, reason, atMs: clock.now(), delayMs };
    const logger = jsonLogger(this.spec.kind, clock, (line) => this.#print(line));
    logger.error({ code, reason, delayMs }, EXITED_MESSAGE);
    this.#backOff = clock.setTimer(delayMs, () => {
      this.#backOff = undefined;
      this.#restarts++;
      logger.info({ restarts: this.#restarts }, RESTARTING_MESSAGE);
      this.#begin();
    });
  }

  #cancelRestart(): void {
    this.#backOff?.cancel();
    this.#backOff = undefined;
  }

  #print(line: string): void {
    this.log.write(line);
    this.#world.trace.line(`${this.name}  ${line}`);
  }

  /** The limits also apply to its later processes. An undefined one ends. */
  limit(change: Limits): void {
    this.#limits = { ...this.#limits, ...change };
    this.host?.budget.setLimits(this.#limits);
  }

  pause(): void {
    this.#note('is paused');
    this.host?.budget.setPaused(true);
    this.host?.life.pause();
  }

  resume(): void {
    this.#note('resumes');
    this.host?.life.resume();
    this.host?.budget.setPaused(false);
  }

  #note(what: string): void {
    this.#world.idle?.wake();
    this.#world.trace.line(`${this.name}  ${what}`);
  }

  #newHost(life: Life): SimulatedHost {
    const { name, machine } = this;
    const world = this.#world;
    const random = seededRandom(world.random.integer(2 ** 32));
    const print = (line: string): void => {
      if (!life.isDead) {
        this.#print(line);
      }
    };
    const logger = jsonLogger(this.spec.kind, world.clock, print);
    const crash = (error: unknown, what = 'uncaught exception'): void => {
      if (life.isDead) {
        return;
      }
      logger.error({ err: error }, what);
      this.#exit(1, `${what}: ${messageOf(error)}`);
      world.onCrash(name, error);
    };
    const registry = new FaultRegistry(world.clock, random);
    if (this.faults !== undefined) {
      registry.follow(this.faults, logger);
    }
    registry.onChange(() => world.network.faultsChanged(life));
    const routine = world.idle?.clockOf(life);
    const caches = new Set<ReflectedCache>();
    const host: SimulatedHost = {
      name,
      machine,
      world,
      life,
      random,
      logger,
      print,
      routine,
      clock: { ...faultyClock(life, registry), ...(routine && { routine: faultyClock(routine, registry) }) },
      metrics: portableMetrics(),
      scope: new Scope(name, logger, (work, error) => crash(error, `${work} failed`)),
      linkFaults: registry,
      budget: new Budget(life, costsOf(this.spec.kind), () => this.#exit(KILLED_CODE, OOM_KILLED)),
      faults: { registry, connect: refuseSocket },
      caches,
      onReflect(cache) {
        caches.add(cache);
        cache.signal.addEventListener('abort', () => caches.delete(cache), { once: true });
        for (const observer of world.observers ?? []) {
          observer.onReflect(host, cache);
        }
      },
      crash,
      exit: (code, reason, message) => {
        if (!life.isDead) {
          void this.stop(reason, code, message);
        }
      },
      restart: (reason) => {
        if (life.isDead) {
          return;
        }
        logger.info({ reason }, 'starting anew');
        this.kill();
        this.#begin();
      },
    };
    return host;
  }
}

/** `runDaemon` reads these flags for a real daemon. */
const isFailureFlag = (arg: string): boolean => /^--(failures|mitigation)=/.test(arg);

function refuseSocket(): never {
  throw new Error('A simulated daemon cannot open a real socket');
}
