import {
  type ApiObject,
  ignoreErrors,
  isAlreadyExists,
  isConflict,
  isNotFound,
  type Node,
  objectKey,
  type Resource,
  statusErrorOf,
} from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { PreparedLoad, Step } from '../experiments/experiment.ts';
import { knownWordsOf } from '../record/known-words.ts';
import { nameOfNode, nodesMatching } from '../steps/nodes.ts';
import { knownResourceOf, placeOf, resourceOf } from '../steps/objects.ts';
import { findObstacles, type Obstacle } from '../steps/obstacles.ts';
import { pollUntil } from '../steps/polling.ts';
import { labelOf, workloadOf } from '../steps/workload-of.ts';
import { Assumptions } from './assumptions.ts';
import { crowd, inCrowdingOrder } from './crowd.ts';
import { fitToNodes } from './fit-nodes.ts';
import { harmIn, type Period, type PodRecord, type StalledDrain, type WorkloadResult } from './harm.ts';
import { isWebhook, type LoadPlan, planLoad } from './plan-load.ts';
import { countsAsReady, templateOf } from './pod-templates.ts';
import { readManifests, sourceOf, withoutSource } from './read-manifests.ts';
import { Readiness, type ReadinessOptions } from './readiness.ts';
import { isBudget, selects } from './selection.ts';
import { podWebhooks, webhookCycles } from './webhook-cycles.ts';
import { worstGroup } from './worst-group.ts';

/** How long webhooks wait for the pods that may serve them, and how long a removal waits. */
const WAIT_MS_MAX = 300_000;
const POLL_MS = 1_000;
/** Longer than the back-off of the scheduler, and than a pod's first steps. */
const STANDSTILL_MS = 20_000;
/** A controller whose pods a webhook has refused backs off for as long as that has lasted. */
const STANDSTILL_WITH_WEBHOOK_MS = 300_000;

export interface ApplicationOptions extends ReadinessOptions {
  readonly cluster: Pick<Cluster, 'readSource' | 'whatIsNotSimulated'>;
}

/** A user's manifests, which a run may create and remove several times. */
export class Application {
  readonly #options: ApplicationOptions;
  readonly #plan: LoadPlan;
  readonly #prepared: PreparedLoad | undefined;
  readonly #workloads: readonly ApiObject[];
  readonly #notes: Assumptions;
  readonly #readiness: Readiness;
  readonly #standstillMs: number;
  #created: { readonly resource: Resource; readonly object: ApiObject; readonly uid: string }[] = [];
  #standsStillSinceMs: number | undefined;
  /** The workloads that lacked pods when nothing more was under way. */
  #obstacles: readonly Obstacle[] = [];
  /** The workloads that the latest choice of nodes has spared. */
  #spared: readonly string[] = [];

  private constructor(plan: LoadPlan, notes: Assumptions, options: ApplicationOptions, prepared?: PreparedLoad) {
    this.#plan = plan;
    this.#notes = notes;
    this.#options = options;
    this.#prepared = prepared;
    this.#workloads = plan.objects.filter((object) => templateOf(object) !== undefined);
    this.#readiness = new Readiness(this.#workloads, options);
    this.#standstillMs = podWebhooks(plan.objects).length > 0 ? STANDSTILL_WITH_WEBHOOK_MS : STANDSTILL_MS;
  }

  /** @throws Error if the manifests cannot be read, or have no workload */
  static async read(step: Step & { kind: 'load' }, options: ApplicationOptions): Promise<Application> {
    const { path, namespace, expose, prepared } = step;
    const { readSource, whatIsNotSimulated } = options.cluster;
    const notes = new Assumptions();
    if (prepared !== undefined) {
      const objects = structuredClone(prepared.objects);
      const workers = await nodesMatching(options.client, prepared.workers);
      fitToNodes(objects, workers, notes);
      if (prepared.crowding !== undefined) {
        crowd(objects, workers, prepared.crowding.keepsRequests);
      }
      return new Application({ objects, entry: prepared.entry }, notes, options, prepared);
    }
    if (readSource === undefined) {
      throw new Error('there are no files here');
    }
    const manifests = await readManifests(path, readSource, notes);
    return new Application(planLoad(manifests, { namespace, expose, whatIsNotSimulated }, notes), notes, options);
  }

  /** The labels of its workloads. */
  get workloads(): readonly string[] {
    return this.#workloads.map((workload) => labelOf(workload.kind, workload));
  }

  get assumptions(): readonly string[] {
    return this.#notes.lines;
  }

  /**
   * The Service that takes the requests for the exposed one, as `namespace/name`.
   * @throws Error if there is none
   */
  entry(): string {
    const { entry } = this.#plan;
    if (typeof entry === 'string') {
      throw new Error(entry);
    }
    return objectKey(entry);
  }

  /** @throws Error with a line for each workload or budget that the API server refuses, without which any answer would be wrong */
  async create(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const { objects, entry } = this.#plan;
    await this.#createAll(
      [...objects.filter((each) => !isWebhook(each)), ...(typeof entry === 'string' ? [] : [entry])],
      signal,
    );
    const webhooks = objects.filter(isWebhook);
    const goal = this.#readiness.hasLooked ? 'recovered' : 'ready';
    // The step that follows tells who is still not ready.
    const endMs = clock.now() + WAIT_MS_MAX;
    while (webhooks.length > 0 && clock.now() < endMs && (await this.check(goal, new Set(), signal)) !== true) {
      await clock.sleep(POLL_MS, signal);
    }
    await this.#createAll(webhooks, signal);
  }

  async #createAll(objects: readonly ApiObject[], signal: AbortSignal): Promise<void> {
    const problems: string[] = [];
    for (const object of objects) {
      const problem = await this.#createOne(object, signal);
      if (problem !== undefined) {
        problems.push([sourceOf(object), problem].filter(Boolean).join(': '));
      }
    }
    if (problems.length > 0) {
      throw new Error(problems.join('\n'));
    }
  }

  /** @returns why a workload or a budget was refused */
  async #createOne(object: ApiObject, signal: AbortSignal): Promise<string | undefined> {
    const { client, clock } = this.#options;
    const label = labelOf(object.kind, object);
    const isEssential = this.#workloads.includes(object) || isBudget(object);
    if ((await knownResourceOf(client, object, signal)) === undefined) {
      if (isEssential) {
        return `${label} has the apiVersion ${object.apiVersion}, which Kubernetes no longer serves`;
      }
      this.#notes.add('Left out, as the cluster does not serve their kind', `${object.kind} of ${object.apiVersion}`);
      return undefined;
    }
    const resource = await resourceOf(client, object, clock, signal);
    const send = (fieldValidation: 'Strict' | 'Ignore') =>
      client.create(resource, withoutSource(object), { ...placeOf(resource, object), fieldValidation, signal });
    try {
      const { metadata } = await send('Strict').catch(async (error: unknown) => {
        const fields = messageOf(error).match(/(?<=unknown field )".*?"/g);
        if (fields === null) {
          throw error;
        }
        const created = await send('Ignore');
        this.#notes.add(
          'Ignored, although kubectl refuses such unknown fields',
          ...fields.map((field) => `${field} of ${label}`),
        );
        return created;
      });
      this.#created.push({ resource, object, uid: metadata.uid });
    } catch (error) {
      const message = object.kind === 'Secret' ? knownWordsOf(messageOf(error)) : messageOf(error);
      if (isAlreadyExists(error)) {
        this.#notes.add('Not loaded, because the cluster has them already', ...(isEssential ? [label] : []));
      } else if (statusErrorOf(error) === undefined) {
        throw new Error(`cannot create ${label}: ${message}`, { cause: error });
      } else if (isEssential) {
        return `cannot create ${label}: ${message}`;
      } else {
        const named = [label, sourceOf(object)].filter(Boolean).join(' of ');
        this.#notes.add('Left out, as the API server refuses them', `${named} (${message})`);
      }
    }
    return undefined;
  }

  /** Deletes what `create` has created, and nothing that the cluster had before. */
  async delete(signal: AbortSignal): Promise<void> {
    for (const { resource, object, uid } of this.#created.toReversed()) {
      const options = {
        ...placeOf(resource, object),
        propagationPolicy: 'Background',
        preconditions: { uid },
        signal,
      } as const;
      await this.#options.client
        .delete(resource, object.metadata?.name ?? '', options)
        .catch(ignoreErrors(isNotFound, isConflict));
    }
  }

  async untilGone(signal: AbortSignal): Promise<void> {
    const { client, clock } = this.#options;
    const labels = new Set(this.#created.map(({ object }) => labelOf(object.kind, object)));
    const check = async (): Promise<true | string> => {
      const pod = (await this.#readiness.pods(signal)).find((each) => labels.has(workloadOf('Pod', each)));
      if (pod !== undefined) {
        return `pod ${objectKey(pod)} still exists`;
      }
      for (const { resource, object, uid } of this.#created) {
        const found = await unlessNotFound(
          client.get(resource, object.metadata?.name ?? '', { ...placeOf(resource, object), signal }),
        );
        if (found?.metadata.uid === uid) {
          return `${labelOf(object.kind, object)} still exists`;
        }
      }
      return true;
    };
    await pollUntil(check, WAIT_MS_MAX, { clock, signal }, POLL_MS);
    this.#created = [];
  }

  /**
   * See `Readiness.lack`. In the experiments of a prepared load nothing else acts on the cluster, so there the wait is
   * also over when nothing more is under way.
   */
  async check(goal: 'ready' | 'recovered', lost: ReadonlySet<string>, signal: AbortSignal): Promise<true | string> {
    const { client, clock } = this.#options;
    const lack = await this.#readiness.lack(goal, lost, signal);
    if (this.#prepared === undefined || !lack?.isLasting) {
      this.#standsStillSinceMs = undefined;
      return lack?.text ?? true;
    }
    this.#standsStillSinceMs ??= clock.now();
    if (clock.now() - this.#standsStillSinceMs < this.#standstillMs) {
      return lack.text;
    }
    this.#standsStillSinceMs = undefined;
    this.#obstacles = await findObstacles(client, () => true, signal);
    return true;
  }

  /** The names of the nodes that share a label's value, and whose loss does most harm. */
  async worstOf(nodes: readonly Node[], key: string, signal: AbortSignal): Promise<readonly string[]> {
    const { entry } = this.#plan;
    const judged = this.#prepared?.judged ?? this.workloads;
    const pods = (await this.#readiness.pods(signal)).filter(countsAsReady);
    const ready = new Map(judged.map((label) => [label, pods.filter((pod) => workloadOf('Pod', pod) === label)]));
    const exposed = this.#workloads.filter((workload) => typeof entry !== 'string' && selects(entry, workload));
    const worst = worstGroup(
      nodes,
      key,
      ready,
      exposed.map((workload) => labelOf(workload.kind, workload)),
    );
    this.#spared = worst.spared;
    return worst.nodes;
  }

  /** A drain is worst for crowded pods if it takes their nodes one after the other. */
  inDrainOrder(nodes: readonly Node[]): readonly string[] {
    return (this.#prepared?.crowding === undefined ? nodes : inCrowdingOrder(nodes)).map(nameOfNode);
  }

  /** @param obstacles those of the steps that gave up */
  harmIn(
    period: Period,
    record: PodRecord,
    obstacles: readonly Obstacle[],
    stalled: StalledDrain | undefined,
  ): readonly WorkloadResult[] {
    const all = [...webhookCycles(this.#plan.objects), ...this.#obstacles, ...obstacles];
    const spared = this.#prepared === undefined ? [] : this.#spared;
    return harmIn(period, this.#readiness.wanted, record, all, stalled).map((result) =>
      spared.includes(result.workload) ? { ...result, isSpared: true } : result,
    );
  }
}
