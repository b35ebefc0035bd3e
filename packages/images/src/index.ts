// Builds container images from local files.
//
// The problem. Every pod needs the sandbox image, and the samples need theirs, also on a computer that reaches no
// registry.
//
// The idea. An image is only a tar archive of layers with a manifest. This package writes one, and loads it into the
// engine.
//
// The invariant. The same files give the same digest, because every entry belongs to root and has the time zero.

export { CONTENT_LABEL, type ImageSource, imageArchive, type Layer } from './archive.ts';
export { createRequest } from './create-container.ts';
export { architectureOf, ensureImages, type ImageEngine } from './engine.ts';
export { pauseElf } from './pause/elf.ts';
export type { Architecture } from './pause/program.ts';
export { readProgress } from './progress.ts';
export { PLACEHOLDER_ADDRESS, SANDBOX_IMAGE_REFERENCE, sandboxImage } from './sandbox-image.ts';
export { type LayerEntry, tarPieces } from './tar.ts';
