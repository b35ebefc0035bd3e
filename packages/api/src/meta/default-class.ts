// Which StorageClass or IngressClass is the default.
// Upstream: pkg/volume/util/storageclass.go, GetDefaultClass.
import { byBytes } from '@wherry/formats';
import type { ObjectMeta } from '../generated/types/meta-v1.ts';

interface Class {
  readonly metadata?: ObjectMeta;
}

const defaultAnnotations = {
  StorageClass: ['storageclass.kubernetes.io/is-default-class', 'storageclass.beta.kubernetes.io/is-default-class'],
  IngressClass: ['ingressclass.kubernetes.io/is-default-class'],
};

type ClassKind = keyof typeof defaultAnnotations;

export function isMarkedDefault(kind: ClassKind, { metadata }: Class): boolean {
  return defaultAnnotations[kind].some((key) => metadata?.annotations?.[key] === 'true');
}

/** The name of the default class. If several are marked, the newest wins, and then the first by name. */
export function defaultClassName(kind: ClassKind, classes: Iterable<Class>): string | undefined {
  const marked = [...classes].filter((each) => isMarkedDefault(kind, each)).map(({ metadata = {} }) => metadata);
  marked.sort(
    (left, right) =>
      byBytes(right.creationTimestamp ?? '', left.creationTimestamp ?? '') ||
      byBytes(left.name ?? '', right.name ?? ''),
  );
  return marked[0]?.name;
}
