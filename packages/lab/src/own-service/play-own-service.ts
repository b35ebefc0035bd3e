// `own-service`: plays short experiments until each workload has met its own worst drain, node and zone.

import type { ApiObject, StatefulSet } from '@wherry/api';
import type { Cluster } from '../cluster/cluster.ts';
import type { Experiment, PreparedLoad } from '../experiments/experiment.ts';
import type { RunResult } from '../run/result.ts';
import { Assumptions, someOf } from '../workloads/assumptions.ts';
import { isCalled } from '../workloads/bounds.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import { type LoadPlan, planLoad } from '../workloads/plan-load.ts';
import { templateOf } from '../workloads/pod-templates.ts';
import { readManifests } from '../workloads/read-manifests.ts';
import { type Batch, chooseBatches, labelOfObject, loadFor } from './batches.ts';
import { combine, type JudgedRun, type PartResult, workloadsOf } from './combine.ts';
import { experimentFor, longestOf, type OwnService, type Part, WORKERS } from './experiments.ts';
import { NoAnswer } from './no-answer.ts';

export interface OwnServiceOptions {
  readonly readSource: NonNullable<Cluster['readSource']>;
  /** Only a simulation has this function. In a simulation each run has a cluster of its own. */
  readonly whatIsNotSimulated?: Cluster['whatIsNotSimulated'];
  /** Set for a cluster that was not made as the parameters say. */
  readonly isGuest?: boolean;
  /** How many runs may go on at once. */
  readonly parallel: number;
  play(experiment: Experiment, part: Part): Promise<PartResult>;
  /** Called before the first run, and after each. A run can show that another is needed. */
  readonly onProgress?: (done: number, planned: number) => void;
}

/** @throws NoAnswer */
export async function playOwnService(own: OwnService, options: OwnServiceOptions): Promise<RunResult> {
  const notes = new Assumptions();
  const plan = await planOf(own, options, notes).catch((cause: Error) => {
    throw new NoAnswer(cause.message, { cause });
  });
  const workloads = plan.objects.filter(templateOf).map(labelOfObject);
  const names = Object.keys(own.settings.bounds.ownBoundsMs ?? {});
  const unknown = names.find((name) => !workloads.some((workload) => isCalled(workload, name)));
  if (unknown !== undefined) {
    throw new NoAnswer(`"bound" names the workload "${unknown}", and the manifests have ${someOf(workloads)}`);
  }
  const player = new Player(own, plan, options);
  // This run comes first, because it shows what the API server refuses.
  const room = await player.playRoom();
  const runs = await player.playAll(chooseBatches(plan.objects, own.settings.room));
  return combine({ own, plan, notes, room, runs, isGuest: options.isGuest === true });
}

async function planOf({ settings }: OwnService, options: OwnServiceOptions, notes: Assumptions): Promise<LoadPlan> {
  const { readSource, whatIsNotSimulated } = options;
  const { manifests, namespace, service } = settings;
  const objects = await readManifests(manifests, readSource, notes);
  // Real nodes have no driver for such disks.
  const volumes = whatIsNotSimulated === undefined ? 'local' : settings.volumes;
  const expose = `${namespace ?? 'default'}/${service}`;
  const plan = planLoad(objects, { namespace, expose, volumes, whatIsNotSimulated }, notes);
  return { ...plan, objects: plan.objects.map(withoutLastingClaims) };
}

/**
 * The volumes of one run would decide where the pods of the next run go. On a cluster of the user's, a StatefulSet is
 * refused if a claim with one of its names exists, so the claims that go are the run's.
 */
function withoutLastingClaims(object: ApiObject): ApiObject {
  const spec = { ...(object as StatefulSet).spec, persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
  return object.kind === 'StatefulSet' ? ({ ...object, spec } as ApiObject) : object;
}

class Player {
  readonly #own: OwnService;
  readonly #plan: LoadPlan;
  readonly #options: OwnServiceOptions;
  #done = 0;
  #planned = 1;

  constructor(own: OwnService, plan: LoadPlan, options: OwnServiceOptions) {
    this.#own = own;
    this.#plan = plan;
    this.#options = options;
  }

  playRoom(): Promise<PartResult> {
    this.#options.onProgress?.(0, this.#planned);
    return this.#play('room', { ...this.#plan, workers: WORKERS, judged: [] });
  }

  /** Returns the runs in the order of the batches, regardless of which ends first. */
  async playAll(batches: readonly Batch[]): Promise<readonly JudgedRun[]> {
    const runs: (readonly JudgedRun[])[] = [];
    const queue = batches.entries();
    this.#planned += batches.length;
    const playInTurn = async () => {
      for (const [index, batch] of queue) {
        runs[index] = await this.#judge(batch);
        this.#options.onProgress?.(this.#done, this.#planned);
      }
    };
    this.#options.onProgress?.(this.#done, this.#planned);
    await Promise.all(Array.from({ length: this.#options.parallel }, playInTurn));
    return runs.flat();
  }

  /** Plays the batch, and then again those of its workloads that have not met their worst case. */
  async #judge({ fault, judged }: Batch): Promise<readonly JudgedRun[]> {
    const prepared = loadFor(judged, this.#plan, this.#own.settings.room);
    const result = await this.#play(fault, prepared);
    const all = workloadsOf(result, longestOf(fault));
    const holdsDrain = ({ setback }: WorkloadResult) =>
      setback?.kind === 'blocks-drain' || setback?.kind === 'slows-drain';
    const stalled = result.steps.findLast(({ name }) => name === 'drained')?.ignoredProblem;
    if (stalled !== undefined && !all.some(holdsDrain)) {
      throw new NoAnswer(`The drain has failed: ${stalled}`);
    }
    const own = all.filter(({ workload }) => prepared.judged.includes(workload));
    const met = own.filter((each) => (stalled === undefined ? !each.isSpared : holdsDrain(each)));
    // Only a workload that they depend on has held the drain up, and it would do so again.
    const results = met.length > 0 ? met : own;
    const left = judged.filter((each) => !results.some(({ workload }) => workload === labelOfObject(each)));
    const run = { fault, result, results };
    if (left.length === 0) {
      return [run];
    }
    // Each further run has fewer workloads to judge, so the runs end.
    if (left.length === judged.length) {
      throw new NoAnswer(`The run has no result for ${judged.map(labelOfObject).join(', ')}`);
    }
    this.#planned++;
    this.#options.onProgress?.(this.#done, this.#planned);
    return [run, ...(await this.#judge({ fault, judged: left }))];
  }

  async #play(part: Part, prepared: PreparedLoad): Promise<PartResult> {
    const variant = {
      hasTraffic: typeof prepared.entry !== 'string',
      cleansUp: this.#options.whatIsNotSimulated === undefined,
    };
    const result = await this.#options.play(experimentFor(part, this.#own, variant, prepared), part);
    const failed = result.steps.find(({ problem }) => problem !== undefined);
    if (failed !== undefined) {
      throw new NoAnswer(`The step "${failed.what}" has failed:\n${failed.problem}`);
    }
    this.#done++;
    return result;
  }
}
