import { createReadStream, createWriteStream } from 'node:fs';
import { chmod, lstat, mkdir, readdir, readlink, realpath } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type Extract, extract, type Header, type Pack, pack } from 'tar-stream';

/** Streams a tar archive of a file or directory, which is called `name` in the archive. */
export function packFiles(path: string, name: string): Readable {
  const archive = pack();
  const stream = Readable.from(archive, { objectMode: false });
  addEntry(archive, path, name).then(
    () => archive.finalize(),
    (error: Error) => stream.destroy(error),
  );
  return stream;
}

async function addEntry(archive: Pack, path: string, name: string): Promise<void> {
  const stats = await lstat(path);
  const header = { name, mode: stats.mode, mtime: new Date(Math.max(0, stats.mtimeMs)) };
  if (stats.isDirectory()) {
    archive.entry({ ...header, type: 'directory', name: `${name}/` });
    for (const child of (await readdir(path)).sort()) {
      await addEntry(archive, join(path, child), `${name}/${child}`);
    }
  } else if (stats.isSymbolicLink()) {
    archive.entry({ ...header, type: 'symlink', linkname: await readlink(path) });
  } else if (stats.isFile()) {
    // A file that grows meanwhile is cut to the size in its header.
    const content = stats.size === 0 ? Readable.from([]) : createReadStream(path, { end: stats.size - 1 });
    // tar-stream's streams work in Node's `pipeline`, but have types of their own.
    const sink = archive.entry({ ...header, type: 'file', size: stats.size }) as unknown as NodeJS.WritableStream;
    await pipeline(content, sink);
  }
}

export interface ArchiveEntry {
  readonly header: Header;
  /** Must be read before the next entry is requested; otherwise it is skipped. */
  readonly body: AsyncIterable<Uint8Array>;
}

/**
 * Yields the entries of a tar archive as it arrives. `chunks` is read to its end even after an error, so that the
 * sender is never blocked.
 * @throws when the archive is truncated or corrupt
 */
export async function* readArchive(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<ArchiveEntry> {
  const parser = extract();
  let failure: Error | undefined;
  parser.on('error', (error) => {
    failure = error;
  });
  // A generator, because `pipeline` waits forever on an entry stream that failed before it was piped.
  async function* read(entry: AsyncIterable<unknown>): AsyncGenerator<Uint8Array> {
    try {
      yield* entry as AsyncIterable<Uint8Array>;
    } catch (error) {
      throw failure ?? error;
    }
  }
  feed(parser, chunks).catch((error: Error) => parser.destroy(error));
  for await (const entry of parser) {
    yield { header: entry.header, body: read(entry) };
    entry.resume();
  }
}

async function feed(parser: Extract, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  let wake = (): void => undefined;
  parser.on('drain', () => wake());
  parser.on('close', () => wake());
  for await (const chunk of chunks) {
    if (parser.destroying || parser.write(chunk)) {
      continue;
    }
    await new Promise<void>((resolve) => {
      wake = resolve;
    });
  }
  parser.end(undefined);
}

/**
 * Writes an entry below `directory`, and never outside of it, whether through `..` in its name or through a symlink.
 * @returns why the entry was skipped; undefined if it was written
 */
export async function unpackEntry(
  directory: string,
  relative: string,
  { header: { type, mode }, body }: ArchiveEntry,
): Promise<string | undefined> {
  const path = resolve(directory, relative);
  const root = resolve(directory);
  if (path !== root && !path.startsWith(root + sep)) {
    return 'it would be outside of the target';
  }
  if (type === 'symlink') {
    return 'symbolic links are not copied';
  }
  const isFile = type === 'file' || type === 'contiguous-file';
  if (!isFile && type !== 'directory') {
    return 'it is neither a file nor a directory';
  }
  const parent = isFile ? dirname(path) : path;
  await mkdir(parent, { recursive: true });
  const [realRoot, realParent] = await Promise.all([
    realpath(path === root && isFile ? dirname(root) : root),
    realpath(parent),
  ]);
  if (realParent !== realRoot && !realParent.startsWith(realRoot + sep)) {
    return 'it would be outside of the target';
  }
  if (!isFile) {
    return undefined;
  }
  await pipeline(body, createWriteStream(path));
  await chmod(path, mode & 0o777);
  return undefined;
}
