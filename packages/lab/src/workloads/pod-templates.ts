// The kinds whose pods are meant to keep running.
import { type ApiObject, type Deployment, isPodReady, type Pod, type PodTemplateSpec } from '@wherry/api';
import { isCustomApiVersion } from '../experiments/check-names.ts';

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Pod'];

/** @returns undefined for anything but a workload */
export function templateOf(object: ApiObject): PodTemplateSpec | undefined {
  if (isCustomApiVersion(object.apiVersion ?? '') || !workloadKinds.includes(object.kind ?? '')) {
    return undefined;
  }
  if (object.kind !== 'Pod') {
    return (object as Deployment).spec?.template ?? {};
  }
  const pod = object as Pod;
  return (pod.spec?.restartPolicy ?? 'Always') === 'Always' ? pod : undefined;
}

export const countsAsReady = (pod: Pod): boolean => isPodReady(pod) && pod.metadata?.deletionTimestamp === undefined;
