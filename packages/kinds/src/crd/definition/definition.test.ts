// APIServices and CustomResourceDefinitions.
import type { APIService, CustomResourceDefinition, CustomResourceDefinitionSpec, JSONSchemaProps } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { apiServiceStrategy } from '../../apiregistration/api-service.ts';
import { created, createErrors, row, subresourceErrors, updateErrors } from '../../testing/validation-cases.ts';
import { customResourceDefinitionStrategy } from './strategy.ts';

describe('an APIService', () => {
  const service = (change: Partial<APIService['spec']>, name = 'v1.metrics.example'): APIService => ({
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name },
    spec: { group: 'metrics.example', version: 'v1', groupPriorityMinimum: 100, versionPriority: 10, ...change },
  });

  it.each<readonly [string, APIService, readonly string[]]>([
    ['of the server itself', service({}), []],
    ['of the cluster', service({ service: { namespace: 'n', name: 's' } }), []],
    [
      'named after something else',
      service({}, 'x'),
      ['metadata.name: Invalid value: "x": must be `spec.version+"."+spec.group`: "v1.metrics.example"'],
    ],
    [
      'before all others',
      service({ groupPriorityMinimum: 20_001, versionPriority: 0 }),
      [
        'spec.groupPriorityMinimum: Invalid value: 20001: must be positive and less than 20000',
        'spec.versionPriority: Invalid value: 0: must be positive and less than 1000',
      ],
    ],
    [
      'that trusts itself',
      service({ caBundle: 'YWI=', insecureSkipTLSVerify: true }),
      [
        'spec.caBundle: Invalid value: "2 bytes": local APIServices may not have a caBundle',
        'spec.insecureSkipTLSVerify: Invalid value: true: local APIServices may not have insecureSkipTLSVerify',
      ],
    ],
  ])('%s', (_name, object, expectedErrors) => {
    expect(createErrors(apiServiceStrategy, object)).toEqual(expectedErrors);
  });

  it('shows whether it is available', () => {
    const status = { conditions: [{ type: 'Available', status: 'False', reason: 'Gone' }] };
    const shown = { Service: 'Local', Available: 'False (Gone)' };
    expect(row(apiServiceStrategy, { ...service({}), status })).toMatchObject(shown);
    const odd = { ...service({}), status: { conditions: [{ type: 'Available', status: 'Maybe' }] } };
    expect(subresourceErrors(apiServiceStrategy, 'status', service({}), odd)).toEqual([
      'status.conditions[0].status: Unsupported value: "Maybe": supported values: "True", "False", "Unknown"',
    ]);
  });
});

describe('a CustomResourceDefinition', () => {
  const definition = (
    change: Partial<CustomResourceDefinitionSpec>,
    openAPIV3Schema: JSONSchemaProps = { type: 'object' },
  ): CustomResourceDefinition => ({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'things.a.example' },
    spec: {
      group: 'a.example',
      scope: 'Namespaced',
      names: { plural: 'things', kind: 'Thing' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
      ...change,
    },
  });
  const version = { name: 'v1', served: true, storage: false };

  it.each<readonly [string, CustomResourceDefinition, readonly string[]]>([
    ['with a schema', definition({}), []],
    [
      'of another name',
      definition({ names: { plural: 'others', kind: 'Thing' } }),
      ['metadata.name: Invalid value: "things.a.example": must be spec.names.plural+"."+spec.group'],
    ],
    [
      'with conflicting names',
      definition({ names: { plural: 'things', kind: 'Thing', listKind: 'Thing', shortNames: ['T'] } }),
      [
        expect.stringContaining('spec.names.shortNames[0]: Invalid value: "T": a DNS-1035 label must consist'),
        'spec.names.listKind: Invalid value: "Thing": kind and listKind may not be the same',
      ],
    ],
    [
      'that stores nothing',
      definition({ versions: [version, version] }),
      [
        'spec.versions[0].schema.openAPIV3Schema: Required value',
        'spec.versions[1].schema.openAPIV3Schema: Required value',
        expect.stringContaining('must contain unique version names'),
        expect.stringContaining('must have exactly one version marked as storage version'),
        'status.storedVersions: Invalid value: null: must have at least one stored version',
      ],
    ],
    [
      'with an incomplete conversion webhook',
      definition({ conversion: { strategy: 'Webhook' } }),
      [
        'spec.conversion.webhookClientConfig: Required value: required when strategy is set to Webhook',
        'spec.conversion.conversionReviewVersions: Required value',
      ],
    ],
  ])('%s', (_name, object, expectedErrors) => {
    expect(createErrors(customResourceDefinitionStrategy, object)).toEqual(expectedErrors);
  });

  const spec = 'spec.validation.openAPIV3Schema.properties[spec]';
  const rules = `${spec}.x-kubernetes-validations`;
  const repeated = (rule: string): string =>
    `{"Rule":"${rule}","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}`;
  const overBudget =
    'exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)';
  const contributed = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';
  it.each<readonly [string, JSONSchemaProps, readonly string[]]>([
    [
      'every word that is allowed',
      {
        type: 'object',
        properties: {
          any: { 'x-kubernetes-preserve-unknown-fields': true },
          port: { 'x-kubernetes-int-or-string': true, anyOf: [{ type: 'integer' }, { type: 'string' }] },
          list: {
            type: 'array',
            'x-kubernetes-list-type': 'map',
            'x-kubernetes-list-map-keys': ['name'],
            items: { type: 'object', required: ['name'], properties: { name: { type: 'string' } } },
          },
          map: { type: 'object', additionalProperties: { type: 'string' } },
        },
        oneOf: [{ required: ['any'] }, { required: ['port'] }],
      },
      [],
    ],
    [
      'fields without types',
      { type: 'object', properties: { spec: { properties: { a: { type: 'array', items: {} } } } } },
      [
        `${spec}.properties[a].items.type: Required value: must not be empty for specified array items`,
        `${spec}.type: Required value: must not be empty for specified object fields`,
      ],
    ],
    [
      'types in conditions',
      { type: 'object', properties: { spec: { type: 'string', not: { type: 'integer' } } } },
      [`${spec}.not.type: Forbidden: must be empty to be structural`],
    ],
    [
      'words of other schemas',
      { type: 'object', properties: { spec: { type: 'array', $ref: '#/a', uniqueItems: true } } },
      [
        `${spec}.items: Required value: must be specified`,
        `${spec}.$ref: Forbidden: $ref is not supported`,
        `${spec}.uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic`,
      ],
    ],
    [
      'rules that make no sense',
      {
        type: 'object',
        properties: {
          spec: {
            type: 'object',
            properties: { a: { type: 'integer' } },
            'x-kubernetes-validations': [
              { rule: 'self.a' },
              { rule: 'self.b == 1' },
              { rule: 'self.a > 0', optionalOldSelf: true },
              { rule: 'self.a > 0', messageExpression: 'self.a' },
            ],
          },
        },
      },
      [
        `${rules}[0].rule: Invalid value: ${repeated('self.a')}: cel expression must evaluate to a bool`,
        expect.stringMatching(/compilation failed: ERROR: <input>:1:5: undefined field 'b'/),
        `${rules}[2].optionalOldSelf: Invalid value: true: may not be set if oldSelf is not used in rule`,
        expect.stringMatching(/messageExpression must evaluate to a string$/),
      ],
    ],
    [
      'rules that say too little',
      {
        type: 'object',
        properties: {
          spec: {
            type: 'object',
            'x-kubernetes-validations': [
              { rule: ' ' },
              { rule: 'true &&\ntrue' },
              { rule: 'true', message: ' ', fieldPath: '.b', reason: 'Why' },
            ],
          },
        },
      },
      [
        `${rules}[0].rule: Required value: rule is not specified`,
        `${rules}[1].message: Required value: message must be specified if rule contains line breaks`,
        `${rules}[2].message: Invalid value: " ": must be non-empty if specified`,
        `${rules}[2].reason: Unsupported value: "Why": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"`,
        `${rules}[2].fieldPath: Invalid value: ".b": must be a valid path`,
      ],
    ],
    [
      'rules that could take forever',
      {
        type: 'object',
        properties: {
          spec: {
            type: 'array',
            items: { type: 'string', 'x-kubernetes-validations': [{ rule: 'self == oldSelf' }] },
            'x-kubernetes-validations': [{ rule: 'self.all(a, self.all(b, a != b))' }],
          },
        },
      },
      [
        `${spec}.items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost ${overBudget}`,
        `${spec}.items.x-kubernetes-validations[0].rule: Invalid value: "self == oldSelf": oldSelf cannot be used on the uncorrelatable portion of the schema within ${spec}`,
        `${rules}[0].rule: Forbidden: estimated rule cost ${overBudget}`,
        `${rules}[0].rule: Forbidden: ${contributed}`,
        `${spec}.items.x-kubernetes-validations[0].rule: Forbidden: ${contributed}`,
        `spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema ${overBudget}`,
      ],
    ],
    ['no type at all', {}, ['spec.validation.openAPIV3Schema.type: Required value: must not be empty at the root']],
  ])('whose schema has %s', (_name, schema, expectedErrors) => {
    expect(createErrors(customResourceDefinitionStrategy, definition({}, schema))).toEqual(expectedErrors);
  });

  it('has an immutable scope once established', () => {
    const conditions = [{ type: 'Established', status: 'True' }];
    const old = { ...definition({}), status: { conditions } };
    const next = definition({ scope: 'Cluster' });
    expect(updateErrors(customResourceDefinitionStrategy, definition({}), next)).toEqual([]);
    expect(updateErrors(customResourceDefinitionStrategy, old, next)).toEqual([
      'spec.scope: Invalid value: "Cluster": field is immutable',
    ]);
  });

  it('must keep every version in storedVersions', () => {
    const old = created(customResourceDefinitionStrategy, definition({}));
    const versions = [{ name: 'v2', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    expect(
      updateErrors(customResourceDefinitionStrategy, old, {
        ...old,
        ...definition({ versions }),
        status: old.status ?? {},
      }),
    ).toEqual([
      expect.stringMatching(/^status.storedVersions\[0\]: Invalid value: "v1": missing from spec.versions; v1 was/),
    ]);
  });
});
