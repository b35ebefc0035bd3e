import {
  type ApiObject,
  type Deployment,
  ignoreErrors,
  isAlreadyExists,
  isNotFound,
  type Node,
  objectKey,
  type Pod,
  type Resource,
  resources,
  statusErrorOf,
} from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { ExperimentCluster } from '../cluster/experiment-cluster.ts';
import type { Step } from '../experiments/experiment.ts';
import { nameOfNode } from '../steps/nodes.ts';
import { knownResourceOf, placeOf, resourceOf } from '../steps/objects.ts';
import type { Obstacle } from '../steps/obstacles.ts';
import { pollUntil } from '../steps/polling.ts';
import { labelOf, workloadOf } from '../steps/workload-of.ts';
import { Assumptions, someOf } from './assumptions.ts';
import { isWebhook, type LoadPlan, planLoad, selects } from './plan-load.ts';
import { countsAsReady, templateOf } from './pod-templates.ts';
import { readManifests } from './read-manifests.ts';
import { webhookCycles } from './webhook-cycles.ts';

/** How long webhooks wait for the pods that may serve them, and how long a removal waits. */
const WAIT_MS_MAX = 300_000;
const POLL_MS = 1_000;

export interface ApplicationOptions {
  readonly cluster: Pick<ExperimentCluster, 'readSource' | 'whatIsNotSimulated'>;
  readonly client: ApiClient;
  readonly clock: Clock;
}

/** A user's manifests, which a run may create and remove several times. */
export class Application {
  /** How many pods each workload wants, by its label. */
  readonly wanted = new Map<string, number>();
  readonly #options: ApplicationOptions;
  readonly #plan: LoadPlan;
  readonly #workloads: readonly ApiObject[];
  readonly #notes: Assumptions;
  /** The most ready pods that each workload has had. */
  readonly #best = new Map<string, number>();
  readonly #desired = new Map<string, number>();
  #created: { readonly resource: Resource; readonly object: ApiObject }[] = [];

  private constructor(plan: LoadPlan, notes: Assumptions, options: ApplicationOptions) {
    this.#plan = plan;
    this.#notes = notes;
    this.#options = options;
    this.#workloads = plan.objects.filter((object) => templateOf(object) !== undefined);
  }

  /** @throws Error if the manifests cannot be read, or have no workload */
  static async read(
    { path, namespace, expose }: Step & { kind: 'load' },
    options: ApplicationOptions,
  ): Promise<Application> {
    const { readSource, whatIsNotSimulated } = options.cluster;
    if (readSource === undefined) throw new Error('there are no files here');
    const notes = new Assumptions();
    const manifests = await readManifests(path, readSource, notes);
    return new Application(planLoad(manifests, { namespace, expose, whatIsNotSimulated }, notes), notes, options);
  }

  /** What its manifests alone show. */
  get hazards(): readonly Obstacle[] {
    return webhookCycles(this.#plan.objects);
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
    if (typeof entry === 'string') throw new Error(entry);
    return objectKey(entry);
  }

  /** @throws Error if the API server refuses a workload or a budget, without which any answer would be wrong */
  async create(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const { objects, entry } = this.#plan;
    for (const object of [
      ...objects.filter((each) => !isWebhook(each)),
      ...(typeof entry === 'string' ? [] : [entry]),
    ]) {
      await this.#createOne(object, signal);
    }
    const webhooks = objects.filter(isWebhook);
    const goal = this.#best.size === 0 ? 'ready' : 'recovered';
    // The step that follows tells who is still not ready.
    const endMs = clock.now() + WAIT_MS_MAX;
    while (webhooks.length > 0 && clock.now() < endMs && (await this.check(goal, new Set(), signal)) !== true) {
      await clock.sleep(POLL_MS, signal);
    }
    for (const object of webhooks) {
      await this.#createOne(object, signal);
    }
  }

  async #createOne(object: ApiObject, signal: AbortSignal): Promise<void> {
    const { client, clock } = this.#options;
    const label = labelOf(object.kind, object);
    const isEssential = this.#workloads.includes(object) || object.kind === 'PodDisruptionBudget';
    if ((await knownResourceOf(client, object, signal)) === undefined) {
      if (isEssential)
        throw new Error(`${label} has the apiVersion ${object.apiVersion}, which Kubernetes no longer serves`);
      this.#notes.add('Left out, as the cluster does not serve their kind', `${object.kind} of ${object.apiVersion}`);
      return;
    }
    const resource = await resourceOf(client, object, clock, signal);
    const send = (fieldValidation: 'Strict' | 'Ignore') =>
      client.create(resource, object, { ...placeOf(resource, object), fieldValidation, signal });
    try {
      await send('Strict').catch(async (error: unknown) => {
        const fields = messageOf(error).match(/(?<=unknown field )".*?"/g);
        if (fields === null) throw error;
        await send('Ignore');
        this.#notes.add(
          'Ignored, although kubectl refuses such unknown fields',
          ...fields.map((field) => `${field} of ${label}`),
        );
      });
      this.#created.push({ resource, object });
    } catch (error) {
      if (isAlreadyExists(error)) {
        this.#notes.add('Not loaded, because the cluster has them already', ...(isEssential ? [label] : []));
      } else if (isEssential || statusErrorOf(error) === undefined) {
        throw new Error(`cannot create ${label}: ${messageOf(error)}`, { cause: error });
      } else {
        this.#notes.add('Left out, as the API server refuses them', `${label} (${messageOf(error)})`);
      }
    }
  }

  /** Deletes what `create` has created, and nothing that the cluster had before. */
  async delete(signal: AbortSignal): Promise<void> {
    for (const { resource, object } of this.#created.toReversed()) {
      const options = { ...placeOf(resource, object), propagationPolicy: 'Background', signal } as const;
      await this.#options.client.delete(resource, object.metadata?.name ?? '', options).catch(ignoreErrors(isNotFound));
    }
  }

  async untilGone(signal: AbortSignal): Promise<void> {
    const { client, clock } = this.#options;
    const labels = new Set(this.#created.map(({ object }) => labelOf(object.kind, object)));
    const check = async (): Promise<true | string> => {
      const pod = (await this.#pods(signal)).find((each) => labels.has(workloadOf('Pod', each)));
      if (pod !== undefined) return `pod ${objectKey(pod)} still exists`;
      for (const { resource, object } of this.#created) {
        const found = await unlessNotFound(
          client.get(resource, object.metadata?.name ?? '', { ...placeOf(resource, object), signal }),
        );
        if (found !== undefined) return `${labelOf(object.kind, object)} still exists`;
      }
      return true;
    };
    await pollUntil(check, WAIT_MS_MAX, { clock, signal }, POLL_MS);
    this.#created = [];
  }

  /**
   * `ready`: each workload has the ready pods that it wants. `recovered`: it need not have more than it ever had.
   * @param lost the nodes whose pods do not count, whatever the API still says of them
   */
  async check(goal: 'ready' | 'recovered', lost: ReadonlySet<string>, signal: AbortSignal): Promise<true | string> {
    const pods = Map.groupBy(await this.#pods(signal), (pod) => workloadOf('Pod', pod));
    await this.#readWanted(signal);
    const lacking = [...this.wanted].flatMap(([label, wanted]) => {
      const own = pods.get(label) ?? [];
      const isLost = ({ spec }: Pod) => lost.has(spec?.nodeName ?? '');
      const ready = own.filter((pod) => countsAsReady(pod) && !isLost(pod)).length;
      const best = Math.max(ready, this.#best.get(label) ?? 0);
      this.#best.set(label, best);
      const reachable = goal === 'ready' ? wanted : Math.min(wanted, best);
      // A DaemonSet has one pod for each node that is left.
      const needed = label.startsWith('DaemonSet ')
        ? Math.min(reachable, wanted - own.filter(isLost).length)
        : reachable;
      return ready < needed ? `${label} has ${ready} of ${wanted} pods ready` : [];
    });
    return lacking.length === 0 || someOf(lacking);
  }

  /** A DaemonSet wants fewer pods while nodes are away, so its most counts. */
  async #readWanted(signal: AbortSignal): Promise<void> {
    const hasSets = this.#workloads.some(({ kind }) => kind === 'DaemonSet');
    const sets = hasSets ? (await this.#options.client.list(resources.daemonsets, { signal })).items : [];
    for (const workload of this.#workloads) {
      const label = labelOf(workload.kind, workload);
      const { status } = sets.find((set) => labelOf('DaemonSet', set) === label) ?? {};
      if (status?.observedGeneration !== undefined) {
        this.#desired.set(label, Math.max(status.desiredNumberScheduled, this.#desired.get(label) ?? 0));
      }
      this.wanted.set(label, this.#desired.get(label) ?? (workload as Deployment).spec?.replicas ?? 1);
    }
  }

  /**
   * Of the groups of nodes that share a label's value, the one whose loss does most harm. It has a pod of the exposed
   * Service. Then it counts how many replicated workloads would lose all their pods, and how many would lose any.
   * @throws Error if no group has a ready pod
   */
  async worstOf(nodes: readonly Node[], key: string, signal: AbortSignal): Promise<readonly string[]> {
    const { entry } = this.#plan;
    const ready = Map.groupBy((await this.#pods(signal)).filter(countsAsReady), (pod) => workloadOf('Pod', pod));
    const labelled = nodes.filter(({ metadata }) => metadata?.labels?.[key] !== undefined);
    const groups = [...Map.groupBy(labelled, ({ metadata }) => metadata?.labels?.[key]).values()].map((group) => {
      const names = group.map(nameOfNode);
      const hit = this.#workloads.flatMap((workload) => {
        const own = ready.get(labelOf(workload.kind, workload)) ?? [];
        const lost = own.filter(({ spec }) => names.includes(spec?.nodeName ?? '')).length;
        return lost === 0 ? [] : { workload, lost, isWhole: lost > 1 && lost === own.length };
      });
      const isExposed = typeof entry !== 'string' && hit.some(({ workload }) => selects(entry, workload));
      const harm = [
        Number(isExposed),
        hit.filter(({ isWhole }) => isWhole).length,
        hit.length,
        hit.reduce((sum, { lost }) => sum + lost, 0),
      ];
      return { names, harm };
    });
    const [worst] = groups.sort((a, b) => b.harm.map((value, at) => value - (a.harm[at] ?? 0)).find(Boolean) ?? 0);
    if (worst === undefined || !worst.harm.some(Boolean))
      throw new Error(`no node with the label ${key} has a ready pod`);
    return worst.names;
  }

  async #pods(signal: AbortSignal): Promise<readonly Pod[]> {
    return (await this.#options.client.list(resources.pods, { signal })).items;
  }
}
