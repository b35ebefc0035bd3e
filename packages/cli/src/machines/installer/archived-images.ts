// What the archive of a machine's images says of them, in its manifest.json.
import { basename } from 'node:path';
import { upstreamPrograms } from '../../official/outside-programs.ts';

export interface ArchivedImage {
  readonly reference: string;
  /** The digest of its configuration, such as `sha256:0a1b…`. */
  readonly id: string;
  /** Paths in the archive. */
  readonly config: string;
  readonly layers: readonly string[];
}

interface Entry {
  readonly Config: string;
  readonly RepoTags: readonly string[];
  readonly Layers: readonly string[];
}

const KUBEADM_IMAGES: readonly string[] = [...upstreamPrograms, 'coredns', 'pause'];

/** Returns `etcd` for `example.com/etcd:3.6.5-0`. */
export const imageName = (reference: string): string => reference.replace(/^.*\//, '').replace(/:.*$/, '');

/** The images that have the names which kubeadm expects, and which a real registry has too. */
export function kubeadmImages(index: string): readonly ArchivedImage[] {
  const entries = JSON.parse(index) as readonly Entry[];
  const images = entries.flatMap(({ Config, RepoTags, Layers }) => {
    const id = `sha256:${basename(Config, '.json')}`;
    return RepoTags.map((reference) => ({ reference, id, config: Config, layers: Layers }));
  });
  return images.filter(({ reference }) => KUBEADM_IMAGES.includes(imageName(reference)));
}
