// Whether the resource of `--resource` or `--field` is one that a fault can hit.

import { type CustomResourceDefinition, facts, resourceTable, type SchemaNode } from '@wherry/api';
import { didYouMean, editDistance } from '@wherry/formats';
import { verbsOf } from './client-faults.ts';
import { type FaultRequest, readField } from './request.ts';

interface KnownResource {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly resource: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly namespaced: boolean;
  readonly verbs: readonly string[];
  readonly subresources: readonly { readonly name: string; readonly verbs: readonly string[] }[];
}

/**
 * @param definitions the custom resources that the cluster has
 * @returns the resource's name if it is unknown. That is no error, since it may be installed while the fault lasts.
 * @throws Error if it is misspelt, or has nothing that the fault could hit
 */
export function checkResource(
  request: FaultRequest,
  definitions: readonly CustomResourceDefinition[],
): string | undefined {
  const field = request.field === undefined ? undefined : readField(request.field);
  const text = field?.object.split('/')[0] ?? request.resource;
  if (text === undefined) {
    return undefined;
  }
  const [, name, group, subresource] = /^([a-z\d-]+)(?:\.([a-z\d.-]*[a-z\d]))?(?:\/([a-z]+))?$/.exec(text) ?? [];
  if (name === undefined) {
    throw new Error(`Cannot read the resource "${text}": want a plural name such as pods, pods/status or jobs.batch`);
  }
  if (field !== undefined && group !== undefined) {
    throw new Error(`Name the resource "${text}" without its group`);
  }
  const known = [...resourceTable, ...definitions.map(customResource)];
  const found = known.filter((each) => each.resource === name && (group === undefined || each.group === group));
  if (found.length === 0) {
    rejectMisspelling(name, group, known);
    return text;
  }
  if (field === undefined) {
    checkRequests(request, found, subresource);
  } else {
    checkField(field.object, field.path, found);
  }
  return undefined;
}

function customResource({ spec }: CustomResourceDefinition): KnownResource {
  // An experiment may apply an incomplete definition on purpose.
  const { kind = '', plural = '', singular = kind.toLowerCase(), shortNames = [] } = spec?.names ?? {};
  const subresources = (spec?.versions ?? []).flatMap((version) => Object.keys(version.subresources ?? {}));
  return {
    group: spec?.group ?? '',
    version: '',
    kind,
    resource: plural,
    singular,
    shortNames,
    namespaced: spec?.scope !== 'Cluster',
    verbs: verbsOf('refuse-requests'),
    subresources: subresources.map((name) => ({ name, verbs: ['get', 'patch', 'update'] })),
  };
}

const fullName = ({ resource, group }: KnownResource): string => (group === '' ? resource : `${resource}.${group}`);

function rejectMisspelling(name: string, group: string | undefined, known: readonly KnownResource[]): void {
  const text = group === undefined ? name : `${name}.${group}`;
  if (/^v\d+((alpha|beta)\d+)?(\.|$)/.test(group ?? '')) {
    throw new Error(`Name the resource "${text}" without its version: a fault hits all versions`);
  }
  const inGroup = known.filter((each) => group === undefined || each.group === group);
  const meant = inGroup.find(({ singular, shortNames }) => singular === name || shortNames.includes(name));
  if (meant !== undefined) {
    throw new Error(`Name the resource "${text}" by its plural, "${meant.resource}"`);
  }
  if (text === 'all') {
    throw new Error('"all" is no resource: a fault without one hits them all');
  }
  const similar = known.find(({ resource }) => editDistance(name, resource) <= 1);
  const hint = similar === undefined ? '' : `; did you mean "${fullName(similar)}"?`;
  if (group === undefined && similar !== undefined) {
    throw new Error(`There is no resource "${text}"${hint} Name one that is not installed yet with its group`);
  }
  if (group !== undefined && !isCustomGroup(group)) {
    throw new Error(`There is no resource "${text}"${hint}`);
  }
}

/** Whether `group` can be the group of a CustomResourceDefinition, which needs a dot. */
export const isCustomGroup = (group: string): boolean =>
  group.includes('.') && !resourceTable.some((each) => each.group === group);

function checkRequests(
  { kind, resource, verb }: FaultRequest,
  found: readonly KnownResource[],
  subresource: string | undefined,
): void {
  const subresources = found.flatMap((each) => each.subresources);
  const matched =
    subresource === undefined ? [...found, ...subresources] : subresources.filter(({ name }) => name === subresource);
  if (matched.length === 0) {
    const names = [...new Set(subresources.map(({ name }) => name))];
    const advice = didYouMean(subresource ?? '', names) ?? `: that resource has ${names.join(', ') || 'none'}`;
    throw new Error(`There is no subresource "${resource}"${advice}`);
  }
  const served = new Set(matched.flatMap(({ verbs }) => verbs));
  const wanted = verb === undefined ? verbsOf(kind) : [verb];
  if (!wanted.some((each) => served.has(each))) {
    throw new Error(`This fault would hit no request for "${resource}", whose verbs are ${[...served].join(', ')}`);
  }
}

function checkField(object: string, path: readonly string[], found: readonly KnownResource[]): void {
  const [resource, ...names] = object.split('/');
  if (!found.some(({ verbs }) => verbs.includes('watch'))) {
    throw new Error(`Objects of "${resource}" are never stored`);
  }
  if (
    names.includes('') ||
    object.includes('*') ||
    !found.some(({ namespaced }) => names.length === (namespaced ? 2 : 1))
  ) {
    throw new Error(`Cannot read "${object}": want ${resource}/${found[0]?.namespaced ? 'NAMESPACE/' : ''}NAME`);
  }
  const schemas = found.map(
    ({ group, version, kind }): SchemaNode => facts.ofKind(group, version, kind) ?? { type: 'any' },
  );
  if (!schemas.some((schema) => hasPath(schema, path))) {
    throw new Error(
      `Objects of "${resource}" have no field "${path.join('.')}": want a path such as spec.containers.0.image`,
    );
  }
}

function hasPath(node: SchemaNode | undefined, [name, ...rest]: readonly string[]): boolean {
  if (node === undefined) {
    return false;
  }
  if (name === undefined || node.type === 'any') {
    return true;
  }
  if (node.type === 'object') {
    return hasPath(node.fields.get(name)?.node, rest);
  }
  if (node.type === 'map') {
    return hasPath(node.values, rest);
  }
  return node.type === 'array' && /^\d+$/.test(name) && hasPath(node.items, rest);
}
