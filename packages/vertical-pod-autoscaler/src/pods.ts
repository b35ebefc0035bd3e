import type { Pod } from '@wherry/api';
import type { InformerOptions } from '@wherry/client';
import { pick } from '@wherry/formats';

export const BY_NAMESPACE = 'namespace';

/** Keeps only the pod fields needed for ownership, requests and health. */
export const podCache: InformerOptions<Pod> = {
  indexers: { [BY_NAMESPACE]: ({ metadata }) => [metadata.namespace ?? ''] },
  project: ({ metadata, spec, status }) => ({
    metadata: {
      ...pick(metadata, 'name', 'namespace', 'uid', 'resourceVersion', 'creationTimestamp'),
      ...pick(metadata, 'annotations', 'ownerReferences', 'deletionTimestamp'),
    },
    spec: {
      nodeName: spec?.nodeName ?? '',
      containers: (spec?.containers ?? []).map(({ name, resources = {} }) => ({ name, resources })),
    },
    status: pick(status ?? {}, 'phase', 'conditions', 'containerStatuses', 'startTime'),
  }),
};
