import type { StorageClass, Stored } from '@wherry/api';
import { byBytes } from '@wherry/formats';

const annotations = ['storageclass.kubernetes.io/is-default-class', 'storageclass.beta.kubernetes.io/is-default-class'];

/** The default StorageClass. If several are marked, the newest wins, then the first by name. */
export function newestDefaultClass(classes: readonly Stored<StorageClass>[]): string | undefined {
  const created = ({ metadata }: Stored<StorageClass>): string => metadata.creationTimestamp;
  const name = ({ metadata }: Stored<StorageClass>): string => metadata.name;
  const [first] = classes
    .filter(({ metadata }) => annotations.some((key) => metadata.annotations?.[key] === 'true'))
    .sort((a, b) => byBytes(created(b), created(a)) || byBytes(name(a), name(b)));
  return first === undefined ? undefined : name(first);
}
