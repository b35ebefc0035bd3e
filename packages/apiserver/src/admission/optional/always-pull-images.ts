// Upstream: plugin/pkg/admission/alwayspullimages.
import { allContainers, fieldErrorText, forbidden, notSupported, type Pod } from '@wherry/api';
import { type AdmissionAttributes, displayName, type PluginHooks } from '../chain.ts';
import { containerLists, containersWithPaths } from './container-paths.ts';

/** Keeps a pod from using an image that another has pulled with its credentials. */
export const alwaysPullImages: PluginHooks = {
  resources: ['/pods'],
  admit(attributes, pod: Pod) {
    if (pod.spec === undefined || !hasNewImage(attributes, pod)) {
      return pod;
    }
    const spec = { ...pod.spec };
    for (const list of containerLists) {
      const containers = spec[list];
      if (containers) {
        spec[list] = containers.map((container) => ({ ...container, imagePullPolicy: 'Always' }));
      }
    }
    spec.volumes &&= spec.volumes.map((volume) =>
      volume.image ? { ...volume, image: { ...volume.image, pullPolicy: 'Always' } } : volume,
    );
    return { ...pod, spec };
  },
  // A webhook may have changed the pod since.
  validate(attributes) {
    const pod: Pod | undefined = attributes.object;
    if (pod === undefined || !hasNewImage(attributes, pod)) {
      return;
    }
    const check = (path: string, policy: string | undefined): void => {
      if (policy === 'Always') {
        return;
      }
      throw forbidden(
        attributes.storedKind,
        displayName(attributes),
        fieldErrorText(notSupported(path, policy, ['Always'])),
      );
    };
    for (const { container, path } of containersWithPaths(pod.spec, 'spec')) {
      check(`${path}.imagePullPolicy`, container.imagePullPolicy);
    }
    for (const [index, { image }] of (pod.spec?.volumes ?? []).entries()) {
      if (image) {
        check(`spec.volumes[${index}].image.pullPolicy`, image.pullPolicy);
      }
    }
  },
};

function hasNewImage({ subresource, old }: AdmissionAttributes, pod: Pod): boolean {
  if (subresource !== '') {
    return false;
  }
  const known = new Set(allContainers((old as Pod | undefined)?.spec).map(({ image }) => image));
  return allContainers(pod.spec).some(({ image }) => !known.has(image));
}
