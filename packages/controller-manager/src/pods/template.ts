import type { Pod, PodTemplateSpec } from '@wherry/api';
import { controllerReference, type Owner } from './ownership.ts';

/**
 * The pod that a controller creates from its template (upstream's GetPodFromTemplate). The API server generates the
 * name.
 */
export function podFromTemplate(template: PodTemplateSpec, owner: Owner): Pod {
  const { labels, annotations, finalizers } = template.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      namespace: owner.namespace,
      generateName: `${owner.name}-`,
      ...(labels !== undefined && { labels }),
      ...(annotations !== undefined && { annotations }),
      ...(finalizers !== undefined && { finalizers }),
      ownerReferences: [controllerReference(owner)],
    },
    spec: template.spec ?? { containers: [] },
  };
}
