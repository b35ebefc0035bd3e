// Upstream: pkg/scheduler/framework/plugins/interpodaffinity/filtering.go and scoring.go.

import type { Labels, Node } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { firstRefusal } from '../framework/cycle.ts';
import { DomainSums } from '../framework/domain-sums.ts';
import type { PlacedTerms } from '../framework/placed-terms.ts';
import {
  type Check,
  type ClusterEvent,
  type ClusterView,
  type FilterPlugin,
  type Refusal,
  SCORE_MAX,
  type ScorePlugin,
  SKIP,
} from '../framework/plugin.ts';
import { type AffinityTerm, type PodInfo, type PodTraits, termMatches } from '../framework/pod-info.ts';
import type { PluginArguments } from './arguments.ts';

const NAME = 'InterPodAffinity';

const refusal = (reason: string, resolvable: boolean): Refusal => ({ plugin: NAME, reasons: [reason], resolvable });
const AFFINITY = refusal("node(s) didn't match pod affinity rules", false);
const ANTI_AFFINITY = refusal("node(s) didn't match pod anti-affinity rules", true);
const EXISTING_ANTI_AFFINITY = refusal("node(s) didn't satisfy existing pods anti-affinity rules", true);

export const interPodAffinity: FilterPlugin = {
  name: NAME,
  isBatchable: hasNoAffinity,
  prepare(pod, view) {
    const checks = [affinityCheck(pod, view), antiAffinityCheck(pod, view), existingCheck(pod, view)].filter(
      (check) => check !== undefined,
    );
    if (checks.length === 0) {
      return SKIP;
    }
    return { kind: 'check', check: (row) => firstRefusal(checks, row) };
  },
  mayHelp,
};

/**
 * Upstream looks only at the waiting pod's own terms. So a pod that another's anti-affinity keeps away is not tried
 * again when that one leaves, but at the flush of unschedulable pods.
 */
function mayHelp(event: ClusterEvent, pod: PodInfo): boolean {
  const near = pod.affinity.required;
  const apart = pod.antiAffinity.required;
  switch (event.kind) {
    case 'node-added':
      return apart.length > 0 || near.some((term) => domainOf(event.node, term) !== undefined);
    case 'node-changed': {
      const { node, previous } = event;
      const hasMoved = (term: AffinityTerm): boolean => domainOf(node, term) !== domainOf(previous, term);
      return (
        near.some((term) => hasMoved(term) && domainOf(node, term) !== undefined) ||
        apart.some((term) => hasMoved(term) && domainOf(previous, term) !== undefined)
      );
    }
    case 'pod-placed':
      return matchesAll(near, event.pod);
    case 'pod-changed':
      return (
        (!matchesAll(near, event.previous) && matchesAll(near, event.pod)) ||
        (matchesAny(apart, event.previous) && !matchesAny(apart, event.pod))
      );
    case 'pod-left':
      return matchesAny(apart, event.pod) || matchesAny(event.pod.antiAffinity.required, pod);
    case 'node-removed':
    case 'volume-detached':
    case 'claim-changed':
    case 'storage-changed':
    case 'devices-changed':
      return false;
  }
}

const domainOf = (node: Node, { topologyKey }: AffinityTerm): string | undefined =>
  ownValue(node.metadata?.labels ?? {}, topologyKey);

/** As upstream's, a hint has no labels of namespaces. */
function matchesAll(terms: readonly AffinityTerm[], pod: PodTraits): boolean {
  return terms.length > 0 && terms.every((term) => termMatches(term, pod, () => undefined));
}

function matchesAny(terms: readonly AffinityTerm[], pod: PodTraits): boolean {
  return terms.some((term) => matchesAll([term], pod));
}

/** For each required term, the node's domain must have a pod that matches all terms. */
function affinityCheck(pod: PodInfo, view: ClusterView): Check | undefined {
  const terms = pod.affinity.required;
  if (terms.length === 0) {
    return undefined;
  }
  const labelsOf = (namespace: string): Labels | undefined => view.namespaceLabels(namespace);
  const matchesAll = (other: PodTraits): boolean => terms.every((term) => termMatches(term, other, labelsOf));
  const counts = view.table.counts.of(
    `all ${terms.map(({ selectionKey }) => selectionKey).join(';')}`,
    matchesAll,
    terms.some(usesNamespaceLabels),
  );
  const domains = terms.map((term) => new DomainSums(view.table.topology(term.topologyKey)).addAll(counts));
  // The first pod of a group with affinity to itself is allowed, or the group could never start.
  const isFirst = domains.every(({ isEmpty }) => isEmpty) && matchesAll(pod);
  return (row) => {
    for (const pods of domains) {
      if (isFirst ? pods.column.at(row) < 0 : pods.at(row) === 0) {
        return AFFINITY;
      }
    }
    return undefined;
  };
}

/** No required anti-affinity term may match a pod in the node's domain. */
function antiAffinityCheck(pod: PodInfo, view: ClusterView): Check | undefined {
  const avoided = new Weights(view);
  for (const term of pod.antiAffinity.required) {
    avoided.addIncoming(term, 1);
  }
  return avoided.isEmpty ? undefined : (row) => (avoided.at(row) > 0 ? ANTI_AFFINITY : undefined);
}

/** The pod must not violate the required anti-affinity of existing pods. */
function existingCheck(pod: PodInfo, view: ClusterView): Check | undefined {
  const conflicts = new Weights(view);
  conflicts.addExisting(view.table.antiAffinity.required, pod, () => 1);
  return conflicts.isEmpty ? undefined : (row) => (conflicts.at(row) > 0 ? EXISTING_ANTI_AFFINITY : undefined);
}

/** Scores the pod's preferred terms against existing pods, and their terms against the pod. */
export function interPodAffinityScore({
  hardPodAffinityWeight = 1,
  ignorePreferredTermsOfExistingPods = false,
}: PluginArguments['InterPodAffinity'] = {}): ScorePlugin {
  return {
    name: NAME,
    isBatchable: hasNoAffinity,
    prepare(pod, view, _rows) {
      const hasOwn = pod.affinity.preferred.length + pod.antiAffinity.preferred.length > 0;
      if (ignorePreferredTermsOfExistingPods && !hasOwn) {
        return undefined;
      }
      const weights = new Weights(view);
      const { affinity, antiAffinity } = view.table;
      for (const term of pod.affinity.preferred) {
        weights.addIncoming(term, term.weight);
      }
      for (const term of pod.antiAffinity.preferred) {
        weights.addIncoming(term, -term.weight);
      }
      if (hardPodAffinityWeight > 0) {
        weights.addExisting(affinity.required, pod, () => hardPodAffinityWeight);
      }
      weights.addExisting(affinity.preferred, pod, ({ weight }) => weight);
      weights.addExisting(antiAffinity.preferred, pod, ({ weight }) => -weight);
      if (weights.isEmpty) {
        return undefined;
      }
      return { score: (row) => weights.at(row), normalize };
    },
  };
}

/** Sums weighted terms for each node, across topology keys. */
class Weights {
  readonly #view: ClusterView;
  readonly #topologies: DomainSums[] = [];

  constructor(view: ClusterView) {
    this.#view = view;
  }

  get isEmpty(): boolean {
    return this.#topologies.every(({ isEmpty }) => isEmpty);
  }

  /** Adds a term of the incoming pod, once for each existing pod that it matches. */
  addIncoming(term: AffinityTerm, weight: number): void {
    this.#sumsOf(term).addAll(countsOf(term, this.#view), weight);
  }

  /** Adds the existing pods' terms that match the incoming pod, once for each pod that has them. */
  addExisting(terms: PlacedTerms, pod: PodInfo, weightOf: (term: AffinityTerm) => number): void {
    for (const { term, podsByRow } of terms) {
      if (!termMatches(term, pod, (namespace) => this.#view.namespaceLabels(namespace))) {
        continue;
      }
      const sums = this.#sumsOf(term);
      const weight = weightOf(term);
      podsByRow.forEach((pods, row) => {
        sums.add(row, pods * weight);
      });
    }
  }

  at(row: number): number {
    let sum = 0;
    for (const sums of this.#topologies) {
      sum += sums.at(row);
    }
    return sum;
  }

  #sumsOf({ topologyKey }: AffinityTerm): DomainSums {
    const column = this.#view.table.topology(topologyKey);
    let sums = this.#topologies.find((known) => known.column === column);
    if (sums === undefined) {
      sums = new DomainSums(column);
      this.#topologies.push(sums);
    }
    return sums;
  }
}

function normalize(scores: Float64Array): void {
  let max = Number.NEGATIVE_INFINITY;
  let min = Number.POSITIVE_INFINITY;
  for (const score of scores) {
    max = Math.max(max, score);
    min = Math.min(min, score);
  }
  const spread = max - min;
  for (let index = 0; index < scores.length; index++) {
    scores[index] = spread > 0 ? Math.floor(SCORE_MAX * (((scores[index] ?? 0) - min) / spread)) : 0;
  }
}

function countsOf(term: AffinityTerm, view: ClusterView): Int32Array {
  const matches = (other: PodTraits): boolean =>
    termMatches(term, other, (namespace) => view.namespaceLabels(namespace));
  return view.table.counts.of(`term ${term.selectionKey}`, matches, usesNamespaceLabels(term));
}

function usesNamespaceLabels(term: AffinityTerm): boolean {
  return term.namespaceFilter !== undefined;
}

function hasNoAffinity({ pod }: PodInfo): boolean {
  return pod.spec?.affinity?.podAffinity === undefined && pod.spec?.affinity?.podAntiAffinity === undefined;
}
