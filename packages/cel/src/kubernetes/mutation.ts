// Upstream: k8s.io/apiserver/pkg/cel/mutation/typeresolver.go; k8s.io/apiserver/pkg/cel/library/jsonpatch.go.
import { declare, type Overload } from '../functions/declaration.ts';
import { DYN, listOf, objectType, STRING, type Type } from '../types/type.ts';

/** One operation of a JSON Patch (RFC 6902). */
const JSON_PATCH = objectType('JSONPatch', { op: STRING, path: STRING, from: STRING, value: DYN });

/** `Object{…}` and the objects nested in it, whose type names follow their field paths: `Object.spec{…}`. */
const anyFields: Pick<ReadonlyMap<string, Type>, 'get'> = { get: () => DYN };
const OBJECT: Type = { kind: 'object', name: 'Object', fields: anyFields };

/** The result types of mutation expressions. */
export const APPLY_CONFIGURATION = OBJECT;
export const JSON_PATCHES = listOf(JSON_PATCH);

/** Resolves the object types that only mutations can construct. */
export function mutationObjects(name: string): Type | undefined {
  if (name === 'JSONPatch') {
    return JSON_PATCH;
  }
  return /^Object(\.[A-Za-z_]\w*)*$/.test(name) ? { kind: 'object', name, fields: anyFields } : undefined;
}

export const mutationFunctions: readonly Overload[] = declare({
  'jsonpatch.escapeKey(string): string': (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
});
