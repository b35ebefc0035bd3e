import { type Random, seededRandom, shuffled } from '@wherry/daemon';
import { dump } from 'js-yaml';
import type { Experiment } from '../experiments/experiment.ts';
import { readExperiment } from '../experiments/read-experiment.ts';
import type { RunResult } from '../run/result.ts';
import { clusterSize, faultScenes, type Scene, workloadScenes } from './scenes.ts';
import { type Line, REQUIRED, Script } from './script.ts';
import { agent, database, service, web } from './workloads.ts';

const FAULT_SCENES_PER_TRIAL = 3;
const SHRINK_RUNS_MAX = 15;
/** The scene that creates the first workloads. */
const SETUP = 0;
const SEEDS = 1_000_000;

interface ExploreOptions {
  /** Determines every trial. */
  readonly seed: number;
  /** Runs an experiment on a new cluster. Equal arguments must give equal results. */
  readonly play: (experiment: Experiment, seed: number) => Promise<RunResult>;
  /** Asked after each trial that found nothing. */
  readonly isOver: (trials: number) => boolean;
  readonly onTrial?: (trial: Trial) => void;
}

interface Violation {
  /** The ID of an invariant, or `converges` if the cluster did not get to a state that its objects ask for. */
  readonly invariant: string;
  readonly problem: string;
}

/** A generated experiment, and how it went. */
export interface Trial {
  readonly lines: readonly Line[];
  /** The experiment file. */
  readonly text: string;
  readonly result: RunResult;
  readonly violations: readonly Violation[];
}

/**
 * Plays generated experiments until one has a violation.
 * @returns that one, if any, and the number of trials
 */
export async function explore(options: ExploreOptions): Promise<{ readonly trials: number; readonly found?: Trial }> {
  const random = seededRandom(options.seed);
  const [nextWorkload, nextFault] = [dealer(random, workloadScenes), dealer(random, faultScenes)];
  for (let trials = 1; ; trials++) {
    const scenes = [nextWorkload(), ...Array.from({ length: FAULT_SCENES_PER_TRIAL }, nextFault)];
    const trial = await attempt(generate(random, scenes), random.integer(SEEDS), options);
    options.onTrial?.(trial);
    if (trial.violations.length > 0) return { trials, found: trial };
    if (options.isOver(trials)) return { trials };
  }
}

/** Keeps one scene if that is enough, and then removes kinds of steps and single ones, as long as the first violation stays. */
export async function shrink(found: Trial, options: Pick<ExploreOptions, 'play'>): Promise<Trial> {
  const isWanted = ({ invariant }: Violation): boolean => invariant === found.violations[0]?.invariant;
  let best = found;
  let runs = 0;
  const tryWithout = async (isRemoved: (line: Line) => boolean): Promise<boolean> => {
    const lines = best.lines.filter((line) => !isRemoved(line));
    if (lines.length === 0 || lines.length === best.lines.length || ++runs > SHRINK_RUNS_MAX) return false;
    const trial = await attempt(lines, found.result.seed, options);
    if (trial.violations.some(isWanted)) best = trial;
    return best === trial;
  };
  const scenes = [...new Set(found.lines.map(({ scene }) => scene))].filter((scene) => scene !== SETUP);
  for (const kept of scenes) if (await tryWithout(({ scene }) => scene !== kept && scene !== SETUP)) break;
  if (best === found) for (const removed of scenes) await tryWithout(({ scene }) => scene === removed);
  await tryWithout(({ scene }) => scene === SETUP);
  await tryWithout(({ step }) => step.note === REQUIRED);
  const removable = best.lines.filter(({ step }) => step.stop === undefined);
  // Waits come last, because the other steps seldom work without them.
  const { true: waits = [], false: others = [] } = Object.groupBy(
    removable,
    ({ step }) => `${step.wait !== undefined}`,
  );
  for (const removed of new Set([...others, ...waits.reverse()].map(({ unit }) => unit)))
    await tryWithout(({ unit }) => unit === removed);
  return { ...best, violations: best.violations.toSorted((a, b) => Number(isWanted(b)) - Number(isWanted(a))) };
}

/** Every scene has its turn before any has the next. */
function dealer(random: Random, scenes: readonly Scene[]): () => Scene {
  const left: Scene[] = [];
  return () => {
    if (left.length === 0) left.push(...shuffled(random, scenes));
    return left.pop() as Scene;
  };
}

function generate(random: Random, scenes: readonly Scene[]): readonly Line[] {
  const script = new Script(random);
  for (const objects of [[web(3), service('web')], [database(3)], [agent()]]) script.add({ apply: objects });
  script.wait(2_000, 3_000);
  for (const scene of scenes) {
    script.scene++;
    scene(script);
    script.require({ writes: 'acknowledged' });
    script.require({ settled: 'default' });
    script.require({ leader: 'store' });
    script.wait(1_000, 3_000);
  }
  return script.lines;
}

/** Plays the file's text and not the steps, so that the file is sure to replay the run. */
async function attempt(lines: readonly Line[], seed: number, { play }: Pick<ExploreOptions, 'play'>): Promise<Trial> {
  const content = { title: 'Found by wherry lab explore', cluster: clusterSize, steps: lines.map(({ step }) => step) };
  const text = dump(content, { flowLevel: 3, noRefs: true, lineWidth: -1 });
  const result = await play(readExperiment(`explore-${seed}`, text, true), seed);
  const violations = [
    ...result.invariants.flatMap(({ id = '', problems: [problem] }) =>
      problem === undefined ? [] : { invariant: id, problem },
    ),
    ...result.steps.flatMap(({ what, note, problem }) =>
      problem !== undefined && note === REQUIRED ? { invariant: 'converges', problem: `${what}: ${problem}` } : [],
    ),
  ];
  return { lines, text, result, violations };
}
