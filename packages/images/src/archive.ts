import { createHash } from 'node:crypto';
import type { Architecture } from './pause/program.ts';
import { type LayerEntry, tarPieces } from './tar.ts';

/** An image built from local files. */
export interface ImageSource {
  /** The image's reference, for example "wherry/echo:1". */
  readonly reference: string;
  /** Changes whenever the contents do. Stored as a label, so that an up-to-date image is not rebuilt. */
  readonly contentKey: string;
  /** Architecture of the executables in the image. Absent when it has none, or they were built for this engine. */
  readonly architecture?: Architecture;
  readonly config: ImageConfig;
  /** Base layer first. Called only when the image must be built. Images that share a layer object share its bytes. */
  readonly layers: () => Promise<readonly Layer[]>;
}

export type Layer = readonly LayerEntry[];

/** Field names are those of the OCI image specification. */
export interface ImageConfig {
  readonly Entrypoint?: readonly string[];
  readonly Cmd?: readonly string[];
  readonly Env?: readonly string[];
  readonly User?: string;
  readonly WorkingDir?: string;
  readonly StopSignal?: string;
  readonly ExposedPorts?: Readonly<Record<string, Record<string, never>>>;
  readonly Labels?: Readonly<Record<string, string>>;
}

export const CONTENT_LABEL = 'io.wherry.content';

interface PackedLayer {
  readonly digest: string;
  /** The layer's path in the archive. */
  readonly path: string;
}

/** Packs the images into one archive in the `docker save` layout, returned as chunks. */
export async function imageArchive(
  sources: readonly ImageSource[],
  architecture: Architecture,
): Promise<readonly Uint8Array[]> {
  const manifest: { Config: string; RepoTags: string[]; Layers: string[] }[] = [];
  const outer: LayerEntry[] = [];
  const packed = new Map<Layer, PackedLayer>();
  const pack = async (layer: Layer): Promise<PackedLayer> => {
    const pieces = await tarPieces(layer);
    const digest = sha256(pieces);
    const added = { digest, path: `${digest}/layer.tar` };
    packed.set(layer, added);
    outer.push({ kind: 'file', path: added.path, mode: 0o644, content: pieces });
    return added;
  };
  for (const source of sources) {
    const layers: PackedLayer[] = [];
    for (const layer of await source.layers()) {
      layers.push(packed.get(layer) ?? (await pack(layer)));
    }
    const config = new TextEncoder().encode(
      JSON.stringify({
        architecture,
        os: 'linux',
        created: '1970-01-01T00:00:00Z',
        config: { ...source.config, Labels: { ...source.config.Labels, [CONTENT_LABEL]: source.contentKey } },
        rootfs: { type: 'layers', diff_ids: layers.map((layer) => `sha256:${layer.digest}`) },
        history: layers.map(() => ({ created: '1970-01-01T00:00:00Z', created_by: 'wherry' })),
      }),
    );
    const configPath = `${sha256([config])}.json`;
    outer.push({ kind: 'file', path: configPath, mode: 0o644, content: config });
    manifest.push({ Config: configPath, RepoTags: [source.reference], Layers: layers.map((layer) => layer.path) });
  }
  const content = new TextEncoder().encode(JSON.stringify(manifest));
  return tarPieces([...outer, { kind: 'file', path: 'manifest.json', mode: 0o644, content }]);
}

function sha256(pieces: readonly Uint8Array[]): string {
  const hash = createHash('sha256');
  for (const piece of pieces) {
    hash.update(piece);
  }
  return hash.digest('hex');
}
