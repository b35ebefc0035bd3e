import type { Container, Pod } from '@wherry/api';

type Containers = readonly Pick<Container, 'name' | 'image'>[];

/** Whether an update adds a container or changes an image. Other updates of a running pod are not checked. */
export function isSignificantUpdate({ spec }: Pod, { spec: old }: Pod): boolean {
  return (
    hasNewImage(spec?.containers, old?.containers) ||
    hasNewImage(spec?.initContainers, old?.initContainers) ||
    hasNewImage(spec?.ephemeralContainers, old?.ephemeralContainers)
  );
}

function hasNewImage(next: Containers = [], old: Containers = []): boolean {
  return next.some(({ name, image }) => !old.some((before) => before.name === name && before.image === image));
}
