// Computing and applying patches on the client.
import type { ApiObject, ObjectNode, PatchMeta } from '@wherry/api';
import {
  applyJsonPatch,
  applyStrategicMerge,
  decodeObject,
  facts,
  PatchError,
  parseGroupVersion,
  patchMeta,
} from '@wherry/api';
import type { PatchType } from '@wherry/client';
import { readDocuments, yamlProblem } from '@wherry/client';
import type { Json, JsonObject } from '@wherry/formats';
import { applyMergePatch, privateCopy } from '@wherry/formats';
import type { OverrideFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { threeWayPatch, twoWayPatch } from './three-way.ts';

/** A patch, and the type to send it as. */
export interface Patch {
  readonly type: PatchType;
  readonly body: unknown;
}

/** Undefined for a custom resource. */
function schemaOf({ apiVersion = '', kind = '' }: ApiObject): ObjectNode | undefined {
  const { group = '', version = '' } = parseGroupVersion(apiVersion) ?? {};
  return facts.ofKind(group, version, kind);
}

/** kubectl has no Go types for these groups. Only its apply learns their strategies, from OpenAPI. */
const UNTYPED_GROUPS = /^(?:apiextensions|apiregistration)\.k8s\.io\//;

/** The patch that makes `live` as `desired`; undefined if it already is. */
export function patchBetween(live: ApiObject, desired: ApiObject): Patch | undefined {
  const schema = UNTYPED_GROUPS.test(desired.apiVersion ?? '') ? undefined : schemaOf(desired);
  return computed(schema, (meta) => twoWayPatch(live as JsonObject, desired as JsonObject, meta));
}

/**
 * The patch of a client-side apply; undefined if there is nothing to send.
 * @param last has the fields that are removed if `desired` lacks them
 */
export function applyPatchOf(live: ApiObject, desired: ApiObject, last: object): Patch | undefined {
  return computed(schemaOf(live), (meta) =>
    threeWayPatch(last as JsonObject, desired as JsonObject, live as JsonObject, meta),
  );
}

function computed(
  schema: ObjectNode | undefined,
  compute: (meta: PatchMeta | undefined) => JsonObject,
): Patch | undefined {
  try {
    const body = compute(schema && patchMeta(schema));
    return Object.keys(body).length === 0 ? undefined : { type: schema === undefined ? 'merge' : 'strategic', body };
  } catch (cause) {
    throw cause instanceof PatchError ? new CommandError(cause.message, { cause }) : cause;
  }
}

/** What the server would make of the patch, without defaults and validation. */
export function patchLocally<T extends ApiObject>(object: T, { type, body }: Patch): T {
  const original = object as ApiObject as JsonObject;
  const patch = body as Json;
  const schema = schemaOf(object);
  try {
    if (type === 'json') {
      return applyJsonPatch(original, patch) as T;
    }
    if (type === 'merge') {
      return applyMergePatch(original, patch) as T;
    }
    if (schema !== undefined) {
      return applyStrategicMerge(original, patch, patchMeta(schema)) as Json as T;
    }
  } catch (cause) {
    throw cause instanceof PatchError ? new CommandError(cause.message, { cause }) : cause;
  }
  throw new CommandError(`cannot apply strategic merge patch for ${object.kind} locally, try --type merge`);
}

export function parsePatch(flag: string, typeName: string, text: string): Patch {
  const type = typeName.toLowerCase();
  if (type !== 'json' && type !== 'merge' && type !== 'strategic') {
    throw new CommandError(`${flag} must be one of [json merge strategic], not "${typeName}"`);
  }
  try {
    return { type, body: readDocuments(text)[0] ?? {} };
  } catch (cause) {
    throw new CommandError(`unable to parse "${text}": ${yamlProblem(cause)}`, { cause });
  }
}

export function overridden<T extends ApiObject>(object: T, { overrides, overrideType }: OverrideFlags): T {
  return overrides ? patchLocally(object, parsePatch('--override-type', overrideType, overrides)) : object;
}

/** The object as kubectl has it in Go's types: with zero values such as `resources: {}`, and canonical quantities. */
export function typed<T extends ApiObject>(object: T): T {
  const schema = schemaOf(object);
  if (schema === undefined) {
    return object;
  }
  const decoded = decodeObject(schema, privateCopy(object as ApiObject as Json), { fieldValidation: 'Ignore' });
  if (decoded.error !== undefined) {
    throw new CommandError(decoded.error);
  }
  return decoded.object as T;
}
