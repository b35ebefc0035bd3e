// The paths and operations of each resource, from which both OpenAPI v2 and v3 are generated.

import type { ServedResource, ServedSubresource } from '../meta/resource.ts';
import { resourceTable } from '../resources/generated/table.ts';
import { facts } from '../schema/table.ts';
import { builtInMediaTypes, connectQueries, type MediaTypes } from './parameters.ts';

export type Method = 'get' | 'put' | 'post' | 'patch' | 'delete';

export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

export interface Operation {
  readonly method: Method;
  readonly operationId: string;
  readonly description: string;
  readonly tag: string;
  /** Value of `x-kubernetes-action`; undefined for discovery. */
  readonly action?: string;
  readonly kind?: GroupVersionKind;
  /** Names of query parameters. */
  readonly query: readonly string[];
  /** The request body's definition. `patch` means that it is sent as one of the patch media types. */
  readonly body?: { readonly definition: string; readonly required: boolean; readonly patch?: boolean };
  /** The response's definition; without one, the response is plain text. */
  readonly response: { readonly definition?: string; readonly codes: readonly number[]; readonly stream?: boolean };
}

type SharedParameter = 'name' | 'namespace' | 'pretty';

export interface PathItem {
  readonly path: string;
  /** Parameters that all operations share; `pretty` is a query parameter. */
  readonly pathParameters: readonly SharedParameter[];
  readonly operations: readonly Operation[];
  readonly mediaTypes: MediaTypes;
}

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1.';
const write = ['dryRun', 'fieldManager', 'fieldValidation'];
const patch = [...write, 'force'];
const list = [
  'allowWatchBookmarks',
  'continue',
  'fieldSelector',
  'labelSelector',
  'limit',
  'resourceVersion',
  'resourceVersionMatch',
  'sendInitialEvents',
  'timeoutSeconds',
  'watch',
];
const deleteQuery = [
  'dryRun',
  'gracePeriodSeconds',
  'ignoreStoreReadErrorWithClusterBreakingPotential',
  'orphanDependents',
  'propagationPolicy',
];
const deleteCollectionQuery = [...new Set([...deleteQuery, ...list])].filter(
  (name) => name !== 'allowWatchBookmarks' && name !== 'watch',
);

/** Every path below a group and version; the deprecated `watch/` paths are not listed. */
export function resourcePaths(group: string, version: string): readonly PathItem[] {
  const served = resourceTable.filter((entry) => entry.group === group && entry.version === version);
  const path = `${groupVersionPath({ group, version })}/`;
  return [discoveryPath(path, group, version), ...served.flatMap((entry) => pathsOf(entry))];
}

function groupVersionPath({ group, version }: Omit<GroupVersionKind, 'kind'>): string {
  return group === '' ? `/api/${version}` : `/apis/${group}/${version}`;
}

function discoveryPath(path: string, group: string, version: string): PathItem {
  const operation: Operation = {
    method: 'get',
    operationId: `get${idPrefix(group, version)}APIResources`,
    description: 'get available resources',
    tag: tagOf(group, version),
    query: [],
    response: { definition: `${META}APIResourceList`, codes: [200] },
  };
  return { path, pathParameters: [], operations: [operation], mediaTypes: builtInMediaTypes };
}

export function pathsOf(entry: ServedResource, mediaTypes = builtInMediaTypes): PathItem[] {
  const { resource, namespaced } = entry;
  const root = groupVersionPath(entry);
  const scope: SharedParameter[] = namespaced ? ['namespace', 'pretty'] : ['pretty'];
  const base = namespaced ? `${root}/namespaces/{namespace}/${resource}` : `${root}/${resource}`;
  const items: Omit<PathItem, 'mediaTypes'>[] = [
    { path: base, pathParameters: scope, operations: collectionOperations(entry) },
    { path: `${base}/{name}`, pathParameters: ['name', ...scope], operations: itemOperations(entry) },
    ...entry.subresources.map((sub) => ({
      path: `${base}/{name}/${sub.name}`,
      pathParameters: ['name' as const, ...scope].filter((name) => name !== 'pretty' || !isConnect(sub.name)),
      operations: subresourceOperations(entry, sub),
    })),
  ];
  if (namespaced && entry.verbs.includes('list')) {
    const allNamespaces = listOperation(
      entry,
      `list${idPrefix(entry.group, entry.version)}${entry.kind}ForAllNamespaces`,
    );
    items.push({ path: `${root}/${resource}`, pathParameters: ['pretty'], operations: [allNamespaces] });
  }
  return items.filter(({ operations }) => operations.length > 0).map((item) => ({ ...item, mediaTypes }));
}

/** Whether the subresource is a CONNECT-style stream. `log` is an ordinary GET. */
function isConnect(subresource: string): boolean {
  return subresource !== 'log' && connectQueries[subresource] !== undefined;
}

function collectionOperations(entry: ServedResource): Operation[] {
  const { verbs, kind } = entry;
  const definition = definitionName(entry);
  const prefix = idPrefix(entry.group, entry.version);
  const scoped = `${entry.namespaced ? 'Namespaced' : ''}${kind}`;
  const operations: Operation[] = [];
  if (verbs.includes('list')) {
    operations.push(listOperation(entry, `list${prefix}${scoped}`));
  }
  if (verbs.includes('create')) {
    operations.push({
      ...common(entry, 'post', 'post', `create${prefix}${scoped}`),
      description: `create ${withArticle(kind)}`,
      query: write,
      body: { definition, required: true },
      response: { definition, codes: [200, 201, 202] },
    });
  }
  if (verbs.includes('deletecollection')) {
    operations.push({
      ...common(entry, 'delete', 'deletecollection', `delete${prefix}Collection${scoped}`),
      description: `delete collection of ${kind}`,
      query: deleteCollectionQuery,
      body: { definition: `${META}DeleteOptions`, required: false },
      response: { definition: `${META}Status`, codes: [200] },
    });
  }
  return operations;
}

function listOperation(entry: ServedResource, operationId: string): Operation {
  const definition = definitionName({ ...entry, kind: entry.listKind ?? `${entry.kind}List` });
  return {
    ...common(entry, 'get', 'list', operationId),
    description: `${entry.verbs.includes('watch') ? 'list or watch' : 'list'} objects of kind ${entry.kind}`,
    query: list,
    response: { definition, codes: [200], stream: entry.verbs.includes('watch') },
  };
}

function itemOperations(entry: ServedResource): Operation[] {
  const scoped = `${entry.namespaced ? 'Namespaced' : ''}${entry.kind}`;
  const operations = objectOperations(entry, entry.verbs, entry, scoped, `the specified ${entry.kind}`);
  if (entry.verbs.includes('delete')) {
    const id = `delete${idPrefix(entry.group, entry.version)}${scoped}`;
    operations.push({
      ...common(entry, 'delete', 'delete', id),
      description: `delete ${withArticle(entry.kind)}`,
      query: deleteQuery,
      body: { definition: `${META}DeleteOptions`, required: false },
      response: { definition: entry.returnsDeleted ? definitionName(entry) : `${META}Status`, codes: [200, 202] },
    });
  }
  return operations;
}

function subresourceOperations(entry: ServedResource, sub: ServedSubresource): Operation[] {
  const scoped = `${entry.namespaced ? 'Namespaced' : ''}${entry.kind}${capitalized(sub.name)}`;
  const prefix = idPrefix(entry.group, entry.version);
  const subject = `${sub.name} of the specified ${entry.kind}`;
  const query = connectQueries[sub.name];
  if (query === undefined) {
    const operations = objectOperations(entry, sub.verbs, sub, scoped, subject);
    if (!sub.verbs.includes('create')) {
      return operations;
    }
    const definition = definitionName(sub);
    const create: Operation = {
      ...common({ ...entry, ...gvkOf(sub) }, 'post', 'post', `create${prefix}${scoped}`),
      description: `create ${sub.name} of ${withArticle(entry.kind)}`,
      tag: tagOf(entry.group, entry.version),
      query: write,
      body: { definition, required: true },
      response: { definition, codes: [200, 201, 202] },
    };
    return [...operations, create];
  }
  if (sub.name === 'log') {
    const description = `read ${subject}`;
    return [
      { ...common(entry, 'get', 'get', `read${prefix}${scoped}`), description, query, response: { codes: [200] } },
    ];
  }
  return sub.verbs.flatMap((verb) => {
    const method = connectMethods[verb];
    if (method === undefined) {
      return [];
    }
    const id = `connect${prefix}${capitalized(method)}${scoped}`;
    const description = `connect ${method.toUpperCase()} requests to ${sub.name} of ${entry.kind}`;
    return [
      { ...common({ ...entry, ...gvkOf(sub) }, method, 'connect', id), description, query, response: { codes: [200] } },
    ];
  });
}

const connectMethods: Readonly<Record<string, Method>> = {
  get: 'get',
  create: 'post',
  update: 'put',
  patch: 'patch',
  delete: 'delete',
};

/** GET, PUT and PATCH of an object or of an object-like subresource. */
function objectOperations(
  entry: ServedResource,
  verbs: readonly string[],
  shape: GroupVersionKind,
  scoped: string,
  subject: string,
): Operation[] {
  const definition = definitionName(shape);
  const prefix = idPrefix(entry.group, entry.version);
  const operation = (method: Method, action: string, id: string) => ({
    ...common(entry, method, action, `${id}${prefix}${scoped}`),
    description: `${id === 'patch' ? 'partially update' : id} ${subject}`,
    kind: gvkOf(shape),
  });
  const operations: Operation[] = [];
  if (verbs.includes('get')) {
    operations.push({ ...operation('get', 'get', 'read'), query: [], response: { definition, codes: [200] } });
  }
  if (verbs.includes('update')) {
    const body = { definition, required: true };
    operations.push({
      ...operation('put', 'put', 'replace'),
      query: write,
      body,
      response: { definition, codes: [200, 201] },
    });
  }
  if (verbs.includes('patch')) {
    const body = { definition: `${META}Patch`, required: true, patch: true };
    operations.push({
      ...operation('patch', 'patch', 'patch'),
      query: patch,
      body,
      response: { definition, codes: [200, 201] },
    });
  }
  return operations;
}

function common(entry: GroupVersionKind, method: Method, action: string, operationId: string) {
  return { method, action, operationId, tag: tagOf(entry.group, entry.version), kind: gvkOf(entry) };
}

function gvkOf({ group, version, kind }: GroupVersionKind): GroupVersionKind {
  return { group, version, kind };
}

/** A custom kind's definition is named after its reversed group: `example.crd.v1.Probe`. */
export function definitionName({ group, version, kind }: GroupVersionKind): string {
  const node = facts.ofKind(group, version, kind);
  return node?.definition ?? [...group.split('.').reverse(), version, kind].join('.');
}

/** `CoreV1`, `RbacAuthorizationV1`. */
function idPrefix(group: string, version: string): string {
  return groupWords(group).map(capitalized).join('') + capitalized(version);
}

/** `core_v1`, `rbacAuthorization_v1`. */
export function tagOf(group: string, version: string): string {
  const [first = '', ...others] = groupWords(group);
  const name = first + others.map(capitalized).join('');
  return version === '' ? name : `${name}_${version}`;
}

function groupWords(group: string): string[] {
  return group === '' ? ['core'] : group.replace(/\.k8s\.io$/, '').split('.');
}

/** `a Pod`, `an Event`, `Endpoints`. */
function withArticle(kind: string): string {
  if (/[^s]s$/.test(kind)) {
    return kind;
  }
  return `${/^[aeiou]/i.test(kind) ? 'an' : 'a'} ${kind}`;
}

function capitalized(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}
