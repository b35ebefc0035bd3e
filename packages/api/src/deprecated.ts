// Names that an earlier release exported. They stay so that programs which import them keep working.
export {
  /** @deprecated Import it from `@wherry/formats`. */
  byBytes,
  /** @deprecated Import it from `@wherry/formats`. */
  goEscaped,
  /** @deprecated Import it from `@wherry/formats`. */
  goJson,
  /** @deprecated Import it from `@wherry/formats`. */
  withSortedKeys,
} from '@wherry/formats';
export {
  /** @deprecated Use `internalFieldError`. */
  internalFieldError as internalProblem,
} from './status/field-error.ts';
