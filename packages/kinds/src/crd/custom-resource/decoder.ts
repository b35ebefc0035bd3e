// How bodies become objects of a custom kind: there is no Go type behind it, but its schema and the metadata of all kinds.
import type { Decoded, FieldValidation } from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import { decodeMetadata, SchemaCoercer } from '../schema/pruning-defaulting.ts';
import type { StructuralSchema } from '../schema/structural.ts';

export interface CustomResourceDecoder {
  /** Like `decodeObject` of built-in kinds, defaults included. Takes ownership of the value. */
  decode(value: JsonObject, fieldValidation: FieldValidation): Decoded;
}

export function customResourceDecoder(structure: StructuralSchema): CustomResourceDecoder {
  return {
    decode: ({ metadata: givenMetadata, ...rest }, fieldValidation) => {
      const metadata =
        givenMetadata === undefined || givenMetadata === null ? undefined : decodeMetadata(givenMetadata);
      const coercer = new SchemaCoercer();
      const object = coercer.root(structure, rest);
      const error = metadata?.error ?? coercer.error;
      return {
        object: metadata === undefined ? object : { ...object, metadata: metadata.object },
        strictProblems:
          fieldValidation === 'Ignore'
            ? []
            : [
                ...(metadata?.strictProblems ?? []).map((problem) => problem.replace('"', '"metadata.')),
                ...[...coercer.unknown, ...coercer.unknownEmbedded].map((path) => `unknown field "${path}"`),
              ],
        ...(error === undefined ? {} : { error }),
      };
    },
  };
}
