// The kinds whose pods are meant to keep running.
import { type ApiObject, type Deployment, isPodReady, type Pod, type PodTemplateSpec } from '@wherry/api';
import { isCustomApiVersion } from '../experiments/check-names.ts';
import { ZONE_LABEL } from '../steps/nodes.ts';

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';
/** With this annotation of hollow nodes, a pod's containers only pretend to run. */
export const EXIT_CODE_ANNOTATION = 'hollow.wherry.io/exit-code';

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

export const isPretended = ({ metadata }: PodTemplateSpec): boolean =>
  metadata?.annotations?.[EXIT_CODE_ANNOTATION] !== undefined;

/** Older manifests and cloud drivers have other names for the zone's label. */
export const topologyKeyOf = (key: string): string =>
  /^(failure-domain|topology)\.\S+\/zone$/.test(key) ? ZONE_LABEL : key;
