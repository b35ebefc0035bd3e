// Conversion strategy None: versions differ in apiVersion and in what their schemas prune.

import { type ApiObject, type CustomResourceDefinitionVersion, parseGroupVersion } from '@wherry/api';
import { getOrInsert, type Json, jsonEqual, privateCopy } from '@wherry/formats';
import { type CoercionMode, SchemaCoercer, type StructuralSchema } from '@wherry/kinds';
import type { Entry } from '../../cache/entry.ts';
import type { CustomConverter } from '../../resources/served-kind.ts';

interface VersionParts {
  readonly version: CustomResourceDefinitionVersion;
  readonly structure: StructuralSchema;
}

/** Undefined for the storage version. */
export function noneConverter(
  { name, schema }: CustomResourceDefinitionVersion,
  structure: StructuralSchema,
  storage: VersionParts,
): CustomConverter | undefined {
  if (name === storage.version.name) {
    return undefined;
  }
  const isSameSchema = jsonEqual(schema, storage.version.schema);
  const fromStored = (object: ApiObject) => inVersion(name, isSameSchema ? undefined : structure, object);
  const converted = new WeakMap<Entry, ApiObject>();
  return {
    prepare: () => undefined,
    isStoredInVersion: () => false,
    read: (entry) => getOrInsert(converted, entry, () => fromStored(entry.object())),
    fromStored,
    // Stored objects carry the defaults of the storage version.
    toStored: (object) =>
      inVersion(storage.version.name, isSameSchema ? undefined : storage.structure, object, 'prune and default'),
  };
}

/** @param structure the schema to prune by; undefined when both versions have the same schema */
function inVersion(
  version: string,
  structure: StructuralSchema | undefined,
  object: ApiObject,
  mode: CoercionMode = 'prune',
): ApiObject {
  const apiVersion = `${parseGroupVersion(object.apiVersion ?? '')?.group ?? ''}/${version}`;
  if (structure === undefined) {
    return { ...object, apiVersion };
  }
  const { metadata, ...rest } = object;
  const copy = privateCopy(rest as Json) as Record<string, Json>;
  const pruned = new SchemaCoercer(mode).root(structure, copy);
  return { ...pruned, apiVersion, ...(metadata === undefined ? {} : { metadata }) } as ApiObject;
}
