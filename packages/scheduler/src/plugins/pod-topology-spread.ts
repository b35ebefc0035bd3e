// Upstream: pkg/scheduler/framework/plugins/podtopologyspread/filtering.go and scoring.go.
import {
  compileLabelSelector,
  type LabelFilter,
  labelFilterOf,
  labelsMatch,
  type Node,
  nodeSuitsPod,
  type TopologySpreadConstraint,
  untoleratedTaint,
} from '@wherry/api';
import { jsonEqual, ownValue } from '@wherry/formats';
import { DomainSums } from '../framework/domain-sums.ts';
import {
  type ClusterEvent,
  type ClusterView,
  type FilterPlugin,
  type Prepared,
  type Refusal,
  SCORE_MAX,
  type ScorePlugin,
  SKIP,
} from '../framework/plugin.ts';
import { filterKey, type PodInfo } from '../framework/pod-info.ts';
import type { TopologyColumn } from '../framework/topology-column.ts';
import type { PluginArguments } from './arguments.ts';

const NAME = 'PodTopologySpread';
const HOSTNAME = 'kubernetes.io/hostname';

const TOO_SKEWED: Refusal = {
  plugin: NAME,
  reasons: ["node(s) didn't match pod topology spread constraints"],
  resolvable: true,
};
const NO_LABEL: Refusal = {
  plugin: NAME,
  reasons: ["node(s) didn't match pod topology spread constraints (missing required label)"],
  resolvable: false,
};

/** Upstream's default constraints, for pods that specify none. */
const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { maxSkew: 3, topologyKey: HOSTNAME, whenUnsatisfiable: 'ScheduleAnyway' },
  { maxSkew: 5, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway' },
];

interface Constraint {
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly topologyKey: string;
  readonly filter: LabelFilter;
  readonly column: TopologyColumn;
  /** The number of matching pods by row; the array is live. */
  readonly counts: Int32Array;
  /** Whether the node passes nodeAffinityPolicy and nodeTaintsPolicy. */
  readonly includes: (row: number) => boolean;
}

type Arguments = PluginArguments['PodTopologySpread'];

/** Filters by the DoNotSchedule constraints. */
export function podTopologySpread(args: Arguments = {}): FilterPlugin {
  const defaults = args.defaultingType === 'List' ? (args.defaultConstraints ?? []).filter(isHard) : [];
  return {
    name: NAME,
    isBatchable: (pod) => !isSpread(pod, args),
    prepare: (pod, view) => prepareFilter(pod, view, defaults),
    mayHelp: (event, pod) => mayHelp(event, pod, defaults),
  };
}

function isSpread({ pod }: PodInfo, { defaultingType, defaultConstraints = [] }: Arguments): boolean {
  const own = pod.spec?.topologySpreadConstraints ?? [];
  return defaultingType !== 'List' || defaultConstraints.length + own.length > 0;
}

const isHard = ({ whenUnsatisfiable }: TopologySpreadConstraint): boolean => whenUnsatisfiable === 'DoNotSchedule';

function prepareFilter(pod: PodInfo, view: ClusterView, defaults: readonly TopologySpreadConstraint[]): Prepared {
  const own = pod.pod.spec?.topologySpreadConstraints ?? [];
  const constraints =
    own.length > 0
      ? own.filter(isHard).map((constraint) => compile(constraint, pod, view, constraintFilter(constraint, pod)))
      : defaultConstraints(defaults, pod, view);
  if (constraints.length === 0) {
    return SKIP;
  }
  const domains = constraints.map((constraint) => {
    const isEligible = (row: number): boolean => hasLabels(constraints, row) && constraint.includes(row);
    const counts = new DomainSums(constraint.column).addAll(constraint.counts, 1, isEligible);
    const fewest = globalMinimum(counts, view.table.order, isEligible, constraint.minDomains);
    const self = labelsMatch(constraint.filter, pod.labels) ? 1 : 0;
    return { constraint, counts, fewest, limit: constraint.maxSkew + fewest - self };
  });
  return {
    kind: 'check',
    check(row) {
      for (const { constraint, counts, limit } of domains) {
        const id = constraint.column.at(row);
        if (id < 0) {
          return NO_LABEL;
        }
        if (counts.at(row) > limit) {
          return TOO_SKEWED;
        }
      }
      return undefined;
    },
    explain(row) {
      for (const { constraint, counts, fewest, limit } of domains) {
        const { column, topologyKey, maxSkew } = constraint;
        const id = column.at(row);
        if (id < 0) {
          return `no label ${topologyKey}`;
        }
        const here = counts.at(row);
        if (here > limit) {
          return `${topologyKey}: ${here} matching pods here, ${fewest} elsewhere, maxSkew ${maxSkew}`;
        }
      }
      return undefined;
    },
  };
}

function hasLabels(constraints: readonly Constraint[], row: number): boolean {
  for (const { column } of constraints) {
    if (column.at(row) < 0) {
      return false;
    }
  }
  return true;
}

/** The global minimum: the matching pods of the emptiest eligible domain, or 0 if there are fewer than minDomains. */
function globalMinimum(
  counts: DomainSums,
  rows: Int32Array,
  isEligible: (row: number) => boolean,
  minDomains: number,
): number {
  const { column } = counts;
  const seen = new Set<number>();
  let fewest = Number.POSITIVE_INFINITY;
  for (let index = 0; index < rows.length && fewest > 0 && seen.size < column.size; index++) {
    const row = rows[index] ?? -1;
    if (!isEligible(row)) {
      continue;
    }
    seen.add(column.at(row));
    fewest = Math.min(fewest, counts.at(row));
  }
  return seen.size < minDomains ? 0 : fewest;
}

function mayHelp(event: ClusterEvent, pod: PodInfo, defaults: readonly TopologySpreadConstraint[]): boolean {
  const own = pod.pod.spec?.topologySpreadConstraints ?? [];
  const constraints = own.length > 0 ? own.filter(isHard) : defaults;
  const domainsOf = (node: Node) =>
    constraints.map(({ topologyKey }) => ownValue(node.metadata?.labels ?? {}, topologyKey));
  const isCounted = (node: Node): boolean => !domainsOf(node).includes(undefined);
  // The selector of a default constraint is that of the pod's workload, which a hint cannot look up.
  const matches = (other: PodInfo) =>
    constraints.map((each) => own.length === 0 || labelsMatch(constraintFilter(each, pod), other.labels));
  switch (event.kind) {
    case 'node-added':
    case 'node-removed':
      return isCounted(event.node);
    case 'node-changed': {
      const { node, previous } = event;
      const isSame =
        jsonEqual(domainsOf(node), domainsOf(previous)) && jsonEqual(node.spec?.taints, previous.spec?.taints);
      return isCounted(node) !== isCounted(previous) || (isCounted(node) && !isSame);
    }
    case 'volume-detached':
    case 'claim-changed':
    case 'storage-changed':
    case 'devices-changed':
      return false;
    case 'pod-changed':
      if (event.pod.namespace !== pod.namespace || jsonEqual(event.pod.labels, event.previous.labels)) {
        return false;
      }
      return own.length === 0 || !jsonEqual(matches(event.pod), matches(event.previous));
    case 'pod-placed':
    case 'pod-left':
      return event.pod.namespace === pod.namespace && matches(event.pod).includes(true);
  }
}

/** Scores by the ScheduleAnyway constraints, or by the defaults for a workload's pod that has none. */
export function podTopologySpreadScore(args: Arguments = {}): ScorePlugin {
  const isSystem = args.defaultingType !== 'List';
  const defaults = isSystem ? SYSTEM_DEFAULTS : (args.defaultConstraints ?? []).filter((entry) => !isHard(entry));
  return {
    name: NAME,
    isBatchable: (pod) => !isSpread(pod, args),
    prepare(pod, view, rows) {
      const own = pod.pod.spec?.topologySpreadConstraints ?? [];
      const constraints = own.length > 0 ? softConstraints(own, pod, view) : defaultConstraints(defaults, pod, view);
      if (constraints.length === 0) {
        return undefined;
      }
      // Nodes that lack a topology label are ignored, except under the system defaults, which use the labels that
      // exist.
      const needsAll = own.length > 0 || !isSystem;
      const isIgnored = (row: number): boolean => needsAll && !hasLabels(constraints, row);
      const candidates = needsAll ? rows.filter((row) => !isIgnored(row)) : rows;
      const parts = constraints.map((constraint) => domainScores(constraint, candidates, isIgnored));
      const score = (row: number): number => {
        if (isIgnored(row)) {
          return -1;
        }
        let sum = 0;
        for (const part of parts) {
          sum += part(row);
        }
        // JavaScript engines and Go differ in the last digit of a logarithm. That cannot change the rounding: with up to
        // 5,000 domains and 10,000 pods, a constraint's score is at least a thousand times that error away from a half.
        return Math.round(sum);
      };
      return { score, normalize };
    },
  };
}

function softConstraints(
  own: readonly TopologySpreadConstraint[],
  pod: PodInfo,
  view: ClusterView,
): readonly Constraint[] {
  return own
    .filter((constraint) => !isHard(constraint))
    .map((constraint) => compile(constraint, pod, view, constraintFilter(constraint, pod)));
}

/** Default constraints select the pods of the same Services and controller. */
function defaultConstraints(
  defaults: readonly TopologySpreadConstraint[],
  pod: PodInfo,
  view: ClusterView,
): readonly Constraint[] {
  if (defaults.length === 0) {
    return [];
  }
  const selector = view.workloadSelector(pod);
  return selector === undefined ? [] : defaults.map((constraint) => compile(constraint, pod, view, selector));
}

/**
 * One constraint's raw score: the matching pods in the node's domain, weighted by the logarithm of the number of
 * domains.
 */
function domainScores(
  constraint: Constraint,
  candidates: Int32Array,
  isIgnored: (row: number) => boolean,
): (row: number) => number {
  const { column, counts, maxSkew, includes } = constraint;
  if (constraint.topologyKey === HOSTNAME) {
    const weight = Math.log(candidates.length + 2);
    return (row) => (column.at(row) < 0 ? 0 : (counts[row] ?? 0) * weight + maxSkew - 1);
  }
  // No node has the label, so there are no domains.
  if (column.size === 0) {
    return () => 0;
  }
  const domains = new Set<number>();
  for (const row of candidates) {
    domains.add(column.at(row));
  }
  const weight = Math.log(domains.size + 2);
  const sums = new DomainSums(column).addAll(counts, 1, (row) => !isIgnored(row) && includes(row));
  return (row) => (column.at(row) < 0 ? 0 : sums.at(row) * weight + maxSkew - 1);
}

/** Inverts the scores, so that fewer matching pods score higher. Ignored nodes (-1) score 0. */
function normalize(scores: Float64Array): void {
  let min = Number.POSITIVE_INFINITY;
  let max = 0;
  for (const score of scores) {
    if (score < 0) {
      continue;
    }
    min = Math.min(min, score);
    max = Math.max(max, score);
  }
  for (let index = 0; index < scores.length; index++) {
    const score = scores[index] ?? 0;
    if (score < 0) {
      scores[index] = 0;
    } else {
      scores[index] = max === 0 ? SCORE_MAX : Math.floor((SCORE_MAX * (max + min - score)) / max);
    }
  }
}

function compile(
  constraint: TopologySpreadConstraint,
  pod: PodInfo,
  view: ClusterView,
  filter: LabelFilter,
): Constraint {
  const { table } = view;
  const { namespace } = pod;
  const key = `spread ${namespace} ${filterKey(filter)}`;
  // An empty selector counts no pod on a node, although it matches the incoming pod.
  const isEmpty = filter.requirements.length === 0;
  const counts = table.counts.of(
    key,
    (other) => !isEmpty && other.namespace === namespace && !other.terminating && labelsMatch(filter, other.labels),
  );
  const honorAffinity = (constraint.nodeAffinityPolicy ?? 'Honor') === 'Honor' && restrictsNodes(pod);
  const honorTaints = constraint.nodeTaintsPolicy === 'Honor';
  return {
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    topologyKey: constraint.topologyKey,
    filter,
    column: table.topology(constraint.topologyKey),
    counts,
    includes(row) {
      const node = table.nodes[row];
      if (node === undefined) {
        return false;
      }
      if (honorAffinity && !nodeSuitsPod(pod.pod, node)) {
        return false;
      }
      return (
        !honorTaints || untoleratedTaint(node.spec?.taints, pod.tolerations, ['NoSchedule', 'NoExecute']) === undefined
      );
    },
  };
}

function restrictsNodes(pod: PodInfo): boolean {
  const { nodeSelector, affinity } = pod.pod.spec ?? {};
  return (
    nodeSelector !== undefined || affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined
  );
}

/** The constraint's selector, narrowed to pods that have this pod's values for matchLabelKeys. */
function constraintFilter(constraint: TopologySpreadConstraint, pod: PodInfo): LabelFilter {
  const filter = compileLabelSelector(constraint.labelSelector);
  const shared: Record<string, string> = {};
  for (const key of constraint.matchLabelKeys ?? []) {
    const value = ownValue(pod.labels, key);
    if (value !== undefined) {
      shared[key] = value;
    }
  }
  if (Object.keys(shared).length === 0) {
    return filter;
  }
  return { nothing: filter.nothing, requirements: [...filter.requirements, ...labelFilterOf(shared).requirements] };
}
