export { CONTENT_LABEL, type ImageConfig, type ImageSource, imageArchive, type Layer } from './archive.ts';
export { createRequest } from './create-container.ts';
export { architectureOf, ensureImages, type ImageEngine } from './engine.ts';
export { pauseElf } from './pause/elf.ts';
export type { Architecture } from './pause/program.ts';
export { ProgressError, type ProgressMessage, readProgress } from './progress.ts';
export { PLACEHOLDER_ADDRESS, SANDBOX_IMAGE_REFERENCE, sandboxImage } from './sandbox-image.ts';
export { type Content, type LayerEntry, tarPieces } from './tar.ts';
