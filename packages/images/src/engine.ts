import { Readable } from 'node:stream';
import { CONTENT_LABEL, type ImageSource, imageArchive } from './archive.ts';
import type { Architecture } from './pause/program.ts';
import { ProgressError, readProgress } from './progress.ts';

/** The subset of dockerode's `Docker` that loading images needs. */
export interface ImageEngine {
  getImage(reference: string): {
    inspect(): Promise<{ readonly Config?: { readonly Labels?: Record<string, string> | null } | null }>;
    remove(): Promise<unknown>;
  };
  loadImage(archive: NodeJS.ReadableStream): Promise<NodeJS.ReadableStream>;
  version(): Promise<{ readonly Arch: string }>;
}

/**
 * Loads the images that are missing from the engine or out of date, and returns their references. No registry is
 * contacted. Images are built for the engine's architecture, which may differ from that of this process.
 * @throws when the engine rejects or cannot unpack the archive, or an image is for another architecture
 */
export async function ensureImages(engine: ImageEngine, sources: readonly ImageSource[]): Promise<readonly string[]> {
  const present = await Promise.all(sources.map((source) => isPresent(engine, source)));
  const missing = sources.filter((_, index) => present[index] === false);
  if (missing.length === 0) {
    return [];
  }
  const architecture = architectureOf((await engine.version()).Arch);
  const references = missing.map((source) => source.reference);
  const failed = `Cannot load images ${references.join(', ')}`;
  const other = missing.find((source) => (source.architecture ?? architecture) !== architecture)?.architecture;
  if (other !== undefined) {
    throw new Error(`${failed}: their programs are for ${other}, the engine runs on ${architecture}`);
  }
  const pieces = await imageArchive(missing, architecture);
  try {
    await readProgress(await engine.loadImage(Readable.from(pieces, { objectMode: false })));
  } catch (cause) {
    if (!(cause instanceof ProgressError)) {
      throw cause;
    }
    // Remove images that failed to unpack: they carry the content label, so the next call would skip them.
    const removals = await Promise.allSettled(cause.notUnpacked.map((name) => engine.getImage(name).remove()));
    const left = cause.notUnpacked.filter((_, index) => removals[index]?.status === 'rejected');
    const advice = left.length === 0 ? '' : ` (run "docker rmi --force ${left.join(' ')}" before trying again)`;
    throw new Error(`${failed}: the Docker engine says: ${cause.message}${advice}`, { cause });
  }
  return references;
}

async function isPresent(engine: ImageEngine, source: ImageSource): Promise<boolean> {
  try {
    const image = await engine.getImage(source.reference).inspect();
    return image.Config?.Labels?.[CONTENT_LABEL] === source.contentKey;
  } catch (error) {
    if (error instanceof Error && 'statusCode' in error && error.statusCode === 404) {
      return false;
    }
    throw error;
  }
}

export function architectureOf(name: string): Architecture {
  if (name === 'amd64' || name === 'x86_64' || name === 'x64') {
    return 'amd64';
  }
  if (name === 'arm64' || name === 'aarch64') {
    return 'arm64';
  }
  throw new Error(`Cannot make images for architecture "${name}": only amd64 and arm64 are known`);
}
