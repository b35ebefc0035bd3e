import type { Container, Pod } from '@wherry/api';
import { SECCOMP_CONTAINER, SECCOMP_POD } from './baseline.ts';

/** Whether an update changes a field that the checks depend on. Most of a pod is immutable. */
export function isSignificantUpdate(next: Pod, old: Pod): boolean {
  if (annotation(next, SECCOMP_POD) !== annotation(old, SECCOMP_POD)) {
    return true;
  }
  const lists = ['containers', 'initContainers'] as const;
  return (
    lists.some((list) => {
      const after = next.spec?.[list] ?? [];
      const before = old.spec?.[list] ?? [];
      return (
        after.length !== before.length ||
        after.some((container, index) => isSignificant(container, before[index], next, old))
      );
    }) ||
    (next.spec?.ephemeralContainers ?? []).some((container) => {
      const before = old.spec?.ephemeralContainers?.find(({ name }) => name === container.name);
      return isSignificant(container as Container, before as Container | undefined, next, old);
    })
  );
}

function isSignificant(next: Container, old: Container | undefined, pod: Pod, before: Pod): boolean {
  const key = `${SECCOMP_CONTAINER}${next.name}`;
  return old === undefined || next.image !== old.image || annotation(pod, key) !== annotation(before, key);
}

function annotation({ metadata }: Pod, key: string): string | undefined {
  return metadata?.annotations?.[key];
}
