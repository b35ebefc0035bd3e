// The objects that the suites on subresources write to: one for each writable subresource that discovery lists.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import type { ApiRequest } from '../api-client.ts';
import { type Case, type Material, namespace, type PatientRequest } from '../cases.ts';
import { serverManagers } from '../normalise.ts';
import { collectionPath, type Resource, type Subresource } from '../resources.ts';
import { namespaceRemoval, removal } from './removal.ts';

/** A document of `writes/`. `NAME` in it stands for a word that is unique to the case. */
interface Subject {
  readonly kind: string;
  /** @default every version */
  readonly apiVersion?: string;
  /** @default NAME */
  readonly name?: string;
  /** An API server itself writes the status of this kind, at a moment of its own choice. */
  readonly hasController?: boolean;
  readonly spec?: object;
  /** Valid changes of the spec, by subresource; '' is the object itself. */
  readonly changes?: Readonly<Record<string, object>>;
  /** Valid, and with as many fields as can be set together. */
  readonly status?: object;
}

export interface Target {
  readonly resource: Resource;
  /** Its name is '' for the object itself. */
  readonly subresource: Subresource;
  readonly subject: Subject;
  /** Names the target in reports. */
  readonly title: string;
  readonly name: string;
  /** The path of the object. */
  readonly path: string;
  /** The path of the subresource. */
  readonly writePath: string;
}

export const SENT_TIME = '2020-01-02T00:00:00Z';
export const SENT_UID = '11111111-2222-3333-4444-555555555555';

const folder = join(import.meta.dirname, '../writes');
const subjects = readdirSync(folder).flatMap((file) => loadAll(readFileSync(join(folder, file), 'utf8')) as Subject[]);

/**
 * Every writable subresource of Wherry, and the objects that have a status themselves.
 * @param variant makes the names of the objects unique
 * @throws Error if `writes/` or the official server lacks one
 */
export function* targetsOf({ ownResources, resources }: Material, variant: string): Iterable<Target> {
  for (const [key, resource] of ownResources) {
    const writable = resource.subresources.filter(isWritable);
    if (writable.length === 0) {
      continue;
    }
    const { apiVersion, kind, verbs } = resource;
    const found = subjects.find(
      (subject) => subject.kind === kind && (subject.apiVersion ?? apiVersion) === apiVersion,
    );
    if (found === undefined) {
      throw new Error(`${key} has writable subresources, but no document in writes/`);
    }
    if (!resources.has(key)) {
      throw new Error(`The official server has no ${key}`);
    }
    const itself = found.status === undefined ? [] : [{ name: '', kind, verbs }];
    for (const subresource of [...itself, ...writable]) {
      const word = [variant, apiVersion.split('/').at(-1), subresource.name || 'itself'].join('-');
      const subject: Subject = JSON.parse(JSON.stringify({ name: 'NAME', ...found }).replaceAll('NAME', word));
      const { name = word } = subject;
      const path = `${collectionPath(resource, namespace)}/${name}`;
      const writePath = subresource.name === '' ? path : `${path}/${subresource.name}`;
      yield { resource, subresource, subject, title: `${key} ${subresource.name || 'itself'}`, name, path, writePath };
    }
  }
}

/** Subresources whose kind is a set of options, such as exec and proxy, open a connection and store nothing. */
function isWritable({ kind, verbs }: Subresource): boolean {
  return !kind.endsWith('Options') && verbs.some((verb) => ['create', 'update', 'patch'].includes(verb));
}

export function owner(name: string): object {
  return { apiVersion: 'v1', kind: 'Node', name, uid: name };
}

/** Creates the object, with metadata that a write could change or remove. */
export function creation({ name, resource, subject }: Target): PatientRequest {
  const metadata = {
    name,
    labels: { first: 'yes', both: 'first' },
    annotations: { first: 'yes', both: 'first' },
    finalizers: ['example.com/first'],
    ownerReferences: [owner('first')],
  };
  const { apiVersion, kind } = resource;
  const body = { apiVersion, kind, metadata, spec: subject.spec, status: subject.status };
  return { method: 'POST', path: `${collectionPath(resource, namespace)}?fieldManager=maker`, body, expects: 201 };
}

export function removalOf({ name, path, resource }: Target): readonly ApiRequest[] {
  return resource.kind === 'Namespace' ? namespaceRemoval(name) : removal(path);
}

export function comparisonOf(target: Target): Pick<Case, 'literals' | 'view'> {
  return { literals: `${SENT_TIME} ${SENT_UID}`, view: (body) => comparedPart(target, structuredClone(body)) };
}

function comparedPart({ resource, subject }: Target, object): unknown {
  // It is not stored. The case reads the ServiceAccount afterwards.
  if (object.kind === 'TokenRequest') {
    return object.kind;
  }
  if (object.kind === 'Status') {
    // Each server has its own revisions.
    return { ...object, message: object.message?.replace(/(?<=ResourceVersion in object meta: )\d+/, '<revision>') };
  }
  if (object.kind !== resource.kind) {
    return object;
  }
  if (subject.hasController) {
    return withoutControllerWrites(object);
  }
  if (resource.apiVersion !== 'autoscaling/v1') {
    return object;
  }
  // Upstream gives an owner to this annotation, which the conversion adds and no client has sent.
  return withoutOwnersOf(object, ['f:metadata', 'f:annotations', 'f:autoscaling.alpha.kubernetes.io/current-metrics']);
}

/** Removes a field from all managedFields, with the entries that have no other. */
function withoutOwnersOf(object, path: readonly string[]): unknown {
  const remove = (fields, [first, ...rest]: readonly string[]): void => {
    if (fields[first] === undefined) {
      return;
    }
    if (rest.length > 0) {
      remove(fields[first], rest);
    }
    if (rest.length === 0 || Object.keys(fields[first]).length === 0) {
      delete fields[first];
    }
  };
  const entries = object.metadata.managedFields ?? [];
  for (const { fieldsV1 } of entries) {
    remove(fieldsV1, path);
  }
  object.metadata.managedFields = entries.filter(({ fieldsV1 }) => Object.keys(fieldsV1).length > 0);
  return object;
}

/** Leaves the conditions that the case sent. Who owns a part of the status depends on who wrote first. */
function withoutControllerWrites(object): unknown {
  const { acceptedNames: _names, conditions, ...status } = object.status ?? {};
  object.status = { ...status, conditions: (conditions ?? []).filter(({ type }) => type === 'Sent') };
  object.metadata.managedFields = object.metadata.managedFields?.filter(
    ({ manager }) => !serverManagers.includes(manager),
  );
  return withoutOwnersOf(object, ['f:status']);
}
