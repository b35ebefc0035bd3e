// Reads what `troubles.ts` needs to know of an object.
import {
  type ApiObject,
  compileLabelSelector,
  controllerOf,
  formatLabelFilter,
  type LabelSelector,
  type PersistentVolumeClaim,
  type Pod,
  type Resource,
  resources,
  type Service,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { troublesOfConditions, troublesOfPods, troublesOfService, warningsIn } from './troubles.ts';

const WORKLOADS = ['deployments.apps', 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'];

/** One sentence for each thing that is wrong with the object now. */
export async function presentTroubles(
  client: ApiClient,
  resource: Resource,
  object: ApiObject,
): Promise<readonly string[]> {
  const scope = { namespace: object.metadata?.namespace ?? '' };
  const warnings = async () =>
    warningsIn((await client.list(resources.events, { ...scope, fieldSelector: 'type=Warning' })).items);
  const podsOf = async (selector: LabelSelector | undefined): Promise<readonly Pod[]> =>
    (await client.list(resources.pods, { ...scope, labelSelector: formatLabelFilter(compileLabelSelector(selector)) }))
      .items;

  const kind = `${resource.resource}.${resource.group}`;
  if (kind === 'pods.') {
    // What keeps it from a node is told with the scheduler's attempts.
    return (object as Pod).spec?.nodeName ? troublesOfPods([object], await warnings()) : [];
  }
  if (kind === 'services.') {
    const matchLabels = (object as Service).spec?.selector;
    if (matchLabels === undefined || Object.keys(matchLabels).length === 0) {
      return [];
    }
    const pods = await podsOf({ matchLabels });
    return [...troublesOfService(object, pods), ...troublesOfPods(pods, await warnings())];
  }
  if (kind === 'persistentvolumeclaims.' && (object as PersistentVolumeClaim).status?.phase === 'Pending') {
    const message = (await warnings())(object, /./);
    return [`It has no volume${message === undefined ? ' yet' : `: ${message}`}`];
  }
  if (!WORKLOADS.includes(kind)) {
    return troublesOfConditions(object);
  }
  const { spec } = object as { readonly spec?: { readonly selector?: LabelSelector } };
  const pods = (await podsOf(spec?.selector)).filter(({ metadata }) => controllerOf(metadata) !== undefined);
  const warning = await warnings();
  // Only a ReplicaSet and a Deployment have a condition for it.
  const refusal = pods.length === 0 && kind !== 'replicasets.apps' ? warning(object, /^FailedCreate:/) : undefined;
  return [
    ...troublesOfConditions(object),
    ...(refusal === undefined ? [] : [refusal]),
    ...troublesOfPods(pods, warning),
  ];
}
