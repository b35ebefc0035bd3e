import type { Pod, PodTemplateSpec } from '@wherry/api';
import { controllerReference, type Owner } from './ownership.ts';

/** A pod as a controller creates it from its template; the server makes the name unique. */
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
