// Decodes a request body into a custom resource: ObjectMeta as for any kind, the rest by pruning and defaulting.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go, schemaCoercingDecoder.
import type { Decoded, FieldValidation } from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import { decodeMetadata, SchemaCoercer } from '../schema/pruning-defaulting.ts';
import type { StructuralSchema } from '../schema/structural.ts';

export interface CustomResourceDecoder {
  /** The counterpart of `decodeObject` for built-in kinds, with defaulting. May modify `value`. */
  decode(value: JsonObject, fieldValidation: FieldValidation, nulls?: 'prune' | 'keep'): Decoded;
}

export function customResourceDecoder(structure: StructuralSchema): CustomResourceDecoder {
  return {
    decode: ({ metadata: rawMetadata, ...rest }, fieldValidation, nulls) => {
      const metadata = rawMetadata === undefined || rawMetadata === null ? undefined : decodeMetadata(rawMetadata);
      const coercer = new SchemaCoercer('prune and default', nulls);
      const object = coercer.root(structure, rest);
      const error = metadata?.error ?? coercer.error;
      return {
        object: metadata === undefined ? object : { ...object, metadata: metadata.object },
        strictProblems:
          fieldValidation === 'Ignore'
            ? []
            : [
                ...(metadata?.strictProblems ?? []).map((problem) => problem.replace('"', '"metadata.')),
                ...[...coercer.unknown.sort(), ...coercer.unknownEmbedded].map((path) => `unknown field "${path}"`),
              ],
        ...(error === undefined ? {} : { error }),
      };
    },
  };
}
