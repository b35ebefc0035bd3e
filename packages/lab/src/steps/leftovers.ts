// On a cluster that outlives a run, the objects that the run's `apply` steps create are marked, and its next run removes
// them first. Otherwise that run would find its work done, and measure nothing.
import { type ApiObject, ignoreErrors, isNotFound, type Resource } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { allSteps, type Experiment } from '../experiments/experiment.ts';
import { knownResourceOf, placeOf } from './objects.ts';

/** Its value is the experiment's name. */
const CREATED_BY = 'lab.wherry.io/created-by';

/** An object that was there before the experiment first ran is its user's, and gets no mark. */
export async function withMark(
  client: ApiClient,
  resource: Resource,
  object: ApiObject,
  experiment: string,
  signal: AbortSignal,
): Promise<ApiObject> {
  const existing = await current(client, resource, object, signal);
  const mark = existing === undefined ? experiment : existing.metadata?.annotations?.[CREATED_BY];
  if (mark === undefined) {
    return object;
  }
  const annotations = { ...object.metadata?.annotations, [CREATED_BY]: mark };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/**
 * Deletes the marked objects of this experiment with their dependents. Call it until it returns true.
 * @returns otherwise, one that is still there
 */
export async function removeLeftovers(
  client: ApiClient,
  { name: experiment, steps }: Pick<Experiment, 'name' | 'steps'>,
  signal: AbortSignal,
): Promise<true | string> {
  const objects = allSteps(steps).flatMap((step) => (step.kind === 'apply' ? step.objects : []));
  let remaining: string | undefined;
  for (const object of objects.toReversed()) {
    const resource = await knownResourceOf(client, object, signal);
    const { metadata } = (resource && (await current(client, resource, object, signal))) ?? {};
    if (resource === undefined || metadata?.annotations?.[CREATED_BY] !== experiment) {
      continue;
    }
    const { name = '', uid = '', deletionTimestamp } = metadata;
    remaining = `${object.kind} ${name}, which an earlier run of this experiment created, is still being deleted`;
    if (deletionTimestamp === undefined) {
      const options = { ...placeOf(resource, object), preconditions: { uid }, signal };
      await client
        .delete(resource, name, { ...options, propagationPolicy: 'Foreground' })
        .catch(ignoreErrors(isNotFound));
    }
  }
  return remaining ?? true;
}

async function current(
  client: ApiClient,
  resource: Resource,
  object: ApiObject,
  signal: AbortSignal,
): Promise<ApiObject | undefined> {
  const name = object.metadata?.name;
  // A Binding is never stored, and a name with a variable is not known before the run.
  if (name === undefined || object.kind === 'Binding' || name.includes('{{')) {
    return undefined;
  }
  return await client.get(resource, name, { ...placeOf(resource, object), signal }).catch(ignoreErrors(isNotFound));
}
