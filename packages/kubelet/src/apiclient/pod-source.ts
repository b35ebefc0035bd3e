import { type BoundPod, type Resource, resources } from '@wherry/api';
import type { Informer } from '@wherry/client';

/** This node's pods in the API: an informer, or one node's part of an informer that many nodes share. */
export type PodSource = Pick<Informer<BoundPod>, 'get' | 'list' | 'onChange' | 'synced'>;

/** The API's pods have a namespace, which `Stored` does not promise. */
export const boundPods = resources.pods as Resource<BoundPod>;
