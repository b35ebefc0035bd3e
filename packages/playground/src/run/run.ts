import { ApiClient } from '@wherry/client';
import { type ConsoleApi, consoleApi, Monitor } from '@wherry/console';
import { messageOf, withoutUndefined } from '@wherry/formats';
import { changeFailures, type FailureSettings, withoutAdopted } from '@wherry/presets';
import { InFlight, type NextTurn, SimulatedCluster } from '@wherry/simulation';
import { experimentCluster } from '@wherry/simulation/lab';
import { simulatedConsole } from '../console/console-host.ts';
import { consoleTransport } from '../console/console-transport.ts';
import { SimulatedDaemons } from '../console/simulated-daemons.ts';
import type { CourseFiles } from '../course/course.ts';
import { ACTIONS_MAX } from '../link/check.ts';
import { mayHaveFormerNames } from '../link/migrate.ts';
import type { FileChange, Output } from '../protocol/calls.ts';
import type { Action, Recording } from '../protocol/recording.ts';
import type { StartProgress } from '../protocol/status.ts';
import { Draft } from './draft.ts';
import { Experiments } from './experiments.ts';
import type { PreparedScene } from './prepared-scene.ts';
import { prepareScene } from './scenes.ts';
import { Shell } from './shell.ts';

/** The limit applies to all actions of a run together, as JSON. */
const ACTION_CHARACTERS_MAX = 16 << 20;

export interface RunHost {
  readonly nextTurn: NextTurn;
  readonly write: (output: Output) => void;
  readonly onFile?: (change: FileChange) => void;
  /** Gets the recording as soon as it has a new action of the user. */
  readonly onAction?: (recording: Recording) => void;
  /** The files of the site's course. */
  readonly courseFiles?: CourseFiles | undefined;
}

/**
 * One cluster, and what its user does to it. The recording determines everything: an action takes effect after all
 * events of its microsecond, so it does not matter in which portions time passes. Calls that let time pass must not overlap.
 */
export class Run {
  readonly cluster: SimulatedCluster;
  readonly inFlight: InFlight;
  readonly monitor: Monitor;
  /** The console's routes. */
  readonly api: ConsoleApi;
  readonly experiments: Experiments;
  readonly shell: Shell;
  readonly draft: Draft;
  readonly scene: PreparedScene;
  /** How the cluster fails at the start, as an experiment file says it. A command can change that later. */
  readonly failures: FailureSettings;
  /** `up` can change them later. */
  readonly firstSettings: SimulatedCluster['settings'];
  nowUs = 0;
  readonly #start: Recording;
  readonly #host: RunHost;
  /** The first `#done` have taken effect. The others follow in time, unless the user acts first. */
  readonly #actions: Recording['actions'][number][];
  #done = 0;
  #characters = 0;
  #isUp = false;

  /**
   * Resolves when the scene is set.
   * @param onBegin gets the run before that, to ask for its `progress`
   * @throws Error if it cannot be
   */
  static async start(stored: Recording, host: RunHost, onBegin?: (run: Run) => void): Promise<Run> {
    const recording = mayHaveFormerNames(stored) ? (await import('./migrate-names.ts')).migrateNames(stored) : stored;
    const run = new Run(recording, await prepareScene(recording.scene, host.courseFiles), host);
    onBegin?.(run);
    await run.#runUntil(run.#setScene());
    return run;
  }

  private constructor(recording: Recording, scene: PreparedScene, host: RunHost) {
    this.#actions = [...recording.actions];
    this.#host = host;
    this.scene = scene;
    const { defaultFailures, ...saved } = recording.mode;
    const changes = saved.mitigation === undefined ? saved : { ...saved, mitigation: withoutAdopted(saved.mitigation) };
    const { failures, mitigations } = changeFailures({ failures: defaultFailures, ...scene.settings }, changes);
    this.failures = withoutUndefined({ failures: failures === 'upstream' ? undefined : failures, mitigations });
    // A link names its mode, so that it does not depend on the default.
    this.#start = { ...recording, mode: { ...changes, failures } };
    this.cluster = new SimulatedCluster({
      // The page's clock counts from the start, and so agrees with the times in the logs and in Activity.
      timeOfDay: '00:00',
      ...scene.settings,
      failures,
      mitigations,
      seed: recording.seed,
      nextTurn: host.nextTurn,
    });
    this.firstSettings = { ...this.cluster.settings };
    this.inFlight = new InFlight(this.cluster);
    this.draft = new Draft(this.cluster, () => this.monitor.objects.journal.latest.values());
    const daemons = new SimulatedDaemons(this.cluster);
    this.experiments = new Experiments(this.cluster, daemons, recording.seed, scene.experiment, scene.files);
    const client = new ApiClient(consoleTransport(this.cluster));
    const watched = experimentCluster(this.cluster, new AbortController().signal);
    this.monitor = new Monitor(
      watched,
      simulatedConsole(this.cluster, daemons, this.experiments),
      client,
      this.cluster.world.clock,
    );
    this.api = consoleApi(this.monitor);
    this.shell = new Shell(this.cluster, daemons, this.experiments, this.draft, host);
  }

  /** The progress of the start. The daemons count for half of it, and the scene for the rest. */
  get progress(): StartProgress {
    if (!this.#isUp) {
      const daemons = [...this.cluster.processes.values()];
      const started = daemons.filter(({ host }) => host?.hasStarted).length;
      const text = `Starting the daemons: ${started} of ${daemons.length}`;
      return { text, share: started / Math.max(1, daemons.length) / 2 };
    }
    const seconds = Math.floor(this.cluster.world.timeline.nowMs / 1000);
    const text = `Creating the objects, and waiting for them: ${seconds} s of the cluster’s time`;
    return { text, share: 0.5 + (this.experiments.last?.setUpShare ?? 0.5) / 2 };
  }

  get recording(): Recording {
    return { ...this.#start, actions: [...this.#actions], untilUs: this.nowUs };
  }

  /** Lets time pass, and takes the recorded actions on the way. */
  async advanceTo(untilUs: number): Promise<void> {
    for (;;) {
      const next = this.#actions[this.#done];
      if (next === undefined) {
        break;
      }
      const [atUs, action] = next;
      if (atUs > untilUs) {
        break;
      }
      await this.#passTo(atUs);
      this.shell.isReplayed = true;
      const { result } = await this.#take(action);
      result.catch((error: unknown) => this.#host.write({ kind: 'stderr', text: `${messageOf(error)}\n` }));
    }
    await this.#passTo(untilUs);
  }

  /**
   * Works like `advanceTo`, but ends within the microsecond in which `stop` resolves, or at the next recorded action.
   */
  async advanceUntil(stop: Promise<unknown>, untilUs: number): Promise<void> {
    const limitUs = Math.min(untilUs, this.#actions[this.#done]?.[0] ?? Infinity);
    await this.#runUntil(Promise.race([stop, this.cluster.world.timeline.reached(limitUs / 1000)]));
    await this.advanceTo(this.nowUs);
  }

  /**
   * Records an action and begins it. What was recorded for later times is discarded.
   * @returns its result, which may need more time to pass
   */
  async act(action: Action): Promise<{ readonly result: Promise<unknown> }> {
    const characters = this.#characters + JSON.stringify(action).length;
    if (this.#done >= ACTIONS_MAX || characters > ACTION_CHARACTERS_MAX) {
      throw new Error('A run holds at most 10,000 actions and 16 MiB of them. Start a new cluster.');
    }
    this.#actions.splice(this.#done, Infinity, [this.nowUs, action]);
    this.#host.onAction?.(this.recording);
    this.shell.isReplayed = false;
    return this.#take(action);
  }

  async #setScene(): Promise<void> {
    const { timeline } = this.cluster.world;
    await this.cluster.up();
    this.#isUp = true;
    this.monitor.run(new AbortController().signal).catch((error: unknown) => timeline.fail(error));
    await this.scene.set(this);
    this.draft.begin();
  }

  async #take(action: Action): Promise<{ readonly result: Promise<unknown> }> {
    this.#done++;
    this.#characters += JSON.stringify(action).length;
    const result = this.#perform(action);
    // The caller gets the rejection, but only after this moment's events.
    result.catch(() => undefined);
    await this.#passTo(this.nowUs);
    return { result };
  }

  async #perform(action: Action): Promise<unknown> {
    switch (action.kind) {
      case 'console':
        return this.draft.during(action, () => this.api.post(action.path, action.body));
      case 'command':
        return this.shell.start(action);
      case 'answer':
        return this.shell.answer(action.text);
      case 'interrupt':
        return this.shell.interrupt();
      case 'drop':
        if (!this.inFlight.drop(action.message)) {
          throw new Error('That message has arrived.');
        }
        return undefined;
      case 'experiment':
        if (this.scene.experiment === undefined) {
          throw new Error('This cluster was not made for an experiment.');
        }
        return this.monitor.experiments.start(this.scene.experiment.name, true);
      case 'check':
        if (this.scene.challenge === undefined) {
          throw new Error('This cluster has no challenge.');
        }
        return this.scene.challenge.check();
    }
  }

  /** Ends on the first whole microsecond after `work`. */
  async #runUntil(work: Promise<unknown>): Promise<void> {
    const { timeline } = this.cluster.world;
    await timeline.run(work);
    const nearestUs = Math.round(timeline.nowMs * 1000);
    await this.#passTo(nearestUs / 1000 < timeline.nowMs ? nearestUs + 1 : nearestUs);
  }

  async #passTo(us: number): Promise<void> {
    const { timeline } = this.cluster.world;
    const atUs = Math.max(this.nowUs, us);
    await timeline.run(timeline.reached(atUs / 1000));
    this.nowUs = atUs;
  }
}
