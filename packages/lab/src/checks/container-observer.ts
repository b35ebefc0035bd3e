import type { Readable } from 'node:stream';
import { type Clock, pause } from '@wherry/daemon';
import type Docker from 'dockerode';
import type { ContainerRun } from './container-runs.ts';

const POD_NAME_LABEL = 'io.kubernetes.pod.name';
const POD_NAMESPACE_LABEL = 'io.kubernetes.pod.namespace';
const POD_UID_LABEL = 'io.kubernetes.pod.uid';
const CONTAINER_LABEL = 'io.kubernetes.container.name';
const RECONNECT_MS = 200;

/** A set of containers on one Docker engine. */
export interface Containers {
  readonly docker: Docker;
  /** The label that selects them, as `name=value`. */
  readonly label: string;
}

interface TrackedRun {
  readonly id: string;
  readonly identity: string;
  readonly podUid: string;
  readonly startedMs: number;
  endedMs: number | undefined;
}

interface EngineEvent {
  readonly Action?: string;
  readonly timeNano?: number;
  readonly Actor?: { readonly ID?: string; readonly Attributes?: Readonly<Record<string, string>> };
}

/**
 * Records when pod containers start and stop, from Docker's events rather than from the API or the kubelets. Nothing
 * starts while the engine is down; exits that were missed are read from the containers after reconnecting.
 */
export class ContainerObserver {
  readonly docker: Docker;
  readonly #label: string;
  readonly #clock: Clock;
  readonly #runs = new Map<string, TrackedRun>();
  readonly #stop = new AbortController();
  #done: Promise<void> | undefined;

  constructor({ docker, label }: Containers, clock: Clock) {
    this.docker = docker;
    this.#label = label;
    this.#clock = clock;
  }

  start(): void {
    this.#done = this.#run();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** All runs except those of sandboxes, whose container name is POD. */
  get runs(): readonly ContainerRun[] {
    return [...this.#runs.values()].filter(({ identity }) => !identity.endsWith('/POD'));
  }

  async #run(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      try {
        await this.#follow();
      } catch {
        // The engine is down, possibly as part of the experiment: reconnect.
      }
      await pause(this.#clock, RECONNECT_MS, this.#stop.signal);
    }
  }

  /** Subscribes to events before listing, so that no change is missed in between. */
  async #follow(): Promise<void> {
    const label = [this.#label, CONTAINER_LABEL];
    const stream = (await this.docker.getEvents({ filters: { type: ['container'], label } })) as Readable;
    const onAbort = (): void => {
      stream.destroy();
    };
    this.#stop.signal.addEventListener('abort', onAbort);
    try {
      this.#stop.signal.throwIfAborted();
      await this.#catchUp(label);
      let pending = '';
      for await (const chunk of stream.setEncoding('utf8')) {
        const lines = (pending + chunk).split('\n');
        pending = lines.pop() ?? '';
        for (const line of lines) {
          if (line !== '') {
            this.#onEvent(JSON.parse(line) as EngineEvent);
          }
        }
      }
    } finally {
      this.#stop.signal.removeEventListener('abort', onAbort);
      stream.destroy();
    }
  }

  #onEvent({ Action, timeNano = 0, Actor }: EngineEvent): void {
    const { ID: id = '', Attributes: labels = {} } = Actor ?? {};
    const atMs = timeNano / 1e6;
    if (Action === 'start') {
      this.#started(id, labels, atMs);
    }
    if (Action === 'die') {
      this.#ended(id, atMs);
    }
  }

  #started(id: string, labels: Readonly<Record<string, string>>, startedMs: number): void {
    if (this.#runs.has(id)) {
      return;
    }
    const identity = `${labels[POD_NAMESPACE_LABEL]}/${labels[POD_NAME_LABEL]}/${labels[CONTAINER_LABEL]}`;
    this.#runs.set(id, { id, identity, podUid: labels[POD_UID_LABEL] ?? '', startedMs, endedMs: undefined });
  }

  #ended(id: string, endedMs: number): void {
    const run = this.#runs.get(id);
    if (run !== undefined) {
      run.endedMs ??= endedMs;
    }
  }

  async #catchUp(label: readonly string[]): Promise<void> {
    const present = await this.docker.listContainers({ all: true, filters: { label: [...label] } });
    const ids = new Set(present.map(({ Id }) => Id));
    for (const { Id } of present) {
      try {
        const { State, Config } = await this.docker.getContainer(Id).inspect();
        if (State.StartedAt.startsWith('0001')) {
          continue;
        }
        this.#started(Id, Config.Labels, Date.parse(State.StartedAt));
        if (!State.Running) {
          this.#ended(Id, Date.parse(State.FinishedAt));
        }
      } catch (error) {
        // The container was removed between list and inspect.
        if ((error as { readonly statusCode?: number }).statusCode !== 404) {
          throw error;
        }
        ids.delete(Id);
      }
    }
    // A container that was removed while the stream was down has exited by now.
    for (const run of this.#runs.values()) {
      if (!ids.has(run.id)) {
        run.endedMs ??= this.#clock.now();
      }
    }
  }
}
