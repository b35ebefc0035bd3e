import { createHash } from 'node:crypto';
import { architectureOf, type LayerEntry, tarPieces } from '../../../packages/images/src/index.ts';

/** An archive as `docker save` writes it with the containerd store: the whole index, and one platform's content. */
export async function savedIndex(reference: string): Promise<Buffer> {
  const files: LayerEntry[] = [];
  const addFile = (path: string, content: Buffer) => files.push({ kind: 'file', path, mode: 0o644, content });
  const json = (value: object) => Buffer.from(JSON.stringify(value));
  const describe = (type: string, content: Buffer) => {
    const digest = `sha256:${createHash('sha256').update(content).digest('hex')}`;
    return { mediaType: `application/vnd.oci.image.${type}`, digest, size: content.length };
  };
  const addBlob = (type: string, content: Buffer) => {
    const descriptor = describe(type, content);
    addFile(`blobs/${descriptor.digest.replace(':', '/')}`, content);
    return descriptor;
  };

  const platform = { os: 'linux', architecture: architectureOf(process.arch) };
  const layer = addBlob('layer.v1.tar', Buffer.alloc(1024));
  const config = addBlob('config.v1+json', json({ ...platform, rootfs: { type: 'layers', diff_ids: [layer.digest] } }));
  const own = addBlob('manifest.v1+json', json({ schemaVersion: 2, config, layers: [layer] }));
  const absent = ['386', 'arm', 's390x'].map((architecture) => ({
    ...describe('manifest.v1+json', json({ architecture })),
    platform: { os: 'linux', architecture },
  }));
  const index = addBlob('index.v1+json', json({ schemaVersion: 2, manifests: [{ ...own, platform }, ...absent] }));
  const annotations = { 'io.containerd.image.name': reference };
  addFile('index.json', json({ schemaVersion: 2, manifests: [{ ...index, annotations }] }));
  addFile('oci-layout', json({ imageLayoutVersion: '1.0.0' }));
  return Buffer.concat(await tarPieces(files));
}
