import { describe, expect, it } from 'vitest';
import { ConfigurationError } from './configuration.ts';
import { readConfiguration } from './read.ts';

const head = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';

const configOf = (name: string, args: string) => `profiles: [{ pluginConfig: [{ name: ${name}, args: { ${args} } }] }]`;
const spread = '{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway }';
const curve = (from: number, to: number) =>
  `requestedToCapacityRatio: { shape: [{ utilization: ${from}, score: 0 }, { utilization: ${to}, score: 10 }] }`;
const ratio = (value: string) =>
  configOf(
    'NodeResourcesFit',
    `scoringStrategy: { type: RequestedToCapacityRatio, requestedToCapacityRatio: ${value} }`,
  );

describe('readConfiguration', () => {
  it('leaves out DynamicResources when its feature gate is off', () => {
    const [on] = readConfiguration(head).profiles;
    const [off] = readConfiguration(head, new Map([['DynamicResourceAllocation', false]])).profiles;
    expect(on.devices).toBeDefined();
    expect(off.devices).toBeUndefined();
    expect(off.filters).toHaveLength(on.filters.length - 1);
  });

  it('makes a profile for each scheduler name', () => {
    const { profiles, limits } = readConfiguration(`${head}
podInitialBackoffSeconds: 2
percentageOfNodesToScore: 30
profiles:
- schedulerName: default-scheduler
- schedulerName: packer
  percentageOfNodesToScore: 100
  plugins:
    score:
      disabled: [{ name: '*' }]
      enabled: [{ name: NodeResourcesFit, weight: 5 }]
    postFilter:
      disabled: [{ name: DefaultPreemption }]
  pluginConfig:
  - name: NodeResourcesFit
    args: { scoringStrategy: { type: MostAllocated } }
`);
    expect(profiles.map(({ schedulerName }) => schedulerName)).toEqual(['default-scheduler', 'packer']);
    expect(profiles.map((profile) => profile.percentageOfNodesToScore)).toEqual([30, 100]);
    const packer = profiles[1];
    expect(packer?.scores.map(({ plugin, weight }) => `${plugin.name} ${weight}`)).toEqual(['NodeResourcesFit 5']);
    expect(packer?.preemption).toBeUndefined();
    expect(packer?.filters).toHaveLength(profiles[0]?.filters.length ?? 0);
    expect(limits).toEqual({ backoffMsMin: 2_000, backoffMsMax: 10_000 });
  });

  it('applies bindTimeoutSeconds', () => {
    const boundWithin = (text: string) => readConfiguration(`${head}${text}`).profiles[0]?.volumes?.bindTimeoutMs;
    expect(boundWithin(configOf('VolumeBinding', 'bindTimeoutSeconds: 30'))).toBe(30_000);
    expect(boundWithin('')).toBe(600_000);
    const plugins = '{ reserve: { disabled: [{ name: VolumeBinding }] } }';
    expect(boundWithin(`profiles: [{ plugins: ${plugins} }]`)).toBeUndefined();
  });

  it('reports all unknown and repeated keys at once', () => {
    const text = `${head}shiny: null\nprofiles: []\nprofiles: [{ plugins: { filter: { enabled: [{ nam: x }] } } }]`;
    const mistakes = [
      'strict decoding error: yaml: unmarshal errors: line 5: key "profiles" already set in map',
      'unknown field "shiny"',
      'unknown field "profiles[0].plugins.filter.enabled[0].nam"',
    ];
    expect(() => readConfiguration(text)).toThrow(new ConfigurationError([mistakes.join(', ')]));
  });

  it('reports all invalid values at once', () => {
    const text = `${head}
podMaxBackoffSeconds: 0
profiles:
- plugins: { filter: { enabled: [{}] } }
  pluginConfig: [{ name: InterPodAffinity, args: { hardPodAffinityWeight: 101 } }]
`;
    const mistakes = [
      'podMaxBackoffSeconds must be at least podInitialBackoffSeconds',
      'profiles[0].plugins.filter.enabled[0].name: plugin "" does not exist',
      'profiles[0].pluginConfig: InterPodAffinity: hardPodAffinityWeight: Invalid value: 101: not in valid range [0-100]',
    ];
    expect(() => readConfiguration(text)).toThrow(new ConfigurationError(mistakes));
  });

  it.each([
    ['profiles: [{ plugins: { filter: { enabled: [{ name: Magic }] } } }]', 'plugin "Magic" does not exist'],
    ['podInitialBackoffSeconds: 0', 'podInitialBackoffSeconds: Invalid value: 0: must be 1 or greater'],
    ['percentageOfNodesToScore: 101', 'percentageOfNodesToScore: Invalid value: 101'],
    ['extenders: [{ httpTimeout: -1s }]', 'extenders[0].httpTimeout: Invalid value: "-1s"'],
    [configOf('NodeAffinity', 'a: b'), 'profiles[0].pluginConfig[0].args: strict decoding error: unknown field "a"'],
    [configOf('DefaultPreemption', 'minCandidateNodesPercentage: 101'), 'Percentage: Invalid value: 101'],
    [configOf('DefaultPreemption', 'minCandidateNodesAbsolute: -1'), 'Absolute: Invalid value: -1'],
    [configOf('DynamicResources', 'bindingTimeout: 1s'), 'bindingTimeout: Forbidden'],
    [configOf('PodTopologySpread', 'defaultingType: list'), 'defaultingType: Unsupported value: "list"'],
    [configOf('PodTopologySpread', 'defaultConstraints: [{}]'), /maxSkew: Invalid.*topologyKey: Invalid.*Unsupported/],
    [configOf('PodTopologySpread', 'defaultConstraints: [{ labelSelector: {} }]'), 'labelSelector: Forbidden'],
    [configOf('NodeResourcesFit', 'scoringStrategy: { resources: [{ weight: 101 }] }'), 'weight: Invalid value: 101'],
    [ratio('{}'), 'shape: Required value'],
    [
      ratio('{ shape: [{ utilization: 101, score: 11 }] }'),
      /utilization: Invalid value: 101.*score: Invalid value: 11/,
    ],
    ['profiles: [{}, {}]', 'Duplicate value: "default-scheduler"'],
    ['profiles: [{ plugins: { multiPoint: { disabled: [{ name: DefaultBinder }] } } }]', 'cannot be disabled'],
    ['extenders: [{ urlPrefix: "http://x", prioritizeVerb: p }]', 'must have a positive weight'],
    [configOf('PodTopologySpread', `defaultConstraints: [${spread}]`), 'when .defaultConstraints are not empty'],
    [
      configOf('PodTopologySpread', `defaultingType: List, defaultConstraints: [${spread}, ${spread}]`),
      'Duplicate value: "{zone, ScheduleAnyway}"',
    ],
    [
      configOf('NodeResourcesFit', `scoringStrategy: { type: RequestedToCapacityRatio, ${curve(100, 0)} }`),
      'must be sorted in increasing order',
    ],
    [configOf('NodeResourcesFit', 'scoringStrategy: { type: RequestedToCapacityRatio }'), 'must be specified'],
    [configOf('NodeResourcesFit', `scoringStrategy: { type: MostAllocated, ${curve(0, 100)} }`), 'must be nil'],
    [configOf('NodeResourcesBalancedAllocation', 'resources: [{ name: cpu, weight: 2 }]'), 'must be 1'],
    [configOf('DefaultPreemption', 'minCandidateNodesPercentage: 0, minCandidateNodesAbsolute: 0'), 'cannot be zero'],
    [
      configOf(
        'NodeAffinity',
        'addedAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: a, operator: NotIn }] }] } }',
      ),
      "values set can't be empty",
    ],
  ])('refuses %s', (text, message) => expect(() => readConfiguration(`${head}${text}`)).toThrow(message));

  it.each([
    [configOf('NodeAfinity', 'a: b'), 'pluginConfig[0] has no effect: plugin "NodeAfinity" does not exist'],
    [configOf('NodeName', 'a: b'), 'pluginConfig[0] has no effect: plugin "NodeName" takes no arguments'],
    ['profiles: [{ plugins: { score: { disabled: [{ name: NodeName }] } } }]', 'has no effect for "NodeName"'],
    ['extenders: [{ filterVerb: filter }]', 'extenders[0].urlPrefix is not an HTTP or HTTPS URL'],
  ])('starts with %s, as upstream does, and warns', (text, warning) => {
    expect(readConfiguration(`${head}${text}`).warnings).toEqual([expect.stringContaining(warning)]);
  });
});
