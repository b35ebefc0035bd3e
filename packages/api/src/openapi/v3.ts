// OpenAPI v3: an index, and one document per group and version.

import { fnv1a64 } from '@wherry/formats';
import { everyGroupVersion, factsText } from '../generated/facts.ts';
import { resourceTable } from '../resources/generated/table.ts';
import { facts } from '../schema/table.ts';
import { type CustomKind, customSchemas, listMeta, objectMeta } from './custom-kinds.ts';
import { type Operation, type PathItem, pathsOf, resourcePaths } from './operations.ts';
import { parameterDescriptions } from './parameter-descriptions.ts';
import { customMediaTypes, type MediaTypes, parameterType, responseDescriptions } from './parameters.ts';
import { type Json, referencePath, schemasOf } from './schemas.ts';

/** Part of every document's hash. Increment it when the output changes, so that clients drop their cached copies. */
const FORMAT_REVISION = 5;

const WATCH_EVENT = 'io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent';
const securitySchemes = { BearerToken: { type: 'apiKey', name: 'authorization', in: 'header' } };

/**
 * The response of `/openapi/v3`: the URL of each document, with a hash that changes when the document does. Keys are
 * `api/v1`, `apis/apps/v1` and so on.
 */
export function openApiV3Index(): { readonly paths: Readonly<Record<string, { readonly serverRelativeURL: string }>> } {
  const hash = hashText(`${everyGroupVersion} ${factsText} ${JSON.stringify(resourceTable)}`);
  const paths = documentPaths().map(
    (path) => [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }] as const,
  );
  return { paths: Object.fromEntries(paths) };
}

/**
 * One document. It is rebuilt on each call, so cache its serialized form.
 * @param path a key of the index, such as `api/v1` or `apis/apps/v1`
 * @returns undefined for a path that is not in the index
 */
export function openApiV3Document(path: string): Json | undefined {
  if (!documentPaths().includes(path)) {
    return undefined;
  }
  const [, group = '', version = ''] = path === 'api/v1' ? ['api', '', 'v1'] : path.split('/');
  const items = resourcePaths(group, version);
  const definitions = items.flatMap(({ operations }) => operations.flatMap(definitionsOf));
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'unversioned' },
    paths: Object.fromEntries(items.map((item) => [item.path, pathDocument(item)])),
    components: { schemas: schemasOf(definitions, 'v3'), securitySchemes },
  };
}

/** The document of a group version that has only custom kinds. */
export function customOpenApiV3Document(kinds: readonly CustomKind[]): Json {
  const items = kinds.flatMap(({ resource }) => pathsOf(resource, customMediaTypes));
  const referred = items.flatMap(({ operations }) => operations.flatMap(definitionsOf));
  const builtIn = [...referred, objectMeta, listMeta].filter((name) => facts.definition(name) !== undefined);
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' },
    paths: Object.fromEntries(items.map((item) => [item.path, pathDocument(item)])),
    components: {
      schemas: Object.assign(schemasOf(builtIn, 'v3'), ...kinds.map((kind) => customSchemas(kind, 'v3'))),
      securitySchemes,
    },
  };
}

function documentPaths(): string[] {
  return [
    ...new Set(
      resourceTable.map(({ group, version }) => (group === '' ? `api/${version}` : `apis/${group}/${version}`)),
    ),
  ];
}

function definitionsOf({ body, response }: Operation): string[] {
  const watched = response.stream === true ? WATCH_EVENT : undefined;
  return [body?.definition, response.definition, watched].filter((name) => name !== undefined);
}

function pathDocument({ pathParameters, operations, mediaTypes }: PathItem): Json {
  const parameters = pathParameters.map((name) => parameter(name, name === 'pretty' ? 'query' : 'path'));
  return {
    ...Object.fromEntries(operations.map((operation) => [operation.method, operationDocument(operation, mediaTypes)])),
    ...(parameters.length === 0 ? {} : { parameters }),
  };
}

function parameter(name: string, where: 'path' | 'query'): Json {
  const schema = { type: parameterType(name), uniqueItems: true };
  return {
    name,
    in: where,
    description: parameterDescriptions[name],
    ...(where === 'path' ? { required: true } : {}),
    schema,
  };
}

function operationDocument(operation: Operation, mediaTypes: MediaTypes): Json {
  const { tag, description, operationId, query, body, response, action, kind } = operation;
  const responses = response.codes.map((code) => [
    code,
    { description: responseDescriptions[code], content: responseContent(operation, mediaTypes) },
  ]);
  return {
    tags: [tag],
    description,
    operationId,
    ...(query.length === 0 ? {} : { parameters: query.map((name) => parameter(name, 'query')) }),
    ...(body === undefined ? {} : { requestBody: requestBody(body, mediaTypes) }),
    responses: { ...Object.fromEntries(responses), 401: { description: responseDescriptions[401] } },
    ...(action === undefined ? {} : { 'x-kubernetes-action': action }),
    ...(kind === undefined ? {} : { 'x-kubernetes-group-version-kind': kind }),
  };
}

function requestBody({ definition, required, patch }: NonNullable<Operation['body']>, { patches }: MediaTypes): Json {
  const types = patch === true ? patches : ['*/*'];
  return { content: contentOf(types, definition), ...(required ? { required } : {}) };
}

function responseContent({ response }: Operation, { objects, streams }: MediaTypes): Json {
  if (response.definition === undefined) {
    return { '*/*': { schema: { type: 'string' } } };
  }
  const types = response.stream === true ? [...objects, ...streams] : objects;
  return contentOf(types, response.definition);
}

function contentOf(types: readonly string[], definition: string): Json {
  const schema = { $ref: referencePath(definition, 'v3') };
  return Object.fromEntries(types.map((type) => [type, { schema }]));
}

/** Hashes the source of a document. 64-bit FNV-1a is enough, since the hash only has to change when the source does. */
export function hashText(source: string): string {
  return fnv1a64(`${FORMAT_REVISION} ${source}`).toUpperCase();
}
