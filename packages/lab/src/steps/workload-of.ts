import { type ApiObject, controllerOf, objectKey } from '@wherry/api';

/** Such as `Deployment default/web`. */
export const labelOf = (kind: string | undefined, object: ApiObject): string => `${kind} ${objectKey(object)}`;

/** The workload of a pod or a ReplicaSet, as `labelOf` names it. One without a controller is its own. */
export function workloadOf(kind: 'Pod' | 'ReplicaSet', object: ApiObject): string {
  const { namespace, labels } = object.metadata ?? {};
  const owner = controllerOf(object.metadata);
  if (owner === undefined) {
    return labelOf(kind, object);
  }
  const suffix = `-${labels?.['pod-template-hash']}`;
  const isOfDeployment = owner.kind === 'ReplicaSet' && owner.name.endsWith(suffix);
  return isOfDeployment
    ? `Deployment ${namespace}/${owner.name.slice(0, -suffix.length)}`
    : `${owner.kind} ${namespace}/${owner.name}`;
}
