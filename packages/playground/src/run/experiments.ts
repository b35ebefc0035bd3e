import type { ClientsView, ConsoleHost, RunOutcome } from '@wherry/console';
import { omit, roughly } from '@wherry/formats';
import { allSteps, type Experiment, missingFlags } from '@wherry/lab';
import { failureOptions } from '@wherry/presets';
import type { SimulatedCluster } from '@wherry/simulation';
import type { SimulatedDaemons } from '../console/simulated-daemons.ts';
import { experimentCatalog } from '../course/catalog.ts';
import type { CourseFiles } from '../course/course.ts';
import type { ExperimentStatus } from '../protocol/status.ts';
import { ExperimentRun } from './experiment-run.ts';
import type * as Lab from './lab.ts';

type Outcome = NonNullable<ExperimentStatus['outcome']>;
type ExperimentView = ReturnType<ConsoleHost['experiments']>[number];

/** Plays experiments on the run's own cluster, one at a time. */
export class Experiments implements Pick<ConsoleHost, 'experiments' | 'runExperiment' | 'clients'> {
  /** Called when the status has a new caption, or an outcome. */
  onNews: () => void = () => undefined;
  last: ExperimentRun | undefined;
  readonly #cluster: SimulatedCluster;
  readonly #daemons: SimulatedDaemons;
  readonly #seed: number;
  readonly #ofScene: Experiment | undefined;
  readonly #sceneFiles: CourseFiles;

  /** @param sceneFiles what the scene's experiment can read */
  constructor(
    cluster: SimulatedCluster,
    daemons: SimulatedDaemons,
    seed: number,
    ofScene: Experiment | undefined,
    sceneFiles: CourseFiles = {},
  ) {
    this.#cluster = cluster;
    this.#daemons = daemons;
    this.#seed = seed;
    this.#ofScene = ofScene;
    this.#sceneFiles = sceneFiles;
  }

  /** The status of the last experiment. A lesson that waits after its set-up has not begun, and has no status. */
  get status(): ExperimentStatus | undefined {
    return this.last?.isHeld ? undefined : this.last?.status;
  }

  readonly clients = (): readonly ClientsView[] => this.last?.clients ?? [];

  readonly experiments = (): readonly ExperimentView[] => {
    const others = experimentCatalog.filter(({ name, whyNot }) => whyNot === undefined && name !== this.#ofScene?.name);
    return [...(this.#ofScene ? [this.#ofScene] : []), ...others].map(({ name, title, description, cluster }) => ({
      name,
      title,
      description,
      lacks: missingFlags(this.#cluster.settings, cluster),
    }));
  };

  readonly runExperiment: ConsoleHost['runExperiment'] = async (name, here, onLine, signal): Promise<RunOutcome> => {
    if (!here) {
      throw new Error('a cluster of its own is another run');
    }
    const verdict = await this.play(name, undefined, onLine, signal);
    return { verdict, ...(this.last?.result && { report: '' }) };
  };

  /** Plays the experiment's set-up, if it marks one. `play` goes on from there. */
  async setUp(experiment: Experiment): Promise<void> {
    const count = experiment.steps.findLastIndex(({ phase }) => phase === 'setup') + 1;
    if (count === 0) {
      return;
    }
    const lab = await this.#cluster.world.timeline.held(import('./lab.ts'));
    await this.#begin(lab, experiment, this.#sceneFiles, allSteps(experiment.steps.slice(0, count)).length).setUp;
  }

  /**
   * @param text absent for a built-in experiment, or that of the scene
   * @param files what the steps of `text` can read
   * @returns the verdict
   */
  async play(
    name: string,
    text: string | undefined,
    onLine: (line: string) => void,
    signal: AbortSignal,
    files: CourseFiles = {},
  ): Promise<string> {
    const lab = await this.#cluster.world.timeline.held(import('./lab.ts'));
    if (this.status !== undefined && this.status.outcome === undefined) {
      throw new Error(`The experiment ${this.status.name} is still running.`);
    }
    const isScene = text === undefined && name === this.#ofScene?.name;
    const experiment = isScene ? (this.#ofScene as Experiment) : lab.loadExperiment(name, text);
    const lacks = missingFlags(this.#cluster.settings, experiment.cluster).join(' ');
    if (lacks !== '') {
      throw new Error(`"${name}" needs a cluster with ${lacks}. The editor and the tab Experiments start one for it.`);
    }
    const held = this.last?.isHeld ? this.last : undefined;
    if (held !== undefined && !isScene) {
      throw new Error('This cluster is set up for its lesson. Run the lesson first, or start a new cluster.');
    }

    const run = held ?? this.#begin(lab, experiment, isScene ? this.#sceneFiles : files, Infinity);
    run.release(onLine, signal);
    const outcome = await run.ended;
    for (const line of outcomeLines(outcome)) {
      onLine(line);
    }
    return outcome.verdict;
  }

  /** @throws Error unless an experiment has ended */
  async report(): Promise<string> {
    const result = this.last?.result;
    if (result === undefined) {
      throw new Error('No experiment has ended yet.');
    }
    return (await import('./lab.ts')).reportOf(result);
  }

  #begin(lab: typeof Lab, experiment: Experiment, files: CourseFiles, holdsAfter: number): ExperimentRun {
    // With other mitigations a run can pass and yet not go as its summary says.
    const isAsWritten = failureOptions(this.#cluster.settings) === failureOptions(experiment.cluster);
    this.last = new ExperimentRun(lab, this.#cluster, isAsWritten ? experiment : omit(experiment, 'summary'), {
      seed: this.#seed,
      files,
      holdsAfter,
      checkDaemons: () => this.#daemons.checkAll(),
      onNews: () => this.onNews(),
    });
    return this.last;
  }
}

const outcomeLines = ({ answer = [], episodes, expectations, violations }: Outcome): readonly string[] => [
  '',
  ...answer,
  ...episodes.flatMap((lines) => [
    '',
    ...lines.map(
      ({ phase, afterMs, text }) =>
        `${phase}, ${afterMs === undefined ? 'overall' : `after ${roughly(afterMs)}`}: ${text}`,
    ),
  ]),
  '',
  ...expectations.flatMap(({ name, observed, held, parts = [] }) => [
    `${held ? 'ok    ' : 'FAILED'}  ${name}: ${observed}`,
    ...parts,
  ]),
  ...violations.map((what) => `VIOLATED  ${what}`),
];
