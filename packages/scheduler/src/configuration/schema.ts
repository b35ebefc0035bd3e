import { EXTENSION_POINTS } from './configuration.ts';

// The JSON schema of the configuration file. Unknown fields are errors, as with upstream's strict decoding.

export const API_VERSION = 'kubescheduler.config.k8s.io/v1';

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const duration = { type: 'string', pattern: '^\\+?((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|ms|s|m|h))+$|^0$' } as const;
const percent = { type: 'integer', minimum: 0, maximum: 100 } as const;
const int32 = { type: 'integer', minimum: -(2 ** 31), maximum: 2 ** 31 - 1 } as const;

const object = (properties: object, required: readonly string[] = []): object => ({
  type: 'object',
  additionalProperties: false,
  properties,
  required,
});
/** A field that has Go's zero value when it is left out. */
const orZero = (schema: object, zero: unknown): object => ({ ...schema, default: zero });
const list = (items: object, minItems = 0): object => ({ type: 'array', items, minItems });

const pluginSet = object({
  enabled: list(object({ name: text, weight: { ...int32, minimum: 0 } }, ['name'])),
  disabled: list(object({ name: orZero(text, ''), weight: int32 })),
});

const resourceWeights = list(object({ name: text, weight: percent }, ['name']));

const nodeRules = list(
  object({ key: text, operator: { enum: ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'] }, values: list(text) }, [
    'key',
    'operator',
  ]),
);
const nodeTerm = object({ matchExpressions: nodeRules, matchFields: nodeRules });

/** The fields of each plugin's arguments. */
export const pluginArguments: Readonly<Record<string, object>> = {
  DefaultPreemption: {
    minCandidateNodesPercentage: percent,
    minCandidateNodesAbsolute: { type: 'integer', minimum: 0 },
  },
  DynamicResources: { filterTimeout: duration },
  InterPodAffinity: { hardPodAffinityWeight: percent, ignorePreferredTermsOfExistingPods: flag },
  NodeAffinity: {
    addedAffinity: object({
      requiredDuringSchedulingIgnoredDuringExecution: object({ nodeSelectorTerms: orZero(list(nodeTerm), []) }),
      preferredDuringSchedulingIgnoredDuringExecution: list(
        object({ weight: orZero(int32, 0), preference: orZero(nodeTerm, {}) }),
      ),
    }),
  },
  NodeResourcesFit: {
    ignoredResources: list(text),
    ignoredResourceGroups: list({ ...text, pattern: '^[^/]+$' }),
    scoringStrategy: object(
      {
        type: { enum: ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'] },
        resources: resourceWeights,
        requestedToCapacityRatio: object(
          {
            shape: list(
              object({
                utilization: orZero(percent, 0),
                score: orZero({ type: 'integer', minimum: 0, maximum: 10 }, 0),
              }),
              1,
            ),
          },
          ['shape'],
        ),
      },
      ['type'],
    ),
  },
  NodeResourcesBalancedAllocation: { resources: resourceWeights },
  PodTopologySpread: {
    defaultConstraints: list(
      object(
        {
          labelSelector: false,
          maxSkew: { ...int32, minimum: 1 },
          topologyKey: { ...text, minLength: 1 },
          whenUnsatisfiable: { enum: ['DoNotSchedule', 'ScheduleAnyway'] },
          minDomains: int32,
          nodeAffinityPolicy: text,
          nodeTaintsPolicy: text,
          matchLabelKeys: list(text),
        },
        ['maxSkew', 'topologyKey', 'whenUnsatisfiable'],
      ),
    ),
    defaultingType: { enum: ['System', 'List'] },
  },
  VolumeBinding: { bindTimeoutSeconds: { type: 'integer', minimum: 0 } },
};

const pluginConfig = {
  type: 'object',
  additionalProperties: false,
  properties: { name: orZero(text, ''), args: true },
  allOf: Object.entries(pluginArguments).map(([name, fields]) => ({
    if: { properties: { name: { const: name } }, required: ['name'] },
    // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON schema keyword
    then: {
      properties: { args: object({ apiVersion: { const: API_VERSION }, kind: { const: `${name}Args` }, ...fields }) },
    },
  })),
};

const profile = object({
  schedulerName: { ...text, minLength: 1 },
  percentageOfNodesToScore: percent,
  plugins: object(Object.fromEntries(['multiPoint', ...EXTENSION_POINTS].map((point) => [point, pluginSet]))),
  pluginConfig: list(pluginConfig),
});

const extender = object({
  urlPrefix: orZero(text, ''),
  filterVerb: text,
  preemptVerb: text,
  prioritizeVerb: text,
  bindVerb: text,
  weight: { type: 'integer' },
  enableHTTPS: flag,
  tlsConfig: object({
    insecure: flag,
    serverName: text,
    certFile: text,
    keyFile: text,
    caFile: text,
    certData: text,
    keyData: text,
    caData: text,
  }),
  httpTimeout: duration,
  nodeCacheCapable: flag,
  managedResources: list(object({ name: text, ignoredByScheduler: flag }, ['name'])),
  ignorable: flag,
});

export const configurationSchema: object = {
  ...object(
    {
      apiVersion: { const: API_VERSION },
      kind: { const: 'KubeSchedulerConfiguration' },
      // Accepted for compatibility; they have no effect.
      parallelism: { type: 'integer', minimum: 1 },
      enableProfiling: flag,
      enableContentionProfiling: flag,
      delayCacheUntilActive: flag,
      clientConnection: object({
        kubeconfig: text,
        acceptContentTypes: text,
        contentType: text,
        qps: { type: 'number' },
        burst: { ...int32, minimum: 0 },
      }),
      leaderElection: object({
        leaderElect: flag,
        leaseDuration: duration,
        renewDeadline: duration,
        retryPeriod: duration,
        resourceLock: text,
        resourceName: text,
        resourceNamespace: text,
      }),
      podInitialBackoffSeconds: { type: 'integer', minimum: 1 },
      podMaxBackoffSeconds: { type: 'integer', minimum: 1 },
      percentageOfNodesToScore: percent,
      profiles: list(profile),
      extenders: list(extender),
    },
    ['apiVersion', 'kind'],
  ),
};
