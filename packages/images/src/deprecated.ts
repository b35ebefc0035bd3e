// Names that an earlier release exported. They stay so that programs which import them keep working.
export {
  /** @deprecated Use `CONTENT_LABEL`. */
  CONTENT_LABEL as contentLabel,
} from './archive.ts';
export {
  /** @deprecated Use `PLACEHOLDER_ADDRESS`. */
  PLACEHOLDER_ADDRESS as placeholderAddress,
  /** @deprecated Use `SANDBOX_IMAGE_REFERENCE`. */
  SANDBOX_IMAGE_REFERENCE as sandboxImageReference,
} from './sandbox-image.ts';
