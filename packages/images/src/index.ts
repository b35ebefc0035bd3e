export { CONTENT_LABEL, type ImageSource, imageArchive, type Layer } from './archive.ts';
export { createRequest } from './create-container.ts';
export { architectureOf, ensureImages, type ImageEngine } from './engine.ts';
export { pauseElf } from './pause/elf.ts';
export type { Architecture } from './pause/program.ts';
export { readProgress } from './progress.ts';
export { PLACEHOLDER_ADDRESS, SANDBOX_IMAGE_REFERENCE, sandboxImage } from './sandbox-image.ts';
export { type LayerEntry, tarPieces } from './tar.ts';
