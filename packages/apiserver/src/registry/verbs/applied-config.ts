// Reads the body of a server-side apply.
import { badRequest, groupVersion, jsonKind, parseGroupVersion, StatusError, strictJsonProblems } from '@wherry/api';
import { readYaml, yamlProblem } from '@wherry/client';
import { isObject, type Json } from '@wherry/formats';
import { BODY_BYTES_MAX, checkNesting } from '../../codecs/body.ts';
import type { TrackedKind } from '../../managedfields/tracked-kind.ts';
import { problemsOf } from '../../managedfields/validate.ts';
import type { Fields } from '../../managedfields/values.ts';
import { genericError } from '../../request/generic-error.ts';
import { type ExpectedKind, warningsOf, withoutEmptyGroup } from '../../resources/decode.ts';
import type { RequestContext } from '../context.ts';
import type { WriteOptions } from '../options.ts';

/**
 * Parses the applied configuration and checks it against the schema.
 * @throws StatusError BadRequest; as upstream, 500 if it does not fit the schema
 */
export async function readConfig(
  context: RequestContext,
  expected: ExpectedKind,
  tracked: TrackedKind,
  options: WriteOptions,
): Promise<Fields> {
  const bytes = await context.request.readBody(BODY_BYTES_MAX);
  const { value: parsed, duplicates } = readPatchText(bytes);
  const value = parsed ?? {};
  if (!isObject(value)) {
    const reason = `json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`;
    throw badRequest(`error decoding patch: error unmarshaling JSON: while decoding JSON: ${reason}`);
  }
  checkType(value, expected);
  if (isObject(value['metadata']) && (value['metadata']['managedFields'] ?? null) !== null) {
    throw badRequest('metadata.managedFields must be nil');
  }
  const problems = problemsOf(tracked.shape, value);
  if (problems !== undefined) {
    throw genericError(`failed to create typed patch object (${objectText(value, expected)}): ${problems}`);
  }
  if (duplicates !== undefined && options.fieldValidation !== 'Ignore') {
    if (options.fieldValidation === 'Strict') {
      throw badRequest(`error strict decoding patch: ${duplicates}`);
    }
    context.warnings.push(...warningsOf(duplicates));
  }
  return value;
}

/** @throws StatusError BadRequest */
function readPatchText(bytes: Buffer): { readonly value: Json; readonly duplicates: string | undefined } {
  const json = plainJson(bytes.toString());
  if (json !== undefined) {
    return { value: json, duplicates: undefined };
  }
  try {
    const { repeatedKeys, value: parsed } = readYaml(bytes);
    const value = parsed as Json;
    checkNesting(value);
    return {
      value,
      duplicates: repeatedKeys === undefined ? undefined : `error converting YAML to JSON: ${repeatedKeys}`,
    };
  } catch (cause) {
    throw cause instanceof StatusError ? cause : badRequest(`error encoding patch: ${yamlProblem(cause)}`, { cause });
  }
}

const PLAIN_DEPTH_MAX = 100;

/**
 * Clients nearly always send JSON, which the YAML parser reads ten times slower than `JSON.parse`.
 * @returns undefined unless both give the same value and no warning
 */
export function plainJson(text: string): Json | undefined {
  // YAML refuses some characters, escaped surrogates, and a line break between a key and its colon.
  if (text[0] !== '{' || /[^\n -~]/.test(text) || /\\u[dD]/.test(text) || /\n *:/.test(text)) {
    return undefined;
  }
  try {
    const value: Json = JSON.parse(text);
    return isPlain(value, PLAIN_DEPTH_MAX) && strictJsonProblems(text).length === 0 ? value : undefined;
  } catch {
    // YAML's flow style, or an error that the YAML parser has to word.
    return undefined;
  }
}

/** Whether all numbers are exact integers, and the nesting is within the limit. */
function isPlain(value: unknown, depthMax: number): boolean {
  if (typeof value === 'number') {
    return Number.isSafeInteger(value) && !Object.is(value, -0);
  }
  if (typeof value !== 'object' || value === null) {
    return true;
  }
  return depthMax > 0 && Object.values(value).every((child) => isPlain(child, depthMax - 1));
}

/** @throws StatusError BadRequest */
function checkType(value: { readonly [key: string]: Json }, expected: ExpectedKind): void {
  const kind = typeof value['kind'] === 'string' ? value['kind'] : '';
  const apiVersion = typeof value['apiVersion'] === 'string' ? value['apiVersion'] : '';
  if (kind === expected.kind && withoutEmptyGroup(apiVersion) === groupVersion(expected)) {
    return;
  }
  const { group, version } = parseGroupVersion(apiVersion) ?? { group: '', version: '' };
  throw badRequest(`invalid object type: ${typeText({ group, version, kind })}`);
}

/** How upstream's field manager names an object in its errors. */
export function objectText({ metadata }: Fields, expected: ExpectedKind): string {
  const { name = '', namespace = '' } = isObject(metadata) ? metadata : {};
  return `${namespace}/${name}; ${typeText(expected)}`;
}

export function typeText({ group, version, kind }: Pick<ExpectedKind, 'group' | 'version' | 'kind'>): string {
  return `${group}/${version}, Kind=${kind}`;
}
