// The files that deploy/kubeadm/registry.sh serves, each at its path in the OCI distribution API.
import { createHash } from 'node:crypto';
import { mkdir, rm, stat, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { renameDurably, writeAtomically } from '@wherry/daemon';
import { type ArchivedImage, kubeadmImages } from './archived-images.ts';

/**
 * @param archive the folder with the unpacked archive of the images
 * @param index the text of its manifest.json
 */
export async function writeLocalRegistry(folder: string, archive: string, index: string): Promise<void> {
  const staged = `${folder}.new`;
  await rm(staged, { recursive: true, force: true });
  await mkdir(staged, { recursive: true });
  const hosts = new Set<string>();
  for (const image of kubeadmImages(index)) {
    const [, host, name, tag] = /^([^/]+)\/(.+):([^:]+)$/.exec(image.reference) ?? [];
    if (host === undefined || name === undefined || tag === undefined) {
      continue;
    }
    hosts.add(host);
    await addImage(join(staged, 'v2', name), tag, archive, image);
  }
  await writeAtomically(join(staged, 'hosts.txt'), [...hosts].map((host) => `${host}\n`).join(''), 0o644);
  await rm(folder, { recursive: true, force: true });
  await renameDurably(staged, folder);
}

async function addImage(repository: string, tag: string, archive: string, image: ArchivedImage): Promise<void> {
  await mkdir(join(repository, 'blobs'), { recursive: true });
  await mkdir(join(repository, 'manifests'), { recursive: true });
  const addBlob = async (mediaType: string, digest: string, path: string): Promise<object> => {
    const link = join(repository, 'blobs', digest);
    // Another tag of this repository may have the same blob.
    await rm(link, { force: true });
    await symlink(join(archive, path), link);
    return { mediaType, digest, size: (await stat(link)).size };
  };
  const config = await addBlob('application/vnd.docker.container.image.v1+json', image.id, image.config);
  const layers: object[] = [];
  for (const path of image.layers) {
    layers.push(await addBlob('application/vnd.docker.image.rootfs.diff.tar', `sha256:${dirname(path)}`, path));
  }
  // The manifest is written as "ctr images import" writes it, so that a pull changes no digest.
  const mediaType = 'application/vnd.docker.distribution.manifest.v2+json';
  const manifest = JSON.stringify({ schemaVersion: 2, mediaType, config, layers });
  const digest = `sha256:${createHash('sha256').update(manifest).digest('hex')}`;
  await writeAtomically(join(repository, 'manifests', tag), manifest, 0o644);
  await writeAtomically(join(repository, 'manifests', digest), manifest, 0o644);
}
