// Keeps the logs of the node's containers in /var/log/pods, and links to them in /var/log/containers. A CRI runtime
// writes the logs there itself; Docker's are copied. Other programs may share both directories, so only the files of
// a pod that this kubelet names are ever removed.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go and kuberuntime_gc.go.
import { readlink, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { type Clock, KeyedMutex, type Logger, makeFolders, pause } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { unlessSystemError } from '../host/errors.ts';
import { namesIn } from '../host/files.ts';
import { removeLog } from '../runtime/cri/log-rotation.ts';
import type { RuntimeContainer, RuntimePod } from '../runtime/plan/runtime-state.ts';
import { LOG_CHECK_MS, type LogLimits, type PodIdentity, podLogsName, type Runtime } from '../runtime/runtime.ts';
import { LogCopy } from './log-copy.ts';
import { type LogDirectories, linkName, logPathForPods, runCountOf } from './plan/log-layout.ts';

export interface PodLogsSettings {
  readonly directories: LogDirectories;
  readonly limits: LogLimits;
  /** How often a copy may be rotated. As upstream, that leaves a collector the time to read a file to its end. */
  readonly checkMs?: number;
}

export interface PodLogsOptions extends PodLogsSettings {
  readonly runtime: Pick<Runtime, 'disk'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Tracked {
  readonly podUid: string;
  /** Undefined if the runtime writes the log itself. */
  readonly copy: LogCopy | undefined;
  readonly path: string;
  /** When the copy's size was last checked, on the monotonic clock. */
  checkedAtMs: number;
  isBehind: boolean;
  isLinked: boolean;
  /** The container has exited and its log is complete, or it is being removed. */
  isDone: boolean;
  hasFailed: boolean;
}

const COPY_MS = 1_000;
/** The name of a link may have been cut short, so only this much of it is compared with a pod's name. */
const LINK_PREFIX_CHARS_MAX = 200;

export class PodLogs {
  readonly #options: PodLogsOptions;
  readonly #links: string;
  /** The keys are container IDs. An entry stays for as long as the runtime has the container. */
  readonly #tracked = new Map<string, Tracked>();
  /** The keys are the UIDs of pods. */
  readonly #mutex = new KeyedMutex();

  constructor(options: PodLogsOptions) {
    this.#options = options;
    this.#links = join(options.directories.node, 'containers');
  }

  /** Makes both directories, which collectors mount before any container has written. */
  async prepare(): Promise<void> {
    const { directories, logger } = this.#options;
    for (const path of [directories.pods, this.#links]) {
      await makeFolders(path, 0o755).catch((error: unknown) =>
        logger.warn({ err: error, path }, 'cannot make a directory for the logs of pods'),
      );
    }
  }

  async run(pods: () => readonly RuntimePod[], signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    let waitMs = COPY_MS;
    while (await pause(clock, waitMs, signal)) {
      const startMs = clock.monotonicMs();
      await this.sync(pods());
      // Catch up before the engine removes its oldest file, but leave half of the time to the kubelet's other work.
      const isBehind = [...this.#tracked.values()].some((tracked) => tracked.isBehind);
      waitMs = isBehind ? Math.min(COPY_MS, clock.monotonicMs() - startMs) : COPY_MS;
    }
    await this.sync([]);
  }

  /** Copies what these pods have written since the last call, and links their new logs. */
  async sync(pods: readonly RuntimePod[]): Promise<void> {
    for (const pod of pods) {
      for (const container of pod.containers) {
        if (container.phase === 'created' || this.#tracked.get(container.id)?.isDone === true) {
          continue;
        }
        await this.#mutex.run(pod.uid, () => this.#syncContainer(pod, container));
      }
    }
    const present = new Set(pods.flatMap(({ containers }) => containers.map(({ id }) => id)));
    for (const [id, { podUid, copy }] of this.#tracked) {
      if (present.has(id)) {
        continue;
      }
      await this.#mutex.run(podUid, async () => {
        this.#tracked.delete(id);
        await copy?.close();
      });
    }
  }

  async #syncContainer(pod: PodIdentity, container: RuntimeContainer): Promise<void> {
    const { logger, directories } = this.#options;
    const tracked = this.#tracked.get(container.id) ?? this.#track(pod, container);
    if (tracked === undefined || tracked.isDone) {
      return;
    }
    tracked.isBehind = false;
    try {
      // First, since a rotation may free the space that the copy needs.
      if (container.phase === 'running') {
        await this.#rotateIfDue(tracked);
      }
      const progress = (await tracked.copy?.advance()) ?? 'current';
      tracked.isBehind = progress === 'behind';
      if (progress !== 'absent' && !tracked.isLinked) {
        const link = join(this.#links, linkName(pod, container));
        await symlink(logPathForPods(tracked.path, directories), link).catch(unlessExists);
        tracked.isLinked = true;
      }
      tracked.isDone = progress !== 'behind' && container.phase === 'exited';
      if (tracked.isDone) {
        await tracked.copy?.close();
      }
    } catch (error) {
      if (!tracked.hasFailed) {
        logger.warn({ err: error, path: tracked.path }, 'cannot write the log of a container');
      }
      tracked.hasFailed = true;
    }
  }

  async #rotateIfDue(tracked: Tracked): Promise<void> {
    const { clock, logger, limits, checkMs = LOG_CHECK_MS } = this.#options;
    if (clock.monotonicMs() - tracked.checkedAtMs < checkMs) {
      return;
    }
    tracked.checkedAtMs = clock.monotonicMs();
    try {
      await tracked.copy?.rotate(limits, clock.now());
    } catch (error) {
      logger.warn({ err: error, path: tracked.path }, 'cannot rotate a container log');
    }
  }

  #track(pod: PodIdentity, container: RuntimeContainer): Tracked | undefined {
    const { runtime, clock } = this.#options;
    const { log, logFormat } = runtime.disk(container.id);
    if (log === undefined || logFormat === undefined) {
      return undefined;
    }
    const path = logFormat === 'cri' ? log : this.#pathOf(pod, container);
    const copy = logFormat === 'cri' ? undefined : new LogCopy(log, path);
    const tracked = {
      podUid: pod.uid,
      copy,
      path,
      checkedAtMs: clock.monotonicMs(),
      isBehind: false,
      isLinked: false,
      isDone: false,
      hasFailed: false,
    };
    this.#tracked.set(container.id, tracked);
    return tracked;
  }

  #pathOf(pod: PodIdentity, { name, attempt }: RuntimeContainer): string {
    return join(this.#options.directories.pods, podLogsName(pod), name, `${attempt}.log`);
  }

  /** How many runs of a container have left a log. That outlasts the runtime's own state. */
  async runCount(pod: PodIdentity, containerName: string): Promise<number> {
    const { directories, logger } = this.#options;
    const logDir = join(directories.pods, podLogsName(pod), containerName);
    try {
      return runCountOf(await namesIn(logDir));
    } catch (error) {
      logger.info({ err: error, logDir }, 'Cannot calculate restartCount from the log directory');
      return 0;
    }
  }

  /** Call after the runtime has removed the container. A collector that has the file open still gets its last lines. */
  removeContainer(pod: PodIdentity, container: RuntimeContainer): Promise<void> {
    return this.#mutex.run(pod.uid, async () => {
      const tracked = this.#tracked.get(container.id);
      if (tracked !== undefined) {
        do {
          await this.#syncContainer(pod, container);
        } while (tracked.isBehind);
        tracked.isDone = true;
        await tracked.copy?.close();
      }
      await rm(join(this.#links, linkName(pod, container)), { force: true });
      await removeLog(this.#pathOf(pod, container));
    });
  }

  /** Call after the runtime has removed the pod's containers. */
  removePod(podUid: string): Promise<void> {
    const { pods } = this.#options.directories;
    return this.#mutex.run(podUid, async () => {
      const folder = (await namesIn(pods)).find((name) => name.split('_')[2] === podUid);
      if (folder === undefined) {
        return;
      }
      const [namespace, podName] = folder.split('_');
      const prefix = `${podName}_${namespace}_`.slice(0, LINK_PREFIX_CHARS_MAX);
      for (const name of await namesIn(this.#links)) {
        if (!name.startsWith(prefix)) {
          continue;
        }
        const target = await readlink(join(this.#links, name)).catch(unlessSystemError);
        if (target?.includes(`/${folder}/`) === true) {
          await rm(join(this.#links, name), { force: true });
        }
      }
      await rm(join(pods, folder), { recursive: true, force: true });
    });
  }
}

function unlessExists(error: unknown): void {
  if (!hasCode(error, 'EEXIST')) {
    throw error;
  }
}
