import { failureModes, mitigationNames } from '@wherry/daemon';
import { invariantIds } from '../checks/invariants.ts';
import { methods, patterns } from '../clients/request.ts';
import { FACT_PATTERN } from '../facts/names.ts';
import { REQUESTS_MAX } from '../faults/client-faults.ts';
import { allFaultNames } from '../faults/request.ts';
import { CHOSEN_NODES, type ConditionKind, daemonFlagKeys, stepPhases } from './experiment.ts';
import { flag, integer, listOf, matching, number, type Schema, shape, text, withPlaceholders } from './file-schema.ts';
import { PARAMETER_NAME, PARAMETERS_MAX } from './parameters.ts';
import { measureNames } from './parse-expectation.ts';

const DURATION = '(\\d+(\\.\\d+)?(ms|s|m|h))+$';
const duration = matching(`^${DURATION}`, 'a duration with a unit, such as 500ms, 30s or 1m30s');
const byProfile = {
  oneOf: [duration, shape('time for each profile', { upstream: duration, fast: duration }, ['upstream', 'fast'])],
};
const count = integer(0, 1000);
const replicas = integer(1, 9);
const service = matching('^[^/]+/[^/]+$', 'namespace/name');
const mapping = { type: 'object', description: 'a mapping' };
const variable = matching('^[a-z]+$', 'a word in lower case');
const object = matching('^[^/]+/[^/]+(/[^/]+)?$', 'resource/name or resource/namespace/name');
const fact = matching(FACT_PATTERN, 'a fact such as "a write hung", "a read got 429" or "scheduler exited"');

const conditionKind = (required: Record<string, Schema>, optional: Record<string, Schema> = {}): Schema =>
  shape('condition', { ...required, ...optional }, Object.keys(required));

export const conditionSchemas: Readonly<Record<ConditionKind, Schema>> = {
  writes: conditionKind({ writes: { enum: ['acknowledged', 'stopped'] } }),
  leader: conditionKind({ leader: { enum: ['store', 'scheduler', 'controller-manager'] } }, { changed: flag }),
  daemon: conditionKind({ daemon: text, state: { enum: ['running', 'paused', 'gone'] } }),
  node: conditionKind({ node: text, ready: flag }),
  pods: conditionKind({ pods: text, ready: count }, { namespace: text, onNode: text, notOnNode: text }),
  settled: conditionKind({ settled: text }),
  workloads: conditionKind({ workloads: { enum: ['ready', 'recovered'] } }),
  converged: conditionKind({ converged: { enum: [true] } }),
  endpoints: conditionKind({ endpoints: service, count }),
  object: conditionKind({ object }, { exists: flag, contains: mapping }),
  run: conditionKind({ run: text, matches: text }),
  traffic: conditionKind({ traffic: text, is: { title: 'traffic state', enum: ['succeeding', 'failing'] } }),
  event: conditionKind({ event: text, logged: flag }),
  fact: conditionKind({ fact }, { seen: flag, since: text }),
  clients: conditionKind({ clients: text }, { status: integer(100, 599), are: { enum: ['succeeding', 'failing'] } }),
};
const condition = { oneOf: Object.values(conditionSchemas) };

const keysOfAnyStep = {
  name: text,
  note: text,
  phase: { enum: stepPhases },
  optional: flag,
  assumesDefaults: flag,
  if: mapping,
};

const stepKind = (required: Record<string, Schema>, optional: Record<string, Schema> = {}): Schema =>
  shape('step', { ...required, ...optional, ...keysOfAnyStep }, Object.keys(required));

const apiObject = {
  title: 'object',
  type: 'object',
  properties: { apiVersion: text, kind: text, metadata: mapping },
  required: ['apiVersion', 'kind', 'metadata'],
};

const simpleSteps = [
  stepKind({ wait: { oneOf: [duration, listOf(duration, 2, 2)] } }),
  stepKind(
    {
      fault: { title: 'fault', enum: allFaultNames },
      target: { oneOf: [text, listOf(text, 1, 2)] },
    },
    {
      selector: text,
      count: integer(0, 5000),
      worst: text,
      for: duration,
      delay: duration,
      jitter: duration,
      percent: number(0, 100),
      skew: matching(`^-?${DURATION}`, 'a duration such as 1h or -30s'),
      rate: number(0.01, 100),
      oneWay: flag,
      field: text,
      memory: matching('^\\+?[\\d.]+[MG]i?$', 'an amount such as 400Mi, or +100Mi'),
      resource: text,
      verb: text,
      status: integer(400, 599),
      times: integer(1, REQUESTS_MAX),
      after: integer(0, REQUESTS_MAX),
      expire: flag,
    },
  ),
  stepKind({ load: text }, { namespace: text, expose: service }),
  stepKind({ drain: { enum: [CHOSEN_NODES] } }, { selector: text, for: byProfile, within: byProfile }),
  stepKind({ stop: text }),
  stepKind({ apply: listOf(apiObject, 1, 1000) }, { times: integer(1, 1000), padding: integer(1, 1000), fails: flag }),
  stepKind({ run: text }, { fails: flag, matches: text, saveAs: variable }),
  stepKind(
    { clients: integer(1, 1000), name: text },
    {
      request: matching('^/', 'a path that begins with /'),
      method: { enum: methods },
      body: mapping,
      padding: integer(1, 1000),
      rate: number(0.01, 1000),
      slowRead: flag,
      user: matching('^[!-~]+$', 'a user name without spaces'),
      pattern: { title: 'pattern', enum: patterns },
      over: duration,
      every: duration,
      timeout: duration,
      retry: duration,
    },
  ),
  stepKind({ traffic: service, name: text }),
  stepKind({ certificate: service, saveAs: variable }),
  stepKind({ delete: object }),
  stepKind({ until: condition }, { within: byProfile }),
  stepKind({ assert: condition }, { for: byProfile }),
];
const branch = { oneOf: [...simpleSteps, listOf({ oneOf: simpleSteps }, 1, 200)] };

export const stepsSchema = listOf({ oneOf: [...simpleSteps, stepKind({ parallel: listOf(branch, 1, 20) })] }, 1, 200);

export const failureKeys = {
  failures: { enum: failureModes },
  mitigations: listOf({ enum: mitigationNames }, 0, mitigationNames.length),
};

const daemonFlags = listOf(matching('^[a-z][a-z0-9-]*=', 'flag=value'), 0, 50);

export const clusterSchema = shape('cluster', {
  stores: { enum: [1, 3, 5, 7] },
  apiservers: replicas,
  schedulers: replicas,
  controllerManagers: replicas,
  nodes: count,
  hollowNodes: integer(0, 5000),
  zones: integer(1, 100),
  nodeCpu: { oneOf: [matching('^(\\d+m|\\d+(\\.\\d+)?)$', 'a quantity such as 4 or 500m'), number(0.1, 1000)] },
  nodeMemory: matching('^\\d+(\\.\\d+)?[MGT]i?$', 'a quantity such as 16Gi'),
  dns: integer(1, 3),
  topology: { enum: ['kubeadm'] },
  timeOfDay: matching('^([01]?\\d|2[0-3]):[0-5]\\d(:[0-5]\\d)?$', "a time in quotes, such as '02:59' or '02:59:30'"),
  ...failureKeys,
  ...Object.fromEntries(daemonFlagKeys.map((key) => [key, daemonFlags])),
});

const bound = {
  oneOf: [
    matching('^[\\d.]+(%|ms|s|m|h)', 'a duration, a percentage or a number'),
    { type: 'number', description: 'a number' },
    ...byProfile.oneOf.slice(1),
  ],
};

const expectation = shape(
  'expectation',
  {
    name: text,
    from: text,
    to: text,
    measure: { title: 'measure', enum: measureNames },
    of: text,
    percentile: number(1, 100),
    metric: matching('^[\\w:]+(\\{\\w+="[^"]*"(, ?\\w+="[^"]*")*\\})?$', 'a name, or name{label="value"}'),
    daemon: text,
    every: duration,
    count: shape(
      'count',
      { resource: text, namespace: text, selector: text, ready: flag, terminating: flag, contains: mapping },
      ['resource'],
    ),
    level: { type: 'number', description: 'a number' },
    atLeast: bound,
    atMost: bound,
    upstream: text,
    source: text,
  },
  ['name', 'to'],
);

const scalar = { anyOf: [{ type: 'string' }, { type: 'number' }, { type: 'boolean' }] };
const scalarByProfile = {
  type: 'object',
  properties: { upstream: scalar, fast: scalar },
  required: ['upstream', 'fast'],
  additionalProperties: false,
};

const parameters = {
  type: 'object',
  description: 'the default of each parameter, by its name',
  propertyNames: { pattern: `^${PARAMETER_NAME}$` },
  additionalProperties: { anyOf: [...scalar.anyOf, scalarByProfile] },
  maxProperties: PARAMETERS_MAX,
};

export const experimentFile = shape(
  'experiment',
  {
    title: text,
    summary: text,
    description: text,
    parameters,
    assumesDefaults: flag,
    incident: shape(
      'incident',
      { where: text, source: matching('^https?://', 'a URL'), read: text, differences: text },
      ['where', 'source', 'differences'],
    ),
    cluster: clusterSchema,
    steps: stepsSchema,
    allowDataLoss: shape('period', { from: text, to: text, revisionGoesBack: { type: 'boolean' } }, ['from', 'to']),
    expect: listOf(expectation, 0, 200),
    expectViolations: listOf({ enum: invariantIds }, 1, invariantIds.length),
  },
  ['title', 'steps'],
);

/** The JSON Schema of an experiment file. `wherry lab schema` prints it for editors. */
export const experimentSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  ...withPlaceholders(experimentFile),
  title: 'An experiment of the failure lab',
};
