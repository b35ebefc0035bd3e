// Names that an earlier release exported. They stay so that programs which import them keep working.
export {
  /** @deprecated Import it from `@wherry/formats`. */
  editDistance,
  /** @deprecated Import it from `@wherry/formats`. */
  suggest,
} from '@wherry/formats';
export {
  /** @deprecated Use `causalChain`. */
  causalChain as storyOf,
} from './explain/writers.ts';
export type {
  /** @deprecated Use `FaultTarget`. */
  FaultTarget as Breakable,
} from './run/perform-fault.ts';
