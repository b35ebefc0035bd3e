import type { Container, PodSpec } from '@wherry/api';

export const containerLists = ['initContainers', 'containers', 'ephemeralContainers'] as const;

/** Each container of a pod, with its field path below that of the spec. */
export function containersWithPaths(
  spec: PodSpec | undefined,
  specPath: string,
): readonly { readonly container: Container; readonly path: string }[] {
  return containerLists.flatMap((list) =>
    (spec?.[list] ?? []).map((container, index) => ({ container, path: `${specPath}.${list}[${index}]` })),
  );
}
