import type { Container, ObjectMeta, PodSpec } from '@wherry/api';

/** A failed check. */
export interface Violation {
  /** The short form, used in warnings about existing pods. */
  readonly reason: string;
  /** The offending names and values; may be ''. */
  readonly detail: string;
}

export type PodCheck = (spec: PodSpec, metadata: ObjectMeta) => Violation | undefined;

/** Init, regular and ephemeral containers. */
export function everyContainer(spec: PodSpec): readonly Container[] {
  const { initContainers, containers, ephemeralContainers } = spec;
  if (initContainers === undefined && ephemeralContainers === undefined) {
    return containers;
  }
  return [...(initContainers ?? []), ...containers, ...((ephemeralContainers ?? []) as readonly Container[])];
}

export function quoted(items: Iterable<string>): string {
  return `"${[...items].join('", "')}"`;
}

export function sortedUnique(items: Iterable<string>): readonly string[] {
  return [...new Set(items)].sort();
}

/** `container "a"`, `containers "a", "b"`. */
export function containersText(names: readonly string[]): string {
  return `${plural('container', names.length)} ${quoted(names)}`;
}

export function plural(word: string, count: number): string {
  return count === 1 ? word : `${word}s`;
}

/** `pod`, `container "a"` or `pod and container "a"`: whichever set a field. */
export function settersText(pod: boolean, containers: readonly string[]): string {
  const parts = [...(pod ? ['pod'] : []), ...(containers.length > 0 ? [containersText(containers)] : [])];
  return parts.join(' and ');
}

export function containerNamesWhere(spec: PodSpec, isBad: (container: Container) => boolean): readonly string[] {
  return everyContainer(spec)
    .filter(isBad)
    .map(({ name }) => name);
}

/** The containers for which `badValuesOf` finds any values, and those values, sorted. */
export function offenders(spec: PodSpec, badValuesOf: (container: Container) => readonly string[]) {
  return {
    containers: containerNamesWhere(spec, (container) => badValuesOf(container).length > 0),
    values: sortedUnique(everyContainer(spec).flatMap(badValuesOf)),
  };
}

/** `container "a" uses`, `containers "a", "b" use`. */
export function usersText(noun: string, names: readonly string[]): string {
  return `${plural(noun, names.length)} ${quoted(names)} ${names.length === 1 ? 'uses' : 'use'}`;
}

/** Root in a pod's own user namespace is not root on the host. */
export function unlessUserNamespace(check: PodCheck): PodCheck {
  return (spec, metadata) => (spec.hostUsers === false ? undefined : check(spec, metadata));
}

export function unlessWindows(check: PodCheck): PodCheck {
  return (spec, metadata) => (spec.os?.name === 'windows' ? undefined : check(spec, metadata));
}
