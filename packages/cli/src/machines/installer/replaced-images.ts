// Whether kubeadm's images are still the installer's. On a machine of release 0.5 or earlier, any pull replaces them.
import { type Check, fail, ok, warn } from '../../checks/check.ts';
import { summarize } from '../../operations/cluster-checks.ts';
import { type ArchivedImage, imageName } from './archived-images.ts';
import { SCRIPTS } from './paths.ts';

export interface ReplacedImage {
  readonly machine: string;
  readonly reference: string;
}

/** Prints a line for each of the named images that containerd has: the name, and then its manifest or index. */
export const PRINT_MANIFESTS = `
export CONTAINERD_NAMESPACE=k8s.io
images=$(ctr images list) || exit
for name in "$@"; do
  digest=$(echo "$images" | awk -v name="$name" '$1 == name { print $3 }')
  [ -n "$digest" ] || continue
  manifest=$(ctr content get "$digest") || exit
  echo "$name $(echo "$manifest" | tr -d '\\n')"
done`;

/** @param manifests the output of `PRINT_MANIFESTS` */
export function findReplaced(images: readonly ArchivedImage[], manifests: string): readonly string[] {
  const lines = manifests.split('\n');
  const replaced = images.filter(({ reference, id }) => {
    const line = lines.find((each) => each.startsWith(`${reference} `));
    return line !== undefined && !line.includes(`"${id}"`);
  });
  return replaced.map(({ reference }) => reference);
}

export function judgeImages(replaced: readonly ReplacedImage[], quote: (command: string) => string): Check {
  const isOfStore = ({ reference }: ReplacedImage): boolean => imageName(reference) === 'etcd';
  const ordered = [...replaced.filter(isOfStore), ...replaced.filter((image) => !isOfStore(image))];
  const [first] = ordered;
  if (first === undefined) return ok('images', "kubeadm's images are those that the installer made");

  const detail = summarize(ordered.map(({ machine, reference }) => `${reference} has been replaced on ${machine}`));
  const names = ordered.filter(({ machine }) => machine === first.machine).map(({ reference }) => reference);
  const commands = `ctr -n k8s.io images rm ${names.join(' ')} && ${SCRIPTS}/import-images.sh`;
  const cure = `in ${quote(`node shell ${first.machine}`)}, run "${commands}"`;
  if (!isOfStore(first)) return warn('images', detail, cure);
  const caution = `The store and etcd cannot read each other's data, so if that image already serves the cluster, run "etcdctl snapshot save" first, and restore the file afterwards`;
  return fail('images', detail, `${cure}. ${caution}`);
}
