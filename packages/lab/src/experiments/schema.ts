import { faultNames } from '../faults/request.ts';

const duration = { type: 'string', pattern: '^(\\d+(\\.\\d+)?(ms|s|m|h))+$' } as const;
const byProfile = {
  oneOf: [
    duration,
    {
      type: 'object',
      properties: { upstream: duration, fast: duration },
      required: ['upstream', 'fast'],
      additionalProperties: false,
    },
  ],
} as const;
const name = { type: 'string', minLength: 1 } as const;
const count = { type: 'integer', minimum: 0, maximum: 1000 } as const;
const replicas = { type: 'integer', minimum: 1, maximum: 9 } as const;
const service = { type: 'string', pattern: '^[^/]+/[^/]+$' } as const;
const flag = { type: 'boolean' } as const;

const shape = (properties: object, required: readonly string[]) => ({
  type: 'object',
  properties,
  required,
  additionalProperties: false,
});

const condition = {
  oneOf: [
    shape({ writes: { enum: ['acknowledged', 'stopped'] } }, ['writes']),
    shape({ leader: { enum: ['store', 'scheduler', 'controller-manager'] }, other: flag }, ['leader']),
    shape({ daemon: name, state: { enum: ['running', 'paused', 'gone'] } }, ['daemon', 'state']),
    shape({ node: name, ready: flag }, ['node', 'ready']),
    shape({ pods: name, ready: count, namespace: name, onNode: name, notOnNode: name }, ['pods', 'ready']),
    shape({ endpoints: service, count }, ['endpoints', 'count']),
    shape({ object: { type: 'string', pattern: '^[^/]+/[^/]+(/[^/]+)?$' }, exists: flag }, ['object', 'exists']),
    shape({ run: name, says: name }, ['run', 'says']),
    shape({ traffic: name, is: { enum: ['answered', 'failing'] } }, ['traffic', 'is']),
    shape({ event: name, happened: flag }, ['event', 'happened']),
    shape({ crowd: name, answered: { type: 'integer', minimum: 100, maximum: 599 } }, ['crowd', 'answered']),
  ],
};

const commonProperties = { as: name, note: name };
const step = {
  type: 'object',
  properties: {
    ...commonProperties,
    wait: { oneOf: [duration, { type: 'array', items: duration, minItems: 2, maxItems: 2 }] },
    fault: { enum: Object.keys(faultNames) },
    target: { oneOf: [name, { type: 'array', items: name, minItems: 1, maxItems: 2 }] },
    for: byProfile,
    delay: duration,
    jitter: duration,
    percent: { type: 'number', minimum: 0, maximum: 100 },
    skew: { type: 'string', pattern: '^-?(\\d+(\\.\\d+)?(ms|s|m|h))+$' },
    rate: { type: 'number', minimum: 0.01, maximum: 100 },
    oneWay: flag,
    field: name,
    mend: name,
    apply: { type: 'array', items: { type: 'object', required: ['apiVersion', 'kind', 'metadata'] }, minItems: 1 },
    /** Applies the objects this many times, replacing $n in strings with the iteration number. */
    times: { type: 'integer', minimum: 1, maximum: 1000 },
    /** KiB of text that replace $padding. */
    padding: { type: 'integer', minimum: 1, maximum: 1000 },
    run: name,
    fails: flag,
    says: name,
    remember: { type: 'string', pattern: '^[a-z]+$' },
    crowd: { type: 'integer', minimum: 1, maximum: 1000 },
    request: { type: 'string', pattern: '^/' },
    slowly: flag,
    traffic: service,
    delete: { type: 'string', pattern: '^[^/]+/[^/]+(/[^/]+)?$' },
    until: condition,
    within: byProfile,
    holds: condition,
  },
  additionalProperties: false,
  oneOf: ['wait', 'fault', 'mend', 'apply', 'run', 'crowd', 'traffic', 'delete', 'until', 'holds'].map((kind) => ({
    required: [kind],
  })),
  dependentRequired: { fault: ['target', 'for'], holds: ['for'], crowd: ['request', 'as'], traffic: ['as'] },
};

/** The JSON Schema of an experiment file. `wherry lab schema` prints it for editors. */
export const experimentSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  title: 'An experiment of the failure lab',
  type: 'object',
  properties: {
    title: name,
    learn: name,
    cluster: shape(
      {
        stores: { enum: [1, 3, 5] },
        apiservers: replicas,
        schedulers: replicas,
        controllerManagers: replicas,
        nodes: count,
      },
      [],
    ),
    steps: { type: 'array', items: step, minItems: 1, maxItems: 200 },
    /** Writes acknowledged between these two steps may be lost. */
    forgets: shape({ from: name, to: name }, ['from', 'to']),
    expect: {
      type: 'array',
      items: {
        type: 'object',
        properties: {
          what: name,
          from: name,
          to: name,
          measure: { enum: ['time', 'pause'] },
          atLeast: byProfile,
          atMost: byProfile,
          upstream: name,
          source: name,
        },
        required: ['what', 'from', 'to', 'upstream', 'source'],
        additionalProperties: false,
        anyOf: [{ required: ['atLeast'] }, { required: ['atMost'] }],
      },
    },
  },
  required: ['title', 'learn', 'steps', 'expect'],
  additionalProperties: false,
} as const;
