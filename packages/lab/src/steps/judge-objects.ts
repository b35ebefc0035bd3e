// Whether objects meet a condition. Polls ask this of the present objects, and dating asks it of earlier ones.
import { type ApiObject, type EndpointSlice, isPodReady, type Node, objectKey, type Pod } from '@wherry/api';
import { unmetSpecs } from '../checks/settled.ts';
import type { Condition } from '../experiments/experiment.ts';
import { containsFields } from './contains-fields.ts';
import type { Selection } from './object-query.ts';

export function judgeNode({ node, ready }: Condition<'node'>, { status }: Node): true | string {
  const actual = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  return (actual === 'True') === ready || `${node} has Ready ${actual}`;
}

/** @param pods those that the condition selects by their namespace and labels */
export function judgePods(condition: Condition<'pods'>, pods: readonly Pod[]): true | string {
  const { ready, onNode, notOnNode, namespace = 'default' } = condition;
  if (pods.length === 0 && ready > 0) {
    return `no pod in the namespace ${namespace} has the labels ${condition.pods}`;
  }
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

export function podsOf({ namespace = 'default', pods }: Condition<'pods'>): Selection {
  return { namespace, labelSelector: pods };
}

export function slicesOf({ endpoints }: Condition<'endpoints'>): Selection {
  const [namespace = '', name = ''] = endpoints.split('/');
  return { namespace, labelSelector: `kubernetes.io/service-name=${name}` };
}

export function judgeEndpoints({ count }: Condition<'endpoints'>, slices: readonly EndpointSlice[]): true | string {
  const ready = slices
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .flatMap(({ addresses }) => addresses);
  return ready.length === count || `${ready.length} ${ready.length === 1 ? 'address' : 'addresses'}`;
}

export function judgeObject(
  { object, exists, contains = {} }: Condition<'object'>,
  found: ApiObject | undefined,
): true | string {
  if (exists === false) {
    return found === undefined || `${object} exists`;
  }
  if (found === undefined) {
    return `${object} does not exist`;
  }
  return containsFields(found, contains) || `${object} has other values`;
}

/** @param objects of the `settledResources`, each with its `kind` */
export function unmetSpecsOf(objects: readonly ApiObject[]): readonly string[] {
  const byKind = Map.groupBy(objects, ({ kind }) => kind);
  const list = <T extends ApiObject>(kind: string) => (byKind.get(kind) ?? []) as readonly ApiObject[] as readonly T[];
  return unmetSpecs({ list, get: (kind, key) => list(kind).find((object) => objectKey(object) === key) });
}
