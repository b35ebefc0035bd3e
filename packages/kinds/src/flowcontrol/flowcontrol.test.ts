import type {
  FlowSchema,
  FlowSchemaSpec,
  PriorityLevelConfiguration,
  PriorityLevelConfigurationSpec,
} from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { createErrors, row } from '../testing/validation-cases.ts';
import { mandatoryLevels, mandatorySchemas, suggestedLevels, suggestedSchemas } from './bootstrap-objects.ts';
import { flowSchemaStrategy, priorityLevelStrategy } from './strategy.ts';

const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';
const metadata = { name: 'x' };

describe('a FlowSchema', () => {
  const schema = (change: Partial<FlowSchemaSpec>): FlowSchema => ({
    apiVersion,
    kind: 'FlowSchema',
    metadata,
    spec: { matchingPrecedence: 100, priorityLevelConfiguration: { name: 'global-default' }, ...change },
  });
  const resources = { verbs: ['get'], apiGroups: [''], resources: ['pods'], namespaces: ['*'] };

  it.each<readonly [string, Partial<FlowSchemaSpec>, readonly string[]]>([
    ['a user', { rules: [{ subjects: [{ kind: 'User', user: { name: 'u' } }], resourceRules: [resources] }] }, []],
    [
      'a late turn',
      { matchingPrecedence: 10_001 },
      ['spec.matchingPrecedence: Invalid value: 10001: must not be greater than 10000'],
    ],
    [
      'no subjects and no rules',
      { rules: [{ subjects: [] }] },
      [
        'spec.rules[0].subjects: Required value: subjects must contain at least one value',
        'spec.rules[0]: Required value: at least one of resourceRules and nonResourceRules has to be non-empty',
      ],
    ],
    [
      'a user who is a group',
      { rules: [{ subjects: [{ kind: 'User', group: { name: 'g' } }], resourceRules: [resources] }] },
      [
        "spec.rules[0].subjects[0].user: Required value: user is required when subject kind is 'User'",
        "spec.rules[0].subjects[0].group: Forbidden: group is forbidden when subject kind is not 'Group'",
      ],
    ],
    [
      'requests that are none',
      {
        rules: [
          {
            subjects: [{ kind: 'Group', group: { name: 'g' } }],
            resourceRules: [{ ...resources, verbs: ['jump'], resources: ['*', 'pods'], namespaces: [] }],
            nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['healthz', '/a*'] }],
          },
        ],
      },
      [
        'spec.rules[0].resourceRules[0].verbs: Unsupported value: ["jump"]: supported values: "create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch"',
        'spec.rules[0].resourceRules[0].resources: Invalid value: ["*","pods"]: if \'*\' is present, must not specify other resources',
        'spec.rules[0].resourceRules[0].namespaces: Required value: resource rules that are not cluster scoped must supply at least one namespace',
        'spec.rules[0].nonResourceRules[0].nonResourceURLs[0]: Invalid value: "healthz": must start with slash',
        'spec.rules[0].nonResourceRules[0].nonResourceURLs[1]: Invalid value: "/a*": wildcard can only do suffix matching',
      ],
    ],
  ])('for %s', (_name, change, expectedErrors) => {
    expect(createErrors(flowSchemaStrategy, schema(change))).toEqual(expectedErrors);
  });

  it('shows its level', () => {
    expect(row(flowSchemaStrategy, schema({}))).toMatchObject({ PriorityLevel: 'global-default', MissingPL: '?' });
  });
});

describe('a PriorityLevelConfiguration', () => {
  const level = (spec: PriorityLevelConfigurationSpec): PriorityLevelConfiguration => ({
    apiVersion,
    kind: 'PriorityLevelConfiguration',
    metadata,
    spec,
  });
  const queuing = { queues: 64, handSize: 6, queueLengthLimit: 50 };
  const queued = (change: Partial<typeof queuing>): PriorityLevelConfigurationSpec => ({
    type: 'Limited',
    limited: { limitResponse: { type: 'Queue', queuing: { ...queuing, ...change } } },
  });
  const at = 'spec.limited.limitResponse.queuing';

  it.each<readonly [string, PriorityLevelConfigurationSpec, readonly string[]]>([
    ['queues', queued({}), []],
    [
      'no limit',
      { type: 'Exempt' },
      ["spec.type: Invalid value: \"Exempt\": must be 'Exempt' if and only if `name` is 'exempt'"],
    ],
    ['a limit that is missing', { type: 'Limited' }, ['spec.limited: Required value']],
    [
      'hands larger than the deck',
      queued({ queues: 4 }),
      [`${at}.handSize: Invalid value: 6: should not be greater than queues (4)`],
    ],
    [
      'more hands than a hash can deal',
      queued({ queues: 4096 }),
      [
        `${at}.handSize: Invalid value: 6: required entropy bits of deckSize 4096 and handSize 6 should not be greater than 60`,
      ],
    ],
  ])('with %s', (_name, spec, expectedErrors) => {
    expect(createErrors(priorityLevelStrategy, level(spec))).toEqual(expectedErrors);
  });
});

it('the bootstrap objects are valid, and the mandatory ones immutable', () => {
  for (const each of [...mandatorySchemas, ...suggestedSchemas]) {
    expect(createErrors(flowSchemaStrategy, each)).toEqual([]);
  }
  for (const each of [...mandatoryLevels, ...suggestedLevels]) {
    expect(createErrors(priorityLevelStrategy, each)).toEqual([]);
  }
  const changed = mandatorySchemas.map((each): FlowSchema => {
    const distinguisherMethod = { type: 'ByNamespace' };
    return { ...each, spec: { priorityLevelConfiguration: { name: 'x' }, ...each.spec, distinguisherMethod } };
  });
  expect(changed.flatMap((each) => createErrors(flowSchemaStrategy, each))).toEqual([
    expect.stringContaining("spec of 'exempt' must equal the fixed value"),
    expect.stringContaining("spec of 'catch-all' must equal the fixed value"),
  ]);
  const lent = { type: 'Exempt', exempt: { nominalConcurrencyShares: 7 } };
  const exempt: PriorityLevelConfiguration = {
    apiVersion,
    kind: 'PriorityLevelConfiguration',
    metadata: { name: 'exempt' },
  };
  expect(createErrors(priorityLevelStrategy, { ...exempt, spec: lent })).toEqual([]);
});
