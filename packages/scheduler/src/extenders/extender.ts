// Upstream: pkg/scheduler/extender.go.
import type { Binding, Node, Pod, Stored } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { ExtenderConfiguration } from '../configuration/configuration.ts';
import type { Refusal } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { Candidate } from '../framework/preemption.ts';

/** The plugin name under which an extender's rejections are reported. */
const NAME = 'Extender';

/**
 * POSTs a body to one of the extender's verbs.
 * @throws unless the response is 200
 */
export type Post = (verb: string, body: object, signal: AbortSignal) => Promise<unknown>;

interface FilterResult {
  readonly Nodes?: { readonly items?: readonly Stored<Node>[]; readonly Items?: readonly Stored<Node>[] } | null;
  readonly NodeNames?: readonly string[] | null;
  readonly FailedNodes?: Readonly<Record<string, string>> | null;
  readonly FailedAndUnresolvableNodes?: Readonly<Record<string, string>> | null;
  readonly Error?: string;
}

interface PreemptionResult {
  readonly NodeNameToMetaVictims?: Readonly<
    Record<string, { readonly Pods?: readonly { readonly UID: string }[]; readonly NumPDBViolations?: number }>
  > | null;
}

/** A client of upstream's extender protocol (k8s.io/kube-scheduler/extender/v1). */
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

  /** Scheduling continues without the extender if it fails. */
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
    if (this.#managed.size === 0) {
      return true;
    }
    return [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])].some(({ resources }) =>
      [resources?.requests, resources?.limits].some((amounts) =>
        Object.keys(amounts ?? {}).some((name) => this.#managed.has(name)),
      ),
    );
  }

  /** @returns the rejected nodes by name; all others are feasible */
  async filter(
    pod: Stored<Pod>,
    nodes: readonly Stored<Node>[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<string, Refusal>> {
    const { filterVerb = '' } = this.#configuration;
    const refusals = new Map<string, Refusal>();
    if (filterVerb === '') {
      return refusals;
    }
    const result = (await this.#post(filterVerb, this.#args(pod, nodes), signal)) as FilterResult;
    if (result.Error) {
      throw new Error(result.Error);
    }
    const refuse = (failed: FilterResult['FailedNodes'], resolvable: boolean): void => {
      for (const [name, reason] of Object.entries(failed ?? {})) {
        refusals.set(name, { plugin: NAME, reasons: [reason], resolvable });
      }
    };
    refuse(result.FailedNodes, true);
    refuse(result.FailedAndUnresolvableNodes, false);
    const listed = result.Nodes?.items ?? result.Nodes?.Items;
    const kept = new Set(result.NodeNames ?? listed?.map(({ metadata }) => metadata.name));
    for (const { metadata } of nodes) {
      const name = metadata.name;
      if (kept.has(name) || refusals.has(name)) {
        continue;
      }
      refusals.set(name, { plugin: NAME, reasons: [`node(s) were left out by ${this.name}`], resolvable: true });
    }
    return refusals;
  }

  /** Weighted scores by node name, on the scale of the plugins' scores. */
  async prioritize(
    pod: Stored<Pod>,
    nodes: readonly Stored<Node>[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<string, number>> {
    const { prioritizeVerb = '', weight = 1 } = this.#configuration;
    if (prioritizeVerb === '') {
      return new Map();
    }
    const result = await this.#post(prioritizeVerb, this.#args(pod, nodes), signal);
    const scores = (result ?? []) as readonly { readonly Host: string; readonly Score: number }[];
    return new Map(scores.map(({ Host, Score }) => [Host, Score * weight * SCALE]));
  }

  /** The preemption candidates that the extender accepts, with the victims that it chose. */
  async preempt(
    pod: Stored<Pod>,
    candidates: readonly Candidate[],
    signal: AbortSignal,
  ): Promise<readonly Candidate[]> {
    const cachesNodes = this.#configuration.nodeCacheCapable === true;
    const victims = Object.fromEntries(
      candidates.map((candidate) => [
        candidate.nodeName,
        {
          Pods: candidate.victims.map((victim) => (cachesNodes ? { UID: victim.uid } : victim.pod)),
          NumPDBViolations: candidate.budgetViolations,
        },
      ]),
    );
    const args = { Pod: pod, [cachesNodes ? 'NodeNameToMetaVictims' : 'NodeNameToVictims']: victims };
    const { preemptVerb = '' } = this.#configuration;
    const result = (await this.#post(preemptVerb, args, signal)) as PreemptionResult;
    return candidates.flatMap((candidate): Candidate[] => {
      const agreed = ownValue(result.NodeNameToMetaVictims ?? undefined, candidate.nodeName);
      if (agreed === undefined) {
        return [];
      }
      const uids = new Set(agreed.Pods?.map(({ UID }) => UID));
      const { NumPDBViolations: budgetViolations = 0 } = agreed;
      return [{ ...candidate, victims: candidate.victims.filter(({ uid }) => uids.has(uid)), budgetViolations }];
    });
  }

  async bind({ metadata, target }: Binding, signal: AbortSignal): Promise<void> {
    const { name: PodName, namespace: PodNamespace, uid: PodUID } = metadata ?? {};
    const { bindVerb = '' } = this.#configuration;
    const result = await this.#post(bindVerb, { PodName, PodNamespace, PodUID, Node: target.name }, signal);
    const { Error: message } = (result ?? {}) as { readonly Error?: string };
    if (message) {
      throw new Error(message);
    }
  }

  #args(pod: Stored<Pod>, nodes: readonly Stored<Node>[]): object {
    return this.#configuration.nodeCacheCapable === true
      ? { Pod: pod, Nodes: null, NodeNames: nodes.map(({ metadata }) => metadata.name) }
      : { Pod: pod, Nodes: { metadata: {}, items: nodes }, NodeNames: null };
  }
}

/** Extenders score 0…10, plugins 0…100. */
const SCALE = 10;
