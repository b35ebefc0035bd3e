// Names that an earlier release exported. They stay so that programs which import them keep working.
export {
  /** @deprecated Import it from `@wherry/formats`. */
  formatDuration,
  /** @deprecated Import it from `@wherry/formats`. */
  formatHostPort,
  /** @deprecated Import it from `@wherry/formats`. */
  type HostPort,
  /** @deprecated Import it from `@wherry/formats`. */
  parseDuration,
  /** @deprecated Import it from `@wherry/formats`. */
  parseHostPort,
  /** @deprecated Import it from `@wherry/formats`. */
  rfc3339,
  /** @deprecated Import it from `@wherry/formats`. */
  rfc3339Micro,
} from '@wherry/formats';
