// Whether objects meet a condition. Polls ask this of the present objects, and dating asks it of earlier ones.
import { type ApiObject, type EndpointSlice, isPodReady, type Node, objectKey, type Pod } from '@wherry/api';
import { unmetSpecs } from '../checks/settled.ts';
import type { ConditionOn } from '../experiments/experiment.ts';
import { containsFields } from './contains-fields.ts';

export function judgeNode({ node, ready }: ConditionOn<'node'>, { status }: Node): true | string {
  const actual = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  return (actual === 'True') === ready || `${node} has Ready ${actual}`;
}

/** @param pods those that the condition selects by their namespace and labels */
export function judgePods(condition: ConditionOn<'pods'>, pods: readonly Pod[]): true | string {
  const { ready, onNode, notOnNode, namespace = 'default' } = condition;
  if (pods.length === 0 && ready > 0) return `no pod in the namespace ${namespace} has the labels ${condition.pods}`;
  const found = pods
    .filter(isPodReady)
    .filter(
      ({ spec, metadata }) =>
        metadata?.deletionTimestamp === undefined &&
        (onNode === undefined || spec?.nodeName === onNode) &&
        (notOnNode === undefined || spec?.nodeName !== notOnNode),
    );
  return (
    found.length === ready ||
    `${found.length} of ${pods.length} pods are ready${(onNode ?? notOnNode) === undefined ? '' : ' there'}`
  );
}

/** @param service `namespace/name` */
export function slicesOf(service: string): { readonly namespace: string; readonly labelSelector: string } {
  const [namespace = '', name = ''] = service.split('/');
  return { namespace, labelSelector: `kubernetes.io/service-name=${name}` };
}

export function judgeEndpoints({ count }: ConditionOn<'endpoints'>, slices: readonly EndpointSlice[]): true | string {
  const ready = slices
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .flatMap(({ addresses }) => addresses);
  return ready.length === count || `${ready.length} ${ready.length === 1 ? 'address' : 'addresses'}`;
}

export function judgeObject(
  { object, exists, contains = {} }: ConditionOn<'object'>,
  found: ApiObject | undefined,
): true | string {
  if (exists === false) return found === undefined || `${object} exists`;
  if (found === undefined) return `${object} does not exist`;
  return containsFields(found, contains) || `${object} has other values`;
}

/** @param objects of the `settledResources`, each with its `kind` */
export function unmetSpecsOf(objects: readonly ApiObject[]): readonly string[] {
  const byKind = Map.groupBy(objects, ({ kind }) => kind);
  const list = <T extends ApiObject>(kind: string) => (byKind.get(kind) ?? []) as readonly ApiObject[] as readonly T[];
  return unmetSpecs({ list, get: (kind, key) => list(kind).find((object) => objectKey(object) === key) });
}
