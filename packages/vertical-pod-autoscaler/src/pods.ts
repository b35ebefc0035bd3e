import type { Pod } from '@wherry/api';
import type { InformerOptions } from '@wherry/client';

export const BY_NAMESPACE = 'namespace';

/** Keeps only the pod fields needed for ownership, requests and health. */
export const podCache: InformerOptions<Pod> = {
  indexers: { [BY_NAMESPACE]: ({ metadata }) => [metadata.namespace ?? ''] },
  project: ({ metadata, spec, status }) => {
    const { name, namespace = '', uid, resourceVersion, creationTimestamp } = metadata;
    const { annotations, ownerReferences, deletionTimestamp } = metadata;
    const { phase, conditions, containerStatuses, startTime } = status ?? {};
    return {
      metadata: {
        ...{ name, namespace, uid, resourceVersion, creationTimestamp },
        ...(annotations && { annotations }),
        ...(ownerReferences && { ownerReferences }),
        ...(deletionTimestamp && { deletionTimestamp }),
      },
      spec: {
        nodeName: spec?.nodeName ?? '',
        containers: (spec?.containers ?? []).map(({ name: container, resources = {} }) => ({
          name: container,
          resources,
        })),
      },
      status: {
        ...(phase && { phase }),
        ...(conditions && { conditions }),
        ...(containerStatuses && { containerStatuses }),
        ...(startTime && { startTime }),
      },
    };
  },
};
