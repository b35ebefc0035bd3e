import type { Pod } from '@wherry/api';
import type { Informer } from '@wherry/client';

/** This node's pods in the API: an informer, or one node's part of an informer that many nodes share. */
export type PodSource = Pick<Informer<Pod>, 'get' | 'list' | 'onChange' | 'synced'>;
