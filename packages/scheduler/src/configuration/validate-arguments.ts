import { nodeSelectorTermProblems, qualifiedNameProblems } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { PluginArguments, ScoringStrategy } from '../plugins/arguments.ts';
import type { ProfileConfiguration } from './configuration.ts';

/** Upstream: pkg/scheduler/apis/config/validation/validation_pluginargs.go. */
export function validateArguments({ pluginConfig = [] }: ProfileConfiguration): readonly string[] {
  return pluginConfig.flatMap(({ name, args = {} }) => {
    const check = ownValue(checks, name) as ((given: unknown) => readonly string[]) | undefined;
    return (check?.(args) ?? []).map((problem) => `pluginConfig: ${name}: ${problem}`);
  });
}

const STRATEGIES = ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'];

const checks: { readonly [Name in keyof PluginArguments]?: (args: PluginArguments[Name]) => readonly string[] } = {
  DefaultPreemption: ({ minCandidateNodesPercentage = 10, minCandidateNodesAbsolute = 100 }) => [
    ...outOfRange('minCandidateNodesPercentage', minCandidateNodesPercentage, 0, 100),
    ...outOfRange('minCandidateNodesAbsolute', minCandidateNodesAbsolute, 0),
    ...(minCandidateNodesPercentage === 0 && minCandidateNodesAbsolute === 0
      ? ['minCandidateNodesPercentage and minCandidateNodesAbsolute cannot be zero at the same time']
      : []),
  ],

  DynamicResources: (args) => [
    ...negativeDuration('filterTimeout', args.filterTimeout),
    ...forbidden(args, 'bindingTimeout'),
  ],

  InterPodAffinity: ({ hardPodAffinityWeight }) => outOfRange('hardPodAffinityWeight', hardPodAffinityWeight, 0, 100),

  NodeAffinity({ addedAffinity = {} }) {
    const required = addedAffinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
    const preferred = addedAffinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    const terms = [...required, ...preferred.map(({ preference }) => preference)];
    return terms.flatMap(nodeSelectorTermProblems).map((problem) => `addedAffinity: ${problem}`);
  },

  NodeResourcesBalancedAllocation: ({ resources = [] }) => [
    ...duplicates(resources.map(({ name }) => name)).map((name) => `resources: Duplicate value: "${name}"`),
    ...resources
      .filter(({ weight = 1 }) => weight < 0 || weight > 1)
      .map(({ name, weight }) => `resources: weight ${weight} of ${name} must be 1`),
  ],

  NodeResourcesFit: ({ ignoredResources = [], ignoredResourceGroups = [], scoringStrategy = {} }) => [
    ...nameProblems('ignoredResources', ignoredResources),
    ...nameProblems('ignoredResourceGroups', ignoredResourceGroups),
    ...ignoredResourceGroups
      .filter((group) => group.includes('/'))
      .map((group) => `ignoredResourceGroups: Invalid value: "${group}": must not contain "/"`),
    ...unsupported('scoringStrategy.type', scoringStrategy.type, STRATEGIES),
    ...(scoringStrategy.resources ?? []).flatMap(({ weight }) => outOfRange('resources.weight', weight, 0, 100)),
    ...curveProblems(scoringStrategy),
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
      ...unsupported('defaultingType', defaultingType, ['System', 'List']),
      ...defaultConstraints.flatMap((constraint) => [
        ...outOfRange('defaultConstraints.maxSkew', constraint.maxSkew, 1),
        ...nameProblems('defaultConstraints.topologyKey', [constraint.topologyKey]),
        ...unsupported('defaultConstraints.whenUnsatisfiable', constraint.whenUnsatisfiable, [
          'DoNotSchedule',
          'ScheduleAnyway',
        ]),
        ...forbidden(constraint, 'labelSelector'),
      ]),
      ...duplicates(kinds).map((kind) => `defaultConstraints: Duplicate value: "${kind}"`),
    ];
  },

  VolumeBinding: (args) => outOfRange('bindTimeoutSeconds', args.bindTimeoutSeconds, 0),
};

function curveProblems({ type, requestedToCapacityRatio }: ScoringStrategy): readonly string[] {
  const where = 'scoringStrategy.requestedToCapacityRatio';
  if (type !== 'RequestedToCapacityRatio') {
    if (requestedToCapacityRatio === undefined) {
      return [];
    }
    return [`${where} must be nil when type is not RequestedToCapacityRatio`];
  }
  if (requestedToCapacityRatio === undefined) {
    return [`${where} must be specified when type is RequestedToCapacityRatio`];
  }
  const { shape } = requestedToCapacityRatio;
  if (shape.length === 0) {
    return [`${where}.shape: Required value`];
  }
  const isRising = shape.every(({ utilization }, index) => utilization > (shape[index - 1]?.utilization ?? -1));
  return [
    ...shape.flatMap(({ utilization }) => outOfRange(`${where}.shape.utilization`, utilization, 0, 100)),
    ...shape.flatMap(({ score }) => outOfRange(`${where}.shape.score`, score, 0, 10)),
    ...(isRising ? [] : [`${where}.shape: utilization values must be sorted in increasing order`]),
  ];
}

export function outOfRange(field: string, value: number | undefined, min: number, max?: number): readonly string[] {
  if (value === undefined || (value >= min && value <= (max ?? value))) {
    return [];
  }
  const rule = max === undefined ? `must be ${min} or greater` : `not in valid range [${min}-${max}]`;
  return [`${field}: Invalid value: ${value}: ${rule}`];
}

export function negativeDuration(field: string, text = '0'): readonly string[] {
  return text.startsWith('-') ? [`${field}: Invalid value: "${text}": must be zero or positive`] : [];
}

function unsupported(field: string, value: string | undefined, choices: readonly string[]): readonly string[] {
  if (value === undefined || choices.includes(value)) {
    return [];
  }
  return [`${field}: Unsupported value: "${value}": supported values: "${choices.join('", "')}"`];
}

/** Upstream's type has the field, so it may be null, but this scheduler takes no value for it. */
function forbidden(args: object, field: string): readonly string[] {
  return field in args ? [`${field}: Forbidden: it is not supported`] : [];
}

function nameProblems(field: string, names: readonly string[]): readonly string[] {
  return names.flatMap((name) =>
    qualifiedNameProblems(name).map((problem) => `${field}: Invalid value: "${name}": ${problem}`),
  );
}

function duplicates(names: readonly string[]): readonly string[] {
  return names.filter((name, index) => names.indexOf(name) !== index);
}
