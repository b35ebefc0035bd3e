import { nodeSelectorTermProblems, qualifiedNameProblems } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { PluginArguments, ScoringStrategy } from '../plugins/arguments.ts';
import type { ProfileConfiguration } from './configuration.ts';

/** Validates what the JSON schema cannot express: constraints between the fields of plugin arguments. */
export function validateArguments({ pluginConfig = [] }: ProfileConfiguration): readonly string[] {
  return pluginConfig.flatMap(({ name, args = {} }) => {
    const check = ownValue(checks, name) as ((given: object) => readonly string[]) | undefined;
    return (check?.(args) ?? []).map((problem) => `pluginConfig: ${name}: ${problem}`);
  });
}

const checks: { readonly [Name in keyof PluginArguments]?: (args: PluginArguments[Name]) => readonly string[] } = {
  DefaultPreemption({ minCandidateNodesPercentage = 10, minCandidateNodesAbsolute = 100 }) {
    if (minCandidateNodesPercentage + minCandidateNodesAbsolute > 0) return [];
    return ['minCandidateNodesPercentage and minCandidateNodesAbsolute cannot be zero at the same time'];
  },

  NodeAffinity({ addedAffinity = {} }) {
    const required = addedAffinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
    const preferred = addedAffinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    const terms = [...required, ...preferred.map(({ preference }) => preference)];
    return terms.flatMap(nodeSelectorTermProblems).map((problem) => `addedAffinity: ${problem}`);
  },

  NodeResourcesBalancedAllocation: ({ resources = [] }) => [
    ...duplicates(resources.map(({ name }) => name)).map((name) => `resources: Duplicate value: "${name}"`),
    ...resources
      .filter(({ weight = 1 }) => weight > 1)
      .map(({ name, weight }) => `resources: weight ${weight} of ${name} must be 1`),
  ],

  NodeResourcesFit: ({ ignoredResources = [], ignoredResourceGroups = [], scoringStrategy = {} }) => [
    ...nameProblems('ignoredResources', ignoredResources),
    ...nameProblems('ignoredResourceGroups', ignoredResourceGroups),
    ...strategyProblems(scoringStrategy),
  ],

  PodTopologySpread({ defaultingType = 'System', defaultConstraints = [] }) {
    const kinds = defaultConstraints.map(
      ({ topologyKey, whenUnsatisfiable }) => `{${topologyKey}, ${whenUnsatisfiable}}`,
    );
    return [
      // With System defaulting, these constraints would be silently ignored.
      ...(defaultingType === 'System' && defaultConstraints.length > 0
        ? ['defaultingType: Invalid value: "System": when .defaultConstraints are not empty']
        : []),
      ...nameProblems(
        'defaultConstraints.topologyKey',
        defaultConstraints.map(({ topologyKey }) => topologyKey),
      ),
      ...duplicates(kinds).map((kind) => `defaultConstraints: Duplicate value: "${kind}"`),
    ];
  },
};

function strategyProblems({ type, requestedToCapacityRatio }: ScoringStrategy): readonly string[] {
  const where = 'scoringStrategy.requestedToCapacityRatio';
  if (type !== 'RequestedToCapacityRatio') {
    if (requestedToCapacityRatio === undefined) return [];
    return [`${where} must be nil when type is not RequestedToCapacityRatio`];
  }
  if (requestedToCapacityRatio === undefined) {
    return [`${where} must be specified when type is RequestedToCapacityRatio`];
  }
  const { shape } = requestedToCapacityRatio;
  const isRising = shape.every(({ utilization }, index) => utilization > (shape[index - 1]?.utilization ?? -1));
  return isRising ? [] : [`${where}.shape: utilization values must be sorted in increasing order`];
}

function nameProblems(field: string, names: readonly string[]): readonly string[] {
  return names.flatMap((name) =>
    qualifiedNameProblems(name).map((problem) => `${field}: Invalid value: "${name}": ${problem}`),
  );
}

function duplicates(names: readonly string[]): readonly string[] {
  return names.filter((name, index) => names.indexOf(name) !== index);
}
