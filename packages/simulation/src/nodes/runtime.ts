import type { Clock } from '@wherry/daemon';
import {
  type ContainerLog,
  type ContainerSpec,
  containerNamed,
  type ExecResult,
  HollowRuntime,
  type HollowUsage,
  hasHollowBehaviour,
  type ImageInfo,
  type PodIdentity,
  type RuntimeContainer,
  RuntimeError,
  type RuntimeHint,
  type SandboxSpec,
} from '@wherry/kubelet';
import { KILLED_CODE, OOM_KILLED } from '@wherry/presets';
import { drawRuntimeMs, type RuntimeOperation } from '../capacity/runtime-times.ts';
import { unknownImage } from '../containers/foresee.ts';
import { imageOf, pullFailure, sampleOf } from '../containers/images.ts';
import type { NetworkHost } from '../network/network.ts';
import type { World } from '../process/world.ts';
import { resolvePath } from '../sh/files.ts';
import { NotSimulated } from '../sh/process.ts';
import type { Life } from '../time/life.ts';
import { ContainerRun } from './container-run.ts';
import { NODE_CPU_MILLIS, type PodNetwork, type Sandbox } from './sandbox.ts';
import { NodeDisk } from './volumes.ts';

export interface NodeRuntimeOptions {
  readonly world: World;
  readonly node: string;
  readonly nodeIp: string;
  /** The timers of this clock end when the node loses power. */
  readonly clock: Clock;
  readonly network: (sandbox: Sandbox, host: NetworkHost) => PodNetwork;
  /**
   * Called when a container starts.
   * @returns what to call when it ends
   */
  readonly onRun: (id: string, spec: ContainerSpec) => () => void;
}

interface Container {
  readonly run: ContainerRun;
  readonly terminationPath: string;
  /** What was said of it in an event. */
  readonly reported: Set<string>;
  /** This is set while the container runs. */
  onExit?: (() => void)[] | undefined;
}

/** Node.js takes about this long to start. */
const PROGRAM_START_MS = 50;
const EXEC_OUTPUT_CHARACTERS_MAX = 16 << 10;
const REPORTS_MAX = 10;
const SAMPLE_IMAGE_BYTES = 130 << 20;
/** Docker refuses a lower memory limit. */
const MEMORY_LIMIT_BYTES_MIN = 6 << 20;
/** With a lower limit, Node.js is killed while it starts. */
const SAMPLE_MEMORY_BYTES_MIN = 15 << 20;
/** The exit code that containerd gives a container that it could not start. */
const START_ERROR_CODE = 128;

/** A hollow runtime that outlives its kubelet, and whose containers run the programs that the simulation has. */
export class NodeRuntime extends HollowRuntime {
  /** The kubelet's files, by path. */
  readonly files = new Map<string, string>();
  readonly volumes = new NodeDisk();
  /** Records an event. The latest kubelet sets it. */
  onNotSimulated: ((spec: ContainerSpec, message: string) => void) | undefined;
  readonly #options: NodeRuntimeOptions;
  readonly #sandboxes = new Map<string, Sandbox>();
  readonly #containers = new Map<string, Container>();
  /** The handler of the latest kubelet. */
  #onHint: ((hint: RuntimeHint) => void) | undefined;

  constructor(options: NodeRuntimeOptions) {
    // The measured times of the operations replace those of a hollow node. A pod's annotations add to them.
    const defaults = { startMs: 0, stopMs: 0 };
    super({ clock: options.clock, random: options.world.random, defaults, pullFailure });
    this.#options = options;
    void super.watch((hint) => this.#onHint?.(hint), new AbortController().signal);
  }

  /** The sandboxes that are ready. */
  get sandboxes(): readonly Sandbox[] {
    return [...this.#sandboxes.values()].filter(({ isReady }) => isReady);
  }

  /** The sandbox that runs and passes the test. */
  sandbox(isWanted: (sandbox: Sandbox) => boolean): Sandbox | undefined {
    return [...this.#sandboxes.values()].find((sandbox) => sandbox.isReady && isWanted(sandbox));
  }

  /** The containers of a pod that run. */
  runsOf(podUid: string): readonly ContainerRun[] {
    const running = [...this.#containers.values()].filter(({ onExit }) => onExit !== undefined);
    return running.map(({ run }) => run).filter(({ spec }) => spec.pod.uid === podUid);
  }

  /** The processes of a pod's running containers. */
  livesOf(podUid: string): readonly Life[] {
    return this.runsOf(podUid).map(({ life }) => life);
  }

  /** Lists each pod with a container of which something is not simulated, together with the message about it. */
  get notes(): readonly { readonly pod: PodIdentity; readonly text: string }[] {
    return [...this.#containers.values()].flatMap(({ run, reported }) =>
      [...reported].map((message) => ({ pod: run.spec.pod, text: sentence(message) })),
    );
  }

  /** Whether the container runs a program, which probes and hooks can reach. */
  hasProgram(id: string): boolean {
    const run = this.#containers.get(id)?.run;
    return run !== undefined && run.notSimulated === undefined;
  }

  /** What is not simulated of the containers that run at an address; undefined if all of them are. */
  notSimulatedAt(ip: string): string | undefined {
    const uid = this.sandbox((sandbox) => sandbox.ip === ip)?.spec.pod.uid ?? '';
    return this.runsOf(uid).find(({ notSimulated }) => notSimulated !== undefined)?.notSimulated;
  }

  terminationMessage(id: string): string | undefined {
    const container = this.#containers.get(id);
    return container?.run.read(container.terminationPath);
  }

  killAll(): void {
    for (const id of this.#sandboxes.keys()) {
      void this.#stopSandboxNow(id);
    }
  }

  /** This runtime keeps its containers, so nothing is rebuilt from the pods' statuses. */
  override follow(pods: Parameters<HollowRuntime['follow']>[0]): void {
    this.source = pods;
  }

  override watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void> {
    this.#onHint = onHint;
    onHint({ kind: 'resync' });
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  }

  override async image(reference: string): Promise<ImageInfo | undefined> {
    if (sampleOf(reference) === undefined) {
      const image = await super.image(reference);
      // `runAsNonRoot` must not refuse an image whose user is not known.
      return image && imageOf(reference).distribution === 'unknown' ? { ...image, user: '65534' } : image;
    }
    const id = `hollow:${reference}`;
    return { id, reference: id, names: [reference], sizeBytes: SAMPLE_IMAGE_BYTES, user: '65534:65534' };
  }

  override async createSandbox(spec: SandboxSpec): Promise<string> {
    await this.#take('runSandbox');
    const id = await super.createSandbox(spec);
    this.#sandboxes.set(id, {
      spec,
      ip: spec.ips?.[0] ?? this.#options.nodeIp,
      isReady: true,
      isUnplugged: false,
      requests: 0,
    });
    return id;
  }

  override async stopSandbox(id: string): Promise<void> {
    await this.#stopSandboxNow(id);
    await this.#take('stopSandbox');
  }

  #stopSandboxNow(id: string): Promise<void> {
    const sandbox = this.#sandboxes.get(id);
    if (sandbox !== undefined) {
      sandbox.isReady = false;
    }
    return super.stopSandbox(id);
  }

  override async createContainer(spec: ContainerSpec): Promise<string> {
    await this.#take('createContainer');
    const sandbox = this.#sandboxes.get(spec.sandboxId);
    if (sandbox === undefined) {
      throw new RuntimeError('refused', `No such container: ${spec.sandboxId}`);
    }
    const { memoryBytes } = spec.cgroup;
    if (memoryBytes > 0 && memoryBytes < MEMORY_LIMIT_BYTES_MIN) {
      throw new RuntimeError('refused', 'Minimum memory limit allowed is 6MB');
    }
    const id = await super.createContainer(spec);
    const { world, node, network } = this.#options;
    const { terminationMessagePath = '/dev/termination-log' } = containerNamed(this.specOf(spec.pod), spec.name) ?? {};
    const terminationPath = resolvePath('/', terminationMessagePath);
    const run = new ContainerRun({
      world,
      node,
      spec,
      sandbox,
      mounts: this.volumes.mounted(spec),
      kubeletFiles: {
        '/etc/hostname': `${sandbox.spec.hostname}\n`,
        '/etc/hosts': this.files.get(`${spec.pod.uid}/etcHosts`) ?? '',
        '/etc/resolv.conf': this.files.get(`${spec.pod.uid}/resolvConf`) ?? '',
        [terminationPath]: '',
      },
      network: (host) => network(sandbox, host),
      exit: (...end) => this.exit(id, ...end),
      onNotSimulated: (what, isFatal) => this.#cannotGoOn(id, what, isFatal),
    });
    this.#containers.set(id, { run, terminationPath, reported: new Set() });
    return id;
  }

  override async startContainer(id: string): Promise<void> {
    await this.#take('startContainer');
    const container = this.#container(id);
    const { run } = container;
    const { spec, life } = run;
    // The annotations of a hollow node say how the container behaves, in place of its image.
    const isAnnotated =
      sampleOf(spec.image) === undefined && hasHollowBehaviour(this.specOf(spec.pod) ?? {}, spec.name);
    if (isAnnotated) {
      run.notSimulated = unknownImage(spec.image);
    }
    const problem = isAnnotated ? undefined : run.checkStart();
    if (problem !== undefined) {
      const message = `failed to create shim task: OCI runtime create failed: runc create failed: ${problem}`;
      this.exit(id, START_ERROR_CODE, 'StartError', message);
      throw new RuntimeError('start', message);
    }
    await super.startContainer(id);
    container.onExit = [this.#options.onRun(id, spec)];
    const { memoryBytes } = spec.cgroup;
    const startBytes = sampleOf(spec.image) === undefined ? 0 : SAMPLE_MEMORY_BYTES_MIN;
    const neededBytes = Math.max(startBytes, this.usage(id)?.memory.usageBytes ?? 0);
    const isOverLimit = memoryBytes > 0 && neededBytes > memoryBytes;
    if (isOverLimit) {
      life.setTimer(PROGRAM_START_MS, () => this.exit(id, KILLED_CODE, OOM_KILLED));
    } else if (run.notSimulated === undefined) {
      life.setTimer(PROGRAM_START_MS, () => run.start());
    } else {
      run.pretend();
    }
    if (isAnnotated) {
      run.write(`simulation: ${run.notSimulated} is not run: the pod's annotations say what the container does\n`);
    } else if (run.notSimulated !== undefined) {
      this.#report(container, standIn(run.notSimulated));
    }
  }

  /** An operation that makes something has its effect after this time. One that ends something has it before. */
  #take(operation: RuntimeOperation): Promise<void> {
    const { clock, world } = this.#options;
    return clock.sleep(drawRuntimeMs(operation, world.random));
  }

  #container(id: string): Container {
    const container = this.#containers.get(id);
    if (container === undefined) {
      throw new RuntimeError('not-found', `No such container: ${id}`);
    }
    return container;
  }

  #cannotGoOn(id: string, what: string, isFatal: boolean): void {
    const container = this.#container(id);
    this.#report(container, isFatal ? standIn(what) : `${what} is not simulated, so a job in the background has ended`);
    if (!isFatal) {
      return;
    }
    container.run.notSimulated = what;
    const { pod, container: state } = this.find(id);
    this.scheduleExit(pod.identity, state);
  }

  /** Says it once for each run, in the log and in an event. */
  #report({ run, reported }: Container, message: string): void {
    if (reported.has(message) || reported.size >= REPORTS_MAX) {
      return;
    }
    reported.add(message);
    run.write(`simulation: ${message}\n`);
    this.onNotSimulated?.(run.spec, sentence(message));
  }

  protected override scheduleExit(pod: PodIdentity, container: RuntimeContainer): void {
    if (!this.hasProgram(container.id)) {
      super.scheduleExit(pod, container);
    }
  }

  override async stopContainer(id: string, graceMs: number): Promise<void> {
    await this.#endProgram(id, graceMs);
    await this.#take('stopContainer');
  }

  async #endProgram(id: string, graceMs: number): Promise<void> {
    const { run, onExit } = this.#containers.get(id) ?? {};
    if (run === undefined || onExit === undefined || !this.hasProgram(id)) {
      return super.stopContainer(id, graceMs);
    }
    const kill = this.#options.clock.setTimer(graceMs, () => this.exit(id, KILLED_CODE));
    const exited = new Promise<void>((resolve) => onExit.push(() => kill.cancel(), resolve));
    if (graceMs > 0) {
      run.stop();
    }
    await exited;
  }

  override exit(id: string, ...end: [exitCode: number, reason?: string, message?: string]): void {
    const container = this.#containers.get(id);
    const onExit = container?.onExit;
    if (container !== undefined && onExit !== undefined) {
      container.onExit = undefined;
      container.run.end(end[0]);
      for (const notify of onExit) {
        notify();
      }
    }
    super.exit(id, ...end);
  }

  override async remove(id: string): Promise<void> {
    if (this.#containers.get(id)?.onExit !== undefined) {
      this.exit(id, KILLED_CODE);
    }
    this.#containers.delete(id);
    this.#sandboxes.delete(id);
    await super.remove(id);
    await this.#take('removeContainer');
  }

  /** A probe or a hook. One that is not simulated succeeds. */
  override async exec(id: string, command: readonly string[] = [], timeoutMs = Infinity): Promise<ExecResult> {
    if (!this.hasProgram(id)) {
      return super.exec(id);
    }
    const container = this.#container(id);
    if (container.onExit === undefined) {
      throw new RuntimeError('refused', `container ${id} is not running`);
    }
    const timeout = new AbortController();
    const timer = Number.isFinite(timeoutMs)
      ? this.#options.clock.setTimer(timeoutMs, () => timeout.abort())
      : undefined;
    let output = '';
    const write = (text: string): void => {
      output = (output + text).slice(0, EXEC_OUTPUT_CHARACTERS_MAX);
    };
    try {
      const result = await container.run.exec(command, {
        stdin: undefined,
        stdout: write,
        stderr: write,
        signal: timeout.signal,
      });
      if (timeout.signal.aborted) {
        throw new RuntimeError('timeout', `the command did not end within ${timeoutMs} ms`);
      }
      if (typeof result === 'string') {
        throw new RuntimeError('start', result);
      }
      return { exitCode: result, output };
    } catch (error) {
      if (!(error instanceof NotSimulated)) {
        throw error;
      }
      this.#report(
        container,
        `${error.message} is not simulated, so the probe or hook that needs it counts as a success`,
      );
      return { exitCode: 0, output: '' };
    } finally {
      timer?.cancel();
    }
  }

  protected override logOf(pod: PodIdentity, container: RuntimeContainer): ContainerLog {
    return this.#containers.get(container.id)?.run.log ?? super.logOf(pod, container);
  }

  protected override usageOf(pod: PodIdentity, container: RuntimeContainer): HollowUsage {
    const { usage, spec } = this.#containers.get(container.id)?.run ?? {};
    if (usage === undefined) {
      return super.usageOf(pod, container);
    }
    // The quota is for a period of 100 ms.
    const quotaMicros = (container.cgroup ?? spec?.cgroup)?.cpuQuotaMicros ?? 0;
    return { ...usage, cpuMillis: Math.min(usage.cpuMillis, quotaMicros > 0 ? quotaMicros / 100 : NODE_CPU_MILLIS) };
  }
}

const sentence = (message: string): string => `${message.charAt(0).toUpperCase()}${message.slice(1)}.`;

/**
 * What a container does in place of something that the simulation lacks.
 * @param separator between the two halves of the sentence; a terminal breaks the line there
 */
export const standIn = (what: string, separator = ' '): string =>
  `${what} is not simulated,${separator}so the container only pretends to run: it passes its probes, listens on no port, and never fails`;
