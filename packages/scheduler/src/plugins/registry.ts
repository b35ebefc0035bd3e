// Upstream: pkg/scheduler/framework/plugins/registry.go.
import { declareWait } from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import type { DeviceLimits, FilterPlugin, PreemptionLimits, ScorePlugin, VolumeLimits } from '../framework/plugin.ts';
import type { PluginArguments } from './arguments.ts';
import { dynamicResources, dynamicResourcesScore } from './dynamic-resources.ts';
import { imageLocality } from './image-locality.ts';
import { interPodAffinity, interPodAffinityScore } from './inter-pod-affinity.ts';
import { nodeAffinity, nodeAffinityScore } from './node-affinity.ts';
import { nodeDeclaredFeatures } from './node-declared-features.ts';
import { nodeName } from './node-name.ts';
import { nodePorts } from './node-ports.ts';
import { nodeResourcesFit } from './node-resources-fit.ts';
import { nodeUnschedulable } from './node-unschedulable.ts';
import { nodeVolumeLimits } from './node-volume-limits.ts';
import { podTopologySpread, podTopologySpreadScore } from './pod-topology-spread.ts';
import { balancedAllocation, resourceScore } from './resource-scores.ts';
import { taintToleration, taintTolerationScore } from './taint-toleration.ts';
import { volumeBinding } from './volume-binding.ts';
import { volumeRestrictions } from './volume-restrictions.ts';
import { volumeZone } from './volume-zone.ts';

const BIND_TIMEOUT = declareWait({
  id: 'volume-binding-timeout',
  ms: 600_000,
  upstream: {
    source: 'pkg/scheduler/framework/plugins/volumebinding/binder.go, bindTimeout',
    length: '10 min (bindTimeoutSeconds)',
  },
  standing: { kind: 'unchecked', why: 'Only a configuration file shortens it, and an experiment cannot give one.' },
});

/** A plugin's implementations, by upstream's extension point. */
export interface PluginParts {
  readonly filter?: FilterPlugin;
  readonly score?: ScorePlugin;
  readonly postFilter?: PreemptionLimits;
  readonly reserve?: VolumeLimits | DeviceLimits;
}

export interface RegisteredPlugin {
  /** The default score weight. */
  readonly weight: number;
  /** Built into the queue or the binder, so it cannot be disabled. */
  readonly isFixed?: true;
  make(args: object | undefined): PluginParts;
}

/** Registers a plugin with arguments, which `validateArguments` has checked. */
function withArguments<Name extends keyof PluginArguments>(
  _name: Name,
  weight: number,
  make: (args: PluginArguments[Name]) => PluginParts,
): RegisteredPlugin {
  return { weight, make: (args) => make((args ?? {}) as PluginArguments[Name]) };
}

/** An attempt reads no clock, so `filterTimeout` is counted in steps. */
const SEARCH_STEPS_PER_MS = 20;

const plain = (weight: number, parts: PluginParts): RegisteredPlugin => ({ weight, make: () => parts });
const fixed: RegisteredPlugin = { weight: 0, isFixed: true, make: () => ({}) };

/**
 * Upstream's default plugins, with its weights and in its order, which decides whose refusal is reported for a node.
 */
export const registry: ReadonlyMap<string, RegisteredPlugin> = new Map([
  ['SchedulingGates', fixed],
  ['PrioritySort', fixed],
  ['NodeName', plain(0, { filter: nodeName })],
  ['NodeUnschedulable', plain(0, { filter: nodeUnschedulable })],
  ['TaintToleration', plain(3, { filter: taintToleration, score: taintTolerationScore })],
  [
    'NodeAffinity',
    withArguments('NodeAffinity', 2, (args) => ({ filter: nodeAffinity(args), score: nodeAffinityScore(args) })),
  ],
  ['NodePorts', plain(0, { filter: nodePorts })],
  [
    'NodeResourcesFit',
    withArguments('NodeResourcesFit', 1, (args) => ({
      filter: nodeResourcesFit(args),
      score: resourceScore(args.scoringStrategy),
    })),
  ],
  ['VolumeRestrictions', plain(0, { filter: volumeRestrictions })],
  ['NodeVolumeLimits', plain(0, { filter: nodeVolumeLimits })],
  [
    'VolumeBinding',
    withArguments('VolumeBinding', 0, ({ bindTimeoutSeconds = BIND_TIMEOUT.ms / 1000 }) => ({
      filter: volumeBinding,
      reserve: { bindTimeoutMs: bindTimeoutSeconds * 1000 },
    })),
  ],
  ['VolumeZone', plain(0, { filter: volumeZone })],
  [
    'PodTopologySpread',
    withArguments('PodTopologySpread', 2, (args) => ({
      filter: podTopologySpread(args),
      score: podTopologySpreadScore(args),
    })),
  ],
  [
    'InterPodAffinity',
    withArguments('InterPodAffinity', 2, (args) => ({ filter: interPodAffinity, score: interPodAffinityScore(args) })),
  ],
  [
    'DynamicResources',
    withArguments('DynamicResources', 2, ({ filterTimeout = '10s' }) => {
      const reserve = {
        nodeStepsMax: (parseDuration(filterTimeout) || Number.POSITIVE_INFINITY) * SEARCH_STEPS_PER_MS,
      };
      return { filter: dynamicResources(reserve), score: dynamicResourcesScore(reserve), reserve };
    }),
  ],
  [
    'DefaultPreemption',
    withArguments('DefaultPreemption', 0, ({ minCandidateNodesPercentage = 10, minCandidateNodesAbsolute = 100 }) => ({
      postFilter: { minCandidateNodesPercentage, minCandidateNodesAbsolute },
    })),
  ],
  [
    'NodeResourcesBalancedAllocation',
    withArguments('NodeResourcesBalancedAllocation', 1, (args) => ({ score: balancedAllocation(args) })),
  ],
  ['ImageLocality', plain(1, { score: imageLocality })],
  ['DefaultBinder', fixed],
  ['NodeDeclaredFeatures', plain(0, { filter: nodeDeclaredFeatures })],
]);
