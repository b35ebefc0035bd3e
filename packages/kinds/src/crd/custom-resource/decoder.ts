// How bodies become objects of a custom kind: there is no Go type behind it, but its schema and the metadata of all kinds.
import type { Decoded, FieldValidation } from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import { decodeMetadata, Settling } from '../schema/pruning-defaulting.ts';
import type { Structure } from '../schema/structural.ts';

export interface CustomForm {
  /** Like `decodeObject` of built-in kinds, defaults included. Takes ownership of the value. */
  decode(value: JsonObject, fieldValidation: FieldValidation): Decoded;
}

export function customForm(structure: Structure): CustomForm {
  return {
    decode: ({ metadata: givenMetadata, ...rest }, fieldValidation) => {
      const metadata =
        givenMetadata === undefined || givenMetadata === null ? undefined : decodeMetadata(givenMetadata);
      const settling = new Settling();
      const object = settling.root(structure, rest);
      const error = metadata?.error ?? settling.error;
      return {
        object: metadata === undefined ? object : { ...object, metadata: metadata.object },
        strictProblems:
          fieldValidation === 'Ignore'
            ? []
            : [
                ...(metadata?.strictProblems ?? []).map((problem) => problem.replace('"', '"metadata.')),
                ...[...settling.unknown, ...settling.unknownEmbedded].map((path) => `unknown field "${path}"`),
              ],
        ...(error === undefined ? {} : { error }),
      };
    },
  };
}
