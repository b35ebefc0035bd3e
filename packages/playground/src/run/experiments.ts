import type { ConsoleCluster, RunOutcome } from '@wherry/console';
import { formatDuration, messageOf } from '@wherry/formats';
import { type Experiment, missingFlags, type RunResult, type StepResult } from '@wherry/lab';
import type { SimulatedCluster } from '@wherry/simulation';
import { experimentCatalog } from '../course/catalog.ts';
import type { ExperimentStatus } from '../protocol/status.ts';

type Outcome = NonNullable<ExperimentStatus['outcome']>;
type ExperimentView = ReturnType<ConsoleCluster['experiments']>[number];

/** Plays experiments on the run's own cluster, one at a time. */
export class Experiments implements Pick<ConsoleCluster, 'experiments' | 'runExperiment'> {
  /** Of the last one. */
  status: ExperimentStatus | undefined;
  readonly #cluster: SimulatedCluster;
  readonly #seed: number;
  readonly #ofScene: Experiment | undefined;
  #result: RunResult | undefined;

  constructor(cluster: SimulatedCluster, seed: number, ofScene: Experiment | undefined) {
    this.#cluster = cluster;
    this.#seed = seed;
    this.#ofScene = ofScene;
  }

  readonly experiments = (): readonly ExperimentView[] => {
    const others = experimentCatalog.filter(({ name, whyNot }) => whyNot === undefined && name !== this.#ofScene?.name);
    return [...(this.#ofScene ? [this.#ofScene] : []), ...others].map(({ name, title, learn, cluster }) => ({
      name,
      title,
      learn,
      lacks: missingFlags(this.#cluster.settings, cluster),
    }));
  };

  readonly runExperiment: ConsoleCluster['runExperiment'] = async (name, here, onLine, signal): Promise<RunOutcome> => {
    if (!here) throw new Error('a cluster of its own is another run');
    const verdict = await this.play(name, undefined, onLine, signal);
    return { verdict, ...(this.#result && { report: '' }) };
  };

  /**
   * @param text absent for a built-in experiment, or that of the scene
   * @returns the verdict
   */
  async play(
    name: string,
    text: string | undefined,
    onLine: (line: string) => void,
    signal: AbortSignal,
  ): Promise<string> {
    const lab = await this.#cluster.world.timeline.held(import('./lab.ts'));
    if (this.status !== undefined && this.status.outcome === undefined)
      throw new Error(`The experiment ${this.status.name} is still running.`);
    const isScene = text === undefined && name === this.#ofScene?.name;
    const experiment = isScene ? (this.#ofScene as Experiment) : lab.loadExperiment(name, text);
    const lacks = missingFlags(this.#cluster.settings, experiment.cluster).join(' ');
    if (lacks !== '')
      throw new Error(`"${name}" needs a cluster with ${lacks}. The editor and the tab Experiments start one for it.`);
    const steps: ExperimentStatus['steps'][number][] = [];
    const onStep = ({ what, note, problem }: StepResult): void => {
      steps.push({ what, ...(note && { note }), ...(problem && { problem }) });
      onLine(problem === undefined ? `ok      ${what}` : `FAILED  ${what}: ${problem}`);
    };
    this.status = { name, steps };
    this.#result = undefined;
    const options = { seed: this.#seed, profile: 'upstream', command: `lab run ${name}`, node: '', signal } as const;
    const outcome = await lab.playOn(this.#cluster, experiment, { ...options, onStep }).then(
      (result): Outcome => {
        this.#result = result;
        return lab.outcomeOf(result);
      },
      (error: unknown): Outcome => {
        const verdict = signal.aborted ? 'stopped' : `could not run: ${messageOf(error)}`;
        return { verdict, episodes: [], expectations: [], violations: [] };
      },
    );
    this.status = { name, steps, outcome };
    for (const line of outcomeLines(outcome)) onLine(line);
    return outcome.verdict;
  }

  /** @throws Error unless an experiment has ended */
  async report(): Promise<string> {
    if (this.#result === undefined) throw new Error('No experiment has ended yet.');
    return (await import('./lab.ts')).reportOf(this.#result);
  }
}

const outcomeLines = ({ episodes, expectations, violations }: Outcome): readonly string[] => [
  ...episodes.flatMap((lines) => [
    '',
    ...lines.map(({ phase, afterMs, lane, text }) => `${phase}, after ${formatDuration(afterMs)}, ${lane}: ${text}`),
  ]),
  '',
  ...expectations.map(({ what, observed, held }) => `${held ? 'ok    ' : 'FAILED'}  ${what}: ${observed}`),
  ...violations.map((what) => `VIOLATED  ${what}`),
];
