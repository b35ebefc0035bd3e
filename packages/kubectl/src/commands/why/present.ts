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
import {
  type FindWarning,
  troublesOfClaims,
  troublesOfConditions,
  troublesOfPods,
  troublesOfService,
  troublesOfWorkload,
  warningsIn,
} from './troubles.ts';

const WORKLOADS = ['deployments.apps', 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'];

/** Returns one sentence for each thing that is wrong with the object now. */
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

  /** The scheduler says only that a claim is unbound. The claim's events say why. */
  const claimTroubles = async (pods: readonly Pod[], warning: FindWarning): Promise<readonly string[]> => {
    const waiting = pods.filter(({ spec }) => !spec?.nodeName && spec?.volumes !== undefined);
    const claims = waiting.length === 0 ? [] : (await client.list(resources.persistentvolumeclaims, scope)).items;
    return troublesOfClaims(waiting, claims, warning);
  };
  const ofPods = async (pods: readonly Pod[]): Promise<readonly string[]> => {
    const warning = await warnings();
    return [...troublesOfPods(pods, warning), ...(await claimTroubles(pods, warning))];
  };

  const kind = `${resource.resource}.${resource.group}`;
  if (kind === 'pods.') {
    // What keeps it from a node is told with the scheduler's attempts.
    return (object as Pod).spec?.nodeName ? ofPods([object]) : claimTroubles([object], await warnings());
  }
  if (kind === 'services.') {
    const matchLabels = (object as Service).spec?.selector;
    if (matchLabels === undefined || Object.keys(matchLabels).length === 0) {
      return [];
    }
    const pods = await podsOf({ matchLabels });
    return [...troublesOfService(object, pods), ...(await ofPods(pods))];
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
  return [...troublesOfWorkload(resource.kind, object, pods, warning), ...(await claimTroubles(pods, warning))];
}
