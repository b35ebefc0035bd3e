// OpenAPI v2 (Swagger): one document for everything.

import { resourceTable } from '../resources/generated/table.ts';
import { facts } from '../schema/table.ts';
import { type CustomKind, customSchemas } from './custom-kinds.ts';
import { type Operation, type PathItem, pathsOf, resourcePaths } from './operations.ts';
import { parameterDescriptions } from './parameter-descriptions.ts';
import { customMediaTypes, type MediaTypes, parameterType, responseDescriptions } from './parameters.ts';
import { type Json, referencePath, schemasOf } from './schemas.ts';

/** The document of all built-in kinds. It is rebuilt on each call, so cache its serialized form. */
export function openApiV2Document(version: string): Json {
  const groupVersions = new Map(resourceTable.map((entry) => [`${entry.group}/${entry.version}`, entry]));
  const items = [...groupVersions.values()].flatMap((entry) => resourcePaths(entry.group, entry.version));
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version },
    paths: Object.fromEntries(items.map((item) => [item.path, pathDocument(item)])),
    definitions: schemasOf(facts.definitionNames(), 'v2'),
    securityDefinitions: { BearerToken: { type: 'apiKey', name: 'authorization', in: 'header' } },
    security: [{ BearerToken: [] }],
  };
}

/** The paths and definitions that one version of a custom kind adds to the document. */
export function customOpenApiV2Part(kind: CustomKind): { readonly paths: Json; readonly definitions: Json } {
  const items = pathsOf(kind.resource, customMediaTypes);
  return {
    paths: Object.fromEntries(items.map((item) => [item.path, pathDocument(item)])),
    definitions: customSchemas(kind, 'v2'),
  };
}

function pathDocument({ pathParameters, operations, mediaTypes }: PathItem): Json {
  const parameters = pathParameters.map((name) => parameter(name, name === 'pretty' ? 'query' : 'path'));
  return {
    ...Object.fromEntries(operations.map((operation) => [operation.method, operationDocument(operation, mediaTypes)])),
    ...(parameters.length === 0 ? {} : { parameters }),
  };
}

function parameter(name: string, where: 'path' | 'query'): Json {
  return {
    name,
    in: where,
    description: parameterDescriptions[name],
    type: parameterType(name),
    uniqueItems: true,
    ...(where === 'path' ? { required: true } : {}),
  };
}

function operationDocument(operation: Operation, mediaTypes: MediaTypes): Json {
  const { tag, description, operationId, query, body, response, action, kind } = operation;
  const schema =
    response.definition === undefined ? { type: 'string' } : { $ref: referencePath(response.definition, 'v2') };
  const parameters = query.map((name) => parameter(name, 'query'));
  if (body !== undefined) {
    const { definition, required } = body;
    const bodySchema = { $ref: referencePath(definition, 'v2') };
    parameters.unshift({ name: 'body', in: 'body', ...(required ? { required } : {}), schema: bodySchema });
  }
  const responses = response.codes.map((code) => [code, { description: responseDescriptions[code], schema }]);
  return {
    tags: [tag],
    description,
    operationId,
    schemes: ['https'],
    consumes: body?.patch === true ? mediaTypes.patches : ['*/*'],
    produces: produced(response, mediaTypes),
    ...(parameters.length === 0 ? {} : { parameters }),
    responses: { ...Object.fromEntries(responses), 401: { description: responseDescriptions[401] } },
    ...(action === undefined ? {} : { 'x-kubernetes-action': action }),
    ...(kind === undefined ? {} : { 'x-kubernetes-group-version-kind': kind }),
  };
}

function produced({ definition, stream }: Operation['response'], { objects, streams }: MediaTypes): readonly string[] {
  if (definition === undefined) {
    return ['*/*'];
  }
  return stream === true ? [...objects, ...streams] : objects;
}
