// Upstream: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go.
import { type Node, type NodeSelector, nodeSelectorTermMatches, nodeSuitsPod } from '@wherry/api';
import {
  type FilterPlugin,
  nodeBeginsTo,
  type Refusal,
  type ScorePlugin,
  SKIP,
  scaleByLargest,
} from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { PluginArguments } from './arguments.ts';

const NAME = 'NodeAffinity';

const REFUSAL: Refusal = {
  plugin: NAME,
  reasons: ["node(s) didn't match Pod's node affinity/selector"],
  resolvable: false,
};

/** A separate reason for the profile's addedAffinity, which is not visible in the pod. */
const ENFORCED: Refusal = {
  plugin: NAME,
  reasons: ["node(s) didn't match scheduler-enforced node affinity"],
  resolvable: false,
};

type Arguments = PluginArguments['NodeAffinity'];

/** Filters by nodeSelector and by the required node affinity of the pod and of the profile. */
export function nodeAffinity({ addedAffinity }: Arguments = {}): FilterPlugin {
  const enforced = addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const isAllowed = (node: Node): boolean =>
    enforced === undefined || enforced.nodeSelectorTerms.some((term) => nodeSelectorTermMatches(term, node));
  return {
    name: NAME,
    prepare(pod, { table }) {
      const { nodeSelector, affinity } = pod.pod.spec ?? {};
      const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
      const isUnconstrained = required === undefined && Object.keys(nodeSelector ?? {}).length === 0;
      if (isUnconstrained && enforced === undefined) {
        return SKIP;
      }
      const check = (row: number): Refusal | undefined => {
        const node = table.nodes[row];
        if (node === undefined || !isAllowed(node)) {
          return ENFORCED;
        }
        return isUnconstrained || nodeSuitsPod(pod.pod, node) ? undefined : REFUSAL;
      };
      const nodeNames = required === undefined ? undefined : namedNodes(required);
      if (nodeNames?.size === 0) {
        return { kind: 'refuse', message: 'pod affinity terms conflict' };
      }
      return nodeNames === undefined ? { kind: 'check', check } : { kind: 'only', nodeNames, check };
    },
    mayHelp: (event, pod) =>
      nodeBeginsTo(event, (node) => nodeSuitsPod(pod.pod, node)) && 'node' in event && isAllowed(event.node),
  };
}

/** The only nodes that the selector can match, if every term lists node names, as those of DaemonSet pods do. */
function namedNodes(selector: NodeSelector): ReadonlySet<string> | undefined {
  const names = new Set<string>();
  for (const { matchFields = [] } of selector.nodeSelectorTerms) {
    const [first, ...others] = matchFields.filter(({ key, operator }) => key === 'metadata.name' && operator === 'In');
    if (first === undefined) {
      return undefined;
    }
    for (const name of first.values ?? []) {
      if (others.every(({ values }) => values?.includes(name))) {
        names.add(name);
      }
    }
  }
  return names;
}

/** Scores a node by the sum of the weights of the preferred terms that it matches. */
export function nodeAffinityScore({ addedAffinity }: Arguments = {}): ScorePlugin {
  const added = addedAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return {
    name: NAME,
    prepare(pod: PodInfo, { table }) {
      const own = pod.pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
      const preferred = [...own, ...added];
      if (preferred.length === 0) {
        return undefined;
      }
      return {
        score(row) {
          const node = table.nodes[row];
          if (node === undefined) {
            return 0;
          }
          let sum = 0;
          for (const { weight, preference } of preferred) {
            if (nodeSelectorTermMatches(preference, node)) {
              sum += weight;
            }
          }
          return sum;
        },
        normalize: (scores) => scaleByLargest(scores, false),
      };
    },
  };
}
