import { groupVersion, resourceTable, type ServedResource } from '@wherry/api';
import * as fc from 'fast-check';
import { messageOf } from '../codecs/protobuf/messages.ts';
import { sampleOf } from './sample-messages.ts';
import type { RequestOptions } from './test-server.ts';

/** Arbitrary requests, mostly close to valid ones, since only those reach deep into the server. */
export interface AnyRequest {
  readonly method: string;
  readonly target: string;
  readonly options: RequestOptions;
}

const odd = fc.constantFrom(
  '',
  '..',
  '.',
  '%',
  '%2F',
  '%zz',
  '%00',
  '__proto__',
  'constructor',
  'a b',
  'ü',
  '*',
  'x'.repeat(300),
);
const name = fc.oneof({ weight: 6, arbitrary: fc.constantFrom('default', 'kube-system', 'a', 'b', 'kubernetes') }, odd);

/** These need a node, and the test server has none. */
const connecting = new Set(['proxy', 'log', 'exec', 'attach', 'portforward']);

interface Target {
  readonly path: string;
  readonly resource?: ServedResource;
}

const resourcePath = fc
  .record({
    resource: fc.constantFrom(...resourceTable),
    namespace: fc.option(name, { nil: undefined }),
    name: fc.option(name, { nil: undefined }),
    pick: fc.nat(),
    watch: fc.integer({ min: 0, max: 20 }),
  })
  .map(({ resource, namespace, name: object, pick, watch }): Target => {
    const root = resource.group === '' ? '/api/v1' : `/apis/${resource.group}/${resource.version}`;
    const place = namespace === undefined ? '' : `/namespaces/${namespace}`;
    const subresources = ['', ...resource.subresources.map((item) => item.name), 'x'].filter(
      (item) => !connecting.has(item),
    );
    const subresource = object === undefined ? '' : (subresources[pick % subresources.length] ?? '');
    const parts = [resource.resource, object, subresource === '' ? undefined : subresource];
    const path = `${root}${watch === 0 ? '/watch' : ''}${place}/${parts.filter((part) => part !== undefined).join('/')}`;
    return { path, resource };
  });

const otherPath = fc
  .oneof(
    fc.constantFrom(
      '/',
      '/api',
      '/apis',
      '/version',
      '/openapi/v2',
      '/openapi/v3',
      '/openapi/v3/api/v1',
      '/healthz/x',
      '/metrics',
    ),
    fc
      .array(fc.oneof(odd, fc.constantFrom('api', 'apis', 'apps', 'v1', 'pods')), { maxLength: 7 })
      .map((parts) => `/${parts.join('/')}`),
  )
  .map((path): Target => ({ path }));

const value = fc.oneof(
  fc.constantFrom(
    '',
    '0',
    '1',
    '-1',
    'true',
    'false',
    'All',
    'x',
    '99999999999999999999',
    'Exact',
    'NotOlderThan',
    'Strict',
  ),
  fc.constantFrom(
    'a=b',
    'a in (b',
    '!a',
    ',',
    'a==b,c!=d',
    'metadata.name=a',
    'metadata.name!=a',
    'a\\',
    'eyJ2IjoibWV0YS5rOHMuaW8vdjEifQ',
  ),
  fc.string({ maxLength: 8 }),
);
const parameter = fc.constantFrom(
  ...['watch', 'limit', 'continue', 'resourceVersion', 'resourceVersionMatch', 'sendInitialEvents', 'timeoutSeconds'],
  ...['labelSelector', 'fieldSelector', 'allowWatchBookmarks', 'dryRun', 'fieldManager', 'fieldValidation', 'force'],
  ...['pretty', 'gracePeriodSeconds', 'propagationPolicy', 'orphanDependents', 'includeObject', 'verbose', 'hash', 'x'],
);
const query = fc
  .array(fc.tuple(parameter, value), { maxLength: 4 })
  .map((pairs) => pairs.map(([key, text]) => `${key}=${encodeURIComponent(text)}`).join('&'));

const patchTypes = ['json-patch+json', 'merge-patch+json', 'strategic-merge-patch+json', 'apply-patch+yaml'] as const;
const patchType = fc.constantFrom(...patchTypes.map((type) => `application/${type}`));
const bodyType = fc.oneof(
  { weight: 5, arbitrary: fc.constantFrom('application/json', 'application/yaml') },
  fc.constantFrom('application/vnd.kubernetes.protobuf', 'text/plain', ''),
);
const accept = fc.constantFrom(
  ...[
    '*/*',
    'application/json',
    'application/json',
    'application/json',
    'application/yaml',
    'application/vnd.kubernetes.protobuf',
    'text/html',
    ';;q=x,,',
  ],
  ...['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList'].map(
    (as) => `application/json;as=${as};v=v1;g=meta.k8s.io`,
  ),
  'application/vnd.kubernetes.protobuf;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io',
);

/** Objects built from real field names, so that validation meets values of every type everywhere. */
const word = fc.constantFrom(
  ...['metadata', 'spec', 'status', 'name', 'namespace', 'labels', 'annotations', 'finalizers', 'ownerReferences'],
  ...['template', 'containers', 'selector', 'matchLabels', 'rules', 'data', 'ports', 'replicas', 'conditions', 'type'],
  ...['kind', 'apiVersion', 'generateName', 'subjects', 'roleRef', 'managedFields', 'uid', '__proto__', '$patch', 'op'],
);
const { json } = fc.letrec((tie) => ({
  json: fc.oneof(
    { maxDepth: 5, depthSize: 'medium' },
    fc.oneof(fc.constant(null), fc.boolean(), fc.integer(), fc.double(), name),
    fc.dictionary(word, tie('json'), { maxKeys: 5 }),
    fc.array(tie('json'), { maxLength: 3 }),
  ),
}));
const named = fc
  .tuple(fc.dictionary(word, json, { maxKeys: 4 }), name)
  .map(([object, text]) => ({ ...object, metadata: { name: text } }));
const operations = fc.array(
  fc.record({
    op: fc.constantFrom('add', 'remove', 'replace', 'move', 'copy', 'test', 'x'),
    path: fc.constantFrom('', '/', '/metadata', '/metadata/name', '/spec/x/0', '/metadata/labels/a~1b', '/data/-', 'x'),
    from: fc.constantFrom('/metadata', '/spec', ''),
    value: json,
  }),
  { maxLength: 3 },
);
const raw = fc.oneof(
  fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)),
  fc.uint8Array({ maxLength: 60 }).map((bytes) => Buffer.concat([Buffer.from('k8s\0'), bytes])),
  fc.constantFrom('', 'a: &a [*a]', 'a: b: c', '{', '---\n').map((text) => Buffer.from(text)),
);
const body = fc.oneof(
  { weight: 9, arbitrary: fc.oneof(named, named, json, operations).map((item) => Buffer.from(JSON.stringify(item))) },
  raw,
);

interface Given {
  readonly any: Buffer;
  readonly name: string;
  readonly changes: readonly { steps: number[]; value: unknown }[] | undefined;
  readonly bodyType: string;
  readonly patchType: string;
}

function bodyOf(method: string, { resource }: Target, given: Given): RequestOptions {
  const rawBody =
    resource === undefined || given.changes === undefined
      ? given.any
      : almostRight(resource, { name: given.name }, given.changes);
  return { rawBody, contentType: method === 'PATCH' ? given.patchType : given.bodyType };
}

/** Mutations of a fully populated object: each descends into one field per step, and replaces the value at the end. */
const changes = fc.array(fc.record({ steps: fc.array(fc.nat(), { minLength: 1, maxLength: 7 }), value: json }), {
  maxLength: 4,
});

/** An object of the resource with every field set, and a few of them wrong. */
function almostRight(
  resource: ServedResource,
  metadata: object,
  wrong: readonly { steps: number[]; value: unknown }[],
) {
  // Schemas are recursive, so no object has all of their fields.
  const isEndless = resource.kind === 'CustomResourceDefinition';
  const message = isEndless ? undefined : messageOf(groupVersion(resource), resource.kind);
  const object: Record<string, unknown> = { ...(message === undefined ? {} : sampleOf(message)), metadata };
  for (const { steps, value: other } of wrong) {
    let node: Record<string, unknown> = object;
    for (const [index, step] of steps.entries()) {
      const keys = Object.keys(node);
      const key = keys[step % keys.length] ?? 'x';
      const next = node[key];
      if (index === steps.length - 1 || typeof next !== 'object' || next === null) {
        node[key] = other;
        break;
      }
      node = next as Record<string, unknown>;
    }
  }
  return Buffer.from(JSON.stringify(object));
}

export const anyRequest: fc.Arbitrary<AnyRequest> = fc
  .record({
    method: fc.constantFrom('GET', 'GET', 'POST', 'POST', 'PUT', 'PATCH', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS', 'X'),
    to: fc.oneof({ weight: 8, arbitrary: resourcePath }, otherPath),
    query,
    any: body,
    name,
    changes: fc.option(changes, { nil: undefined }),
    bodyType,
    patchType,
    accept,
    impersonated: fc.oneof({ weight: 30, arbitrary: fc.constant(undefined) }, value),
  })
  .map(({ method, to, query: search, accept: wanted, impersonated, ...given }) => ({
    method,
    target: search === '' ? to.path : `${to.path}?${search}`,
    options: {
      ...(method === 'GET' || method === 'HEAD' ? {} : bodyOf(method, to, given)),
      headers: { accept: wanted, ...(impersonated === undefined ? {} : { 'impersonate-user': impersonated }) },
    },
  }));
