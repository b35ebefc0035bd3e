import { describe, expect, it } from 'vitest';
import { facts } from '../schema/table.ts';
import { describedNames } from './descriptions.ts';
import { enumNames } from './enums.ts';
import { openApiV2Document } from './v2.ts';
import { openApiV3Document, openApiV3Index } from './v3.ts';

/** Every `$ref` in a document, at any depth. */
function references(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  return Object.entries(value).flatMap(([key, item]) =>
    key === '$ref' && typeof item === 'string' ? [item] : references(item),
  );
}

function at(value: unknown, ...path: string[]): unknown {
  return path.reduce<unknown>((current, key) => (current as Record<string, unknown> | undefined)?.[key], value);
}

describe('OpenAPI v3', () => {
  const paths = Object.keys(openApiV3Index().paths);
  const apps = openApiV3Document('apis/apps/v1');
  const core = openApiV3Document('api/v1');

  it('leaves out an empty list of parameters', () => {
    expect(JSON.stringify([apps, core, openApiV2Document()])).not.toContain('"parameters":[]');
  });

  it('lists a document per group and version', () => {
    expect(paths).toContain('api/v1');
    expect(paths).toContain('apis/apps/v1');
    expect(openApiV3Index().paths['apis/apps/v1']?.serverRelativeURL).toMatch(
      /^\/openapi\/v3\/apis\/apps\/v1\?hash=[0-9A-F]{16}$/,
    );
    expect(openApiV3Document('apis/none/v1')).toBeUndefined();
  });

  it('has a schema for every reference of every document', () => {
    for (const path of paths) {
      const document = openApiV3Document(path);
      const schemas = at(document, 'components', 'schemas') as object;
      for (const reference of references(at(document, 'paths')).concat(references(schemas))) {
        expect(schemas).toHaveProperty([reference.replace('#/components/schemas/', '')]);
      }
    }
  });

  it('has unique operation ids', () => {
    const ids = [...JSON.stringify(core).matchAll(/"operationId":"(\w+)"/g)].map((found) => found[1]);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids).toContain('createCoreV1NamespacedPodBinding');
    expect(ids).toContain('connectCoreV1GetNamespacedPodExec');
    expect(ids).toContain('listCoreV1PodForAllNamespaces');
    expect(ids).toContain('readCoreV1NamespacedPodLog');
  });

  it('describes every operation and parameter', () => {
    const items = Object.values(core.paths);
    const operations = items.flatMap(({ parameters: _shared, ...methods }) => Object.values(methods));
    const parameters = [...items, ...operations].flatMap(({ parameters = [] }) => parameters);
    expect([...operations, ...parameters].filter(({ description }) => !description)).toEqual([]);
    expect(Object.fromEntries(operations.map((each) => [each.operationId, each.description]))).toMatchObject({
      getCoreV1APIResources: 'get available resources',
      listCoreV1NamespacedConfigMap: 'list or watch objects of kind ConfigMap',
      listCoreV1ComponentStatus: 'list objects of kind ComponentStatus',
      createCoreV1NamespacedEvent: 'create an Event',
      createCoreV1NamespacedEndpoints: 'create Endpoints',
      createCoreV1NamespacedPodEviction: 'create eviction of a Pod',
      deleteCoreV1NamespacedPod: 'delete a Pod',
      deleteCoreV1CollectionNamespacedPod: 'delete collection of Pod',
      readCoreV1NamespacedPodLog: 'read log of the specified Pod',
      replaceCoreV1Node: 'replace the specified Node',
      patchCoreV1NodeStatus: 'partially update status of the specified Node',
      connectCoreV1PostNamespacedPodExec: 'connect POST requests to exec of Pod',
    });
  });

  it('advertises fieldValidation and dryRun to kubectl', () => {
    const patch = at(apps, 'paths', '/apis/apps/v1/namespaces/{namespace}/deployments/{name}', 'patch');
    const names = (at(patch, 'parameters') as { name: string }[]).map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['dryRun', 'fieldManager', 'fieldValidation']));
    expect(at(patch, 'x-kubernetes-group-version-kind')).toEqual({ group: 'apps', version: 'v1', kind: 'Deployment' });
    expect(at(patch, 'x-kubernetes-action')).toBe('patch');
  });

  it('has upstream’s response type for a delete', () => {
    const response = (path: string): unknown =>
      at(core, 'paths', path, 'delete', 'responses', '200', 'content', 'application/json', 'schema', '$ref');
    expect(response('/api/v1/namespaces/{namespace}/pods/{name}')).toBe('#/components/schemas/io.k8s.api.core.v1.Pod');
    expect(response('/api/v1/namespaces/{namespace}/secrets/{name}')).toMatch(/meta\.v1\.Status$/);
  });

  it('converts built-in definitions to schemas', () => {
    const schemas = at(core, 'components', 'schemas');
    expect(at(schemas, 'io.k8s.api.core.v1.PodSpec', 'properties', 'containers')).toEqual({
      description: expect.stringMatching(/^The pod's containers/),
      type: 'array',
      items: { allOf: [{ $ref: '#/components/schemas/io.k8s.api.core.v1.Container' }], default: {} },
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      'x-kubernetes-patch-merge-key': 'name',
      'x-kubernetes-patch-strategy': 'merge',
    });
    expect(at(schemas, 'io.k8s.api.core.v1.ContainerPort', 'properties', 'protocol')).toEqual({
      description: expect.stringMatching(/TCP by default/),
      type: 'string',
      default: 'TCP',
      enum: ['SCTP', 'TCP', 'UDP'],
    });
    expect(at(schemas, 'io.k8s.api.core.v1.Pod', 'properties', 'spec', 'description')).toBe('The desired state.');
    expect(at(schemas, 'io.k8s.api.core.v1.Taint', 'properties', 'effect', 'enum')).toHaveLength(3);
    expect(at(schemas, 'io.k8s.api.core.v1.Pod', 'x-kubernetes-group-version-kind')).toEqual([
      { group: '', kind: 'Pod', version: 'v1' },
    ]);
    expect(at(schemas, 'io.k8s.apimachinery.pkg.util.intstr.IntOrString')).toEqual({
      format: 'int-or-string',
      oneOf: [{ type: 'integer' }, { type: 'string' }],
    });
  });
});

/** A mistyped name would match no field. */
it('has a field for each description and each list of values', () => {
  const fields = new Set(
    [...facts.definitionNames()].flatMap((name) => {
      const { node } = facts.definition(name) ?? {};
      const type = name.slice(name.lastIndexOf('.') + 1);
      return [type, ...(node?.type === 'object' ? [...node.fields.keys()].map((field) => `${type}.${field}`) : [])];
    }),
  );
  expect([...describedNames(), ...enumNames()].filter((name) => !fields.has(name))).toEqual([]);
});

describe('OpenAPI v2', () => {
  const document = openApiV2Document('v1.35.0');

  it('has a definition for every reference', () => {
    const definitions = at(document, 'definitions') as object;
    for (const reference of references(document)) {
      expect(definitions).toHaveProperty([reference.replace('#/definitions/', '')]);
    }
  });

  it('carries patch extensions and bodies', () => {
    expect(at(document, 'definitions', 'io.k8s.api.core.v1.ServiceSpec', 'properties', 'ports')).toMatchObject({
      'x-kubernetes-patch-merge-key': 'port',
      'x-kubernetes-patch-strategy': 'merge',
      'x-kubernetes-list-map-keys': ['port', 'protocol'],
    });
    const create = at(document, 'paths', '/apis/apps/v1/namespaces/{namespace}/deployments', 'post', 'parameters');
    expect(create).toContainEqual({
      name: 'body',
      in: 'body',
      required: true,
      schema: { $ref: '#/definitions/io.k8s.api.apps.v1.Deployment' },
    });
  });
});
