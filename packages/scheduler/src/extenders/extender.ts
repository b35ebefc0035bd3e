import type { Binding, Node, Pod } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { ExtenderConfiguration } from '../configuration/configuration.ts';
import type { Refusal } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { Candidate } from '../framework/preemption.ts';

/** The plugin that refusals of extenders are reported under, as upstream. */
const NAME = 'Extender';

/** Sends a body to one of the extender's verbs. @throws when it does not answer with 200 */
export type Post = (verb: string, body: object, signal: AbortSignal) => Promise<unknown>;

interface FilterAnswer {
  readonly Nodes?: { readonly items?: readonly Node[]; readonly Items?: readonly Node[] } | null;
  readonly NodeNames?: readonly string[] | null;
  readonly FailedNodes?: Readonly<Record<string, string>> | null;
  readonly FailedAndUnresolvableNodes?: Readonly<Record<string, string>> | null;
  readonly Error?: string;
}

interface PreemptionAnswer {
  readonly NodeNameToMetaVictims?: Readonly<
    Record<string, { readonly Pods?: readonly { readonly UID: string }[]; readonly NumPDBViolations?: number }>
  > | null;
}

/** Another program that has a say in where pods go, asked in upstream's protocol (kube-scheduler/extender/v1). */
export class Extender {
  readonly #configuration: ExtenderConfiguration;
  readonly #post: Post;
  readonly #managed: ReadonlySet<string>;

  constructor(configuration: ExtenderConfiguration, post: Post) {
    this.#configuration = configuration;
    this.#post = post;
    this.#managed = new Set(configuration.managedResources?.map(({ name }) => name));
  }

  get name(): string {
    return this.#configuration.urlPrefix;
  }

  /** Pods are placed without it when it does not answer. */
  get isIgnorable(): boolean {
    return this.#configuration.ignorable === true;
  }

  get binds(): boolean {
    return (this.#configuration.bindVerb ?? '') !== '';
  }

  get preempts(): boolean {
    return (this.#configuration.preemptVerb ?? '') !== '';
  }

  isInterested({ pod }: PodInfo): boolean {
    if (this.#managed.size === 0) return true;
    return [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])].some(({ resources }) =>
      [resources?.requests, resources?.limits].some((amounts) =>
        Object.keys(amounts ?? {}).some((name) => this.#managed.has(name)),
      ),
    );
  }

  /** @returns why nodes are refused, by name; the others may take the pod */
  async filter(pod: Pod, nodes: readonly Node[], signal: AbortSignal): Promise<ReadonlyMap<string, Refusal>> {
    const { filterVerb = '' } = this.#configuration;
    const refusals = new Map<string, Refusal>();
    if (filterVerb === '') return refusals;
    const answer = (await this.#post(filterVerb, this.#question(pod, nodes), signal)) as FilterAnswer;
    if (answer.Error) throw new Error(answer.Error);
    const refuse = (failed: FilterAnswer['FailedNodes'], resolvable: boolean): void => {
      for (const [name, reason] of Object.entries(failed ?? {})) {
        refusals.set(name, { plugin: NAME, reasons: [reason], resolvable });
      }
    };
    refuse(answer.FailedNodes, true);
    refuse(answer.FailedAndUnresolvableNodes, false);
    const listed = answer.Nodes?.items ?? answer.Nodes?.Items;
    const kept = new Set(answer.NodeNames ?? listed?.map(({ metadata }) => metadata?.name ?? ''));
    for (const { metadata } of nodes) {
      const name = metadata?.name ?? '';
      if (kept.has(name) || refusals.has(name)) continue;
      refusals.set(name, { plugin: NAME, reasons: [`node(s) were left out by ${this.name}`], resolvable: true });
    }
    return refusals;
  }

  /** Points by node, weighted, on the scale of the scheduler's own plugins. */
  async prioritize(pod: Pod, nodes: readonly Node[], signal: AbortSignal): Promise<ReadonlyMap<string, number>> {
    const { prioritizeVerb = '', weight = 1 } = this.#configuration;
    if (prioritizeVerb === '') return new Map();
    const answer = await this.#post(prioritizeVerb, this.#question(pod, nodes), signal);
    const scores = (answer ?? []) as readonly { readonly Host: string; readonly Score: number }[];
    return new Map(scores.map(({ Host, Score }) => [Host, Score * weight * SCALE]));
  }

  /** Which of the evictions it agrees with, and who has to go in its view. */
  async preempt(pod: Pod, candidates: readonly Candidate[], signal: AbortSignal): Promise<readonly Candidate[]> {
    const isLean = this.#configuration.nodeCacheCapable === true;
    const victims = Object.fromEntries(
      candidates.map((candidate) => [
        candidate.nodeName,
        {
          Pods: candidate.victims.map((victim) => (isLean ? { UID: victim.uid } : victim.pod)),
          NumPDBViolations: candidate.brokenBudgets,
        },
      ]),
    );
    const question = { Pod: pod, [isLean ? 'NodeNameToMetaVictims' : 'NodeNameToVictims']: victims };
    const { preemptVerb = '' } = this.#configuration;
    const answer = (await this.#post(preemptVerb, question, signal)) as PreemptionAnswer;
    return candidates.flatMap((candidate): Candidate[] => {
      const agreed = ownValue(answer.NodeNameToMetaVictims ?? undefined, candidate.nodeName);
      if (agreed === undefined) return [];
      const uids = new Set(agreed.Pods?.map(({ UID }) => UID));
      const { NumPDBViolations: brokenBudgets = 0 } = agreed;
      return [{ ...candidate, victims: candidate.victims.filter(({ uid }) => uids.has(uid)), brokenBudgets }];
    });
  }

  async bind({ metadata, target }: Binding, signal: AbortSignal): Promise<void> {
    const { name: PodName, namespace: PodNamespace, uid: PodUID } = metadata ?? {};
    const { bindVerb = '' } = this.#configuration;
    const answer = await this.#post(bindVerb, { PodName, PodNamespace, PodUID, Node: target.name }, signal);
    const { Error: message } = (answer ?? {}) as { readonly Error?: string };
    if (message) throw new Error(message);
  }

  #question(pod: Pod, nodes: readonly Node[]): object {
    return this.#configuration.nodeCacheCapable === true
      ? { Pod: pod, Nodes: null, NodeNames: nodes.map(({ metadata }) => metadata?.name ?? '') }
      : { Pod: pod, Nodes: { metadata: {}, items: nodes }, NodeNames: null };
  }
}

/** Extenders give 0…10, plugins 0…100. */
const SCALE = 10;
