// Rules about a CRD's schema, its selectable fields and its conversion webhook, with the official API server's messages.
import type { CustomResourceDefinition, CustomResourceDefinitionVersion, JSONSchemaProps } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { createErrors, updateErrors } from '../../testing/validation-cases.ts';
import { nextCrdStatus } from './conditions.ts';
import { customResourceDefinitionStrategy as strategy } from './strategy.ts';

const text: JSONSchemaProps = { type: 'string' };
const object = (properties: Record<string, JSONSchemaProps>): JSONSchemaProps => ({ type: 'object', properties });
const embedding = (metadata: JSONSchemaProps): JSONSchemaProps =>
  object({ spec: { ...object({ metadata }), 'x-kubernetes-embedded-resource': true } });

function definition(
  openAPIV3Schema: JSONSchemaProps,
  version: Partial<CustomResourceDefinitionVersion> = {},
): CustomResourceDefinition {
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema }, ...version }];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'things.a.example' },
    spec: { group: 'a.example', scope: 'Cluster', names: { plural: 'things', kind: 'Thing' }, versions },
  };
}

const root = 'spec.validation.openAPIV3Schema';
const metadata = `${root}.properties[spec].properties[metadata]`;
const incomplete: JSONSchemaProps = { type: 'object', anyOf: [{ properties: { a: {} } }] };

describe('a schema', () => {
  it.each<readonly [string, JSONSchemaProps, readonly string[]]>([
    [
      'with a field that only a junctor at the root names',
      incomplete,
      [`${root}.properties[a]: Required value: because it is defined in ${root}.anyOf[0].properties[a]`],
    ],
    ['with such a field further down', object({ spec: incomplete }), []],
    ['with default labels of an embedded resource', embedding({ type: 'object', default: { labels: { a: 'b' } } }), []],
    [
      'with an invalid default name of an embedded resource',
      embedding(object({ name: { ...text, default: 'a/b' } })),
      [
        `${metadata}.properties[name].default: Invalid value: "a/b": must result in valid metadata: metadata.name: Invalid value: "a/b": may not contain '/'`,
      ],
    ],
    [
      'with a default for every label',
      embedding(object({ labels: { type: 'object', additionalProperties: { ...text, default: 'a' } } })),
      [
        `${metadata}.properties[labels].additionalProperties.default: Forbidden: must not be set inside additionalProperties applying to object metadata`,
      ],
    ],
    [
      'with a resource inside metadata',
      embedding(object({ inner: { ...object({ a: text }), 'x-kubernetes-embedded-resource': true } })),
      [
        `${metadata}.properties[inner].x-kubernetes-embedded-resource: Forbidden: must not be used inside of resource meta`,
      ],
    ],
    [
      'with a default that an update could not keep',
      object({ spec: { type: 'integer', default: 1, 'x-kubernetes-validations': [{ rule: 'self > oldSelf' }] } }),
      [`${root}.properties[spec].default: Invalid value: 1: failed rule: self > oldSelf`],
    ],
    [
      'with a wrong rule, whose message is not compiled',
      object({ spec: { ...text, 'x-kubernetes-validations': [{ rule: 'self', messageExpression: '1' }] } }),
      [expect.stringMatching(/must evaluate to a bool$/)],
    ],
  ])('%s', (_name, schema, expectedErrors) => {
    expect(createErrors(strategy, definition(schema))).toEqual(expectedErrors);
  });

  it('is not validated again by an update that leaves it alone', () => {
    const schema = { ...incomplete, uniqueItems: true };
    expect(updateErrors(strategy, definition(schema), definition(schema, { deprecated: true }))).toEqual([]);
    expect(updateErrors(strategy, definition(schema), definition({ ...schema, title: 'a' }))).toHaveLength(2);
  });

  it('is warned of only the unknown formats that an update adds', () => {
    const old = definition(object({ a: { ...text, format: 'one' } }));
    const next = definition(object({ a: { ...text, format: 'one' }, b: { ...text, format: 'two' } }));
    expect(strategy.warnings?.(next, old)).toEqual(['unrecognized format "two"']);
  });
});

it.each([
  ['.spec.tags.color', undefined],
  ['.metadata.name', 'must not point to fields in metadata'],
  ["['spec']", 'is an invalid path: array notation is not allowed'],
  ['.spec.other', 'is an invalid path: does not refer to a valid field'],
])('the selectable field %s: %s', (jsonPath, problem) => {
  const spec = object({ tags: { type: 'object', additionalProperties: text } });
  const selectable = definition(object({ metadata: object({ name: text }), spec }), {
    selectableFields: [{ jsonPath }],
  });
  expect(createErrors(strategy, selectable)).toEqual(
    problem === undefined ? [] : [`spec.selectableFields[0].jsonPath: Invalid value: "${jsonPath}": ${problem}`],
  );
});

describe('the CA bundle of a conversion webhook', () => {
  function withBundle(caBundle: string): CustomResourceDefinition {
    const plain = definition({ type: 'object' });
    const webhook = { conversionReviewVersions: ['v1'], clientConfig: { url: 'https://a.example', caBundle } };
    return { ...plain, spec: { ...plain.spec, conversion: { strategy: 'Webhook', webhook } } };
  }

  it.each([
    ['', ['Installing', 'InitialNamesAccepted']],
    [btoa('abc'), ['Installing', 'InvalidCABundle']],
  ])('"%s" leads through %j', (caBundle, expectedReasons) => {
    const reasons = [];
    const next = (status = {}) => nextCrdStatus({ ...withBundle(caBundle), status }, [], '2024-01-01T00:00:00Z');
    for (let status = next(); status !== undefined; status = next(status)) {
      reasons.push(status.conditions?.find(({ type }) => type === 'Established')?.reason);
    }
    expect(reasons).toEqual(expectedReasons);
  });

  it('may become invalid only until the CRD is established', () => {
    const established = { ...withBundle(''), status: { conditions: [{ type: 'Established', status: 'True' }] } };
    expect(updateErrors(strategy, withBundle(''), withBundle(btoa('abc')))).toEqual([]);
    expect(updateErrors(strategy, established, withBundle(btoa('abc')))).toEqual([
      expect.stringContaining('spec.conversion.webhookClientConfig.caBundle: Invalid value'),
    ]);
  });
});
