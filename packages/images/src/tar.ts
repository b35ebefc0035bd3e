import { pack } from 'tar-stream';

/**
 * A file, directory or symlink in an image layer. Paths have no leading slash; missing parent directories are added.
 */
export type LayerEntry =
  | { readonly kind: 'file'; readonly path: string; readonly mode: number; readonly content: Content }
  | { readonly kind: 'folder'; readonly path: string; readonly mode: number }
  | { readonly kind: 'link'; readonly path: string; readonly target: string };

/** One buffer or a sequence of buffers, so that a large layer is never concatenated in memory. */
export type Content = Uint8Array | readonly Uint8Array[];

/**
 * A tar archive as a list of buffers; file contents are not copied. The output is deterministic (owner root, time
 * zero), so that layers and images have stable digests.
 */
export async function tarPieces(entries: readonly LayerEntry[]): Promise<readonly Uint8Array[]> {
  const archive = pack();
  for (const entry of withParents(entries)) {
    const common = { name: entry.path, mtime: new Date(0) };
    if (entry.kind === 'folder') {
      archive.entry({ ...common, name: `${entry.path}/`, type: 'directory', mode: entry.mode });
    } else if (entry.kind === 'link') {
      // With an empty target, the entry would wait for one to be written to it.
      archive.entry({ ...common, type: 'symlink', mode: 0o777, linkname: entry.target }).end(undefined);
    } else {
      const content = entry.content instanceof Uint8Array ? [entry.content] : entry.content;
      const size = content.reduce((total, piece) => total + piece.length, 0);
      const file = archive.entry({ ...common, type: 'file', mode: entry.mode, size });
      for (const piece of content) {
        file.write(piece);
      }
      file.end(undefined);
    }
  }
  archive.finalize();
  const pieces: Uint8Array[] = [];
  for await (const piece of archive as AsyncIterable<Uint8Array>) {
    pieces.push(piece);
  }
  return pieces;
}

function withParents(entries: readonly LayerEntry[]): readonly LayerEntry[] {
  const seen = new Set(entries.filter((entry) => entry.kind === 'folder').map((entry) => entry.path));
  const all: LayerEntry[] = [];
  for (const entry of entries) {
    const parts = entry.path.split('/');
    for (let depth = 1; depth < parts.length; depth++) {
      const path = parts.slice(0, depth).join('/');
      if (seen.has(path)) {
        continue;
      }
      seen.add(path);
      all.push({ kind: 'folder', path, mode: 0o755 });
    }
    all.push(entry);
  }
  return all;
}
