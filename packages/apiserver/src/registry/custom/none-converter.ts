// Between the versions of a custom kind whose objects differ in their apiVersion alone (conversion strategy None).
import { type ApiObject, type CustomResourceDefinitionVersion, parseGroupVersion } from '@wherry/api';
import { type Json, jsonEqual, privateCopy } from '@wherry/formats';
import type { StructuralSchema } from '@wherry/kinds';
import { type CoercionMode, SchemaCoercer } from '@wherry/kinds';
import type { Entry } from '../../cache/entry.ts';
import type { Recoding } from '../../resources/custom-conversion.ts';

interface VersionParts {
  readonly version: CustomResourceDefinitionVersion;
  readonly structure: StructuralSchema;
}

/** Undefined for the stored version. */
export function recodingOf(
  { name, schema }: CustomResourceDefinitionVersion,
  structure: StructuralSchema,
  storage: VersionParts,
): Recoding | undefined {
  if (name === storage.version.name) return undefined;
  const isSame = jsonEqual(schema as Json | undefined, storage.version.schema as Json | undefined);
  const known = new WeakMap<Entry, ApiObject>();
  return {
    prepare: () => undefined,
    isPlain: () => false,
    read: (entry) => {
      let object = known.get(entry);
      if (object === undefined) {
        object = inVersion(name, isSame ? undefined : structure, entry.object());
        known.set(entry, object);
      }
      return object;
    },
    show: (object) => inVersion(name, isSame ? undefined : structure, object),
    // What is read from the store has the defaults of the stored version.
    write: (object) =>
      inVersion(storage.version.name, isSame ? undefined : storage.structure, object, 'prune and default'),
  };
}

/** @param structure what other fields must not be there; undefined: there are none */
function inVersion(
  version: string,
  structure: StructuralSchema | undefined,
  object: ApiObject,
  mode: CoercionMode = 'prune',
): ApiObject {
  const apiVersion = `${parseGroupVersion(object.apiVersion ?? '')?.group ?? ''}/${version}`;
  if (structure === undefined) return { ...object, apiVersion };
  const { metadata, ...rest } = object;
  const copy = privateCopy(rest as Json) as Record<string, Json>;
  const pruned = new SchemaCoercer(mode).root(structure, copy);
  return { ...pruned, apiVersion, ...(metadata === undefined ? {} : { metadata }) } as ApiObject;
}
