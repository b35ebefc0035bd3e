import type { DaemonSet, NodeAffinity, Pod } from '@wherry/api';
import type { Owner } from '../../pods/ownership.ts';
import { podFromTemplate } from '../../pods/template.ts';
import { daemonTolerations } from './placement.ts';

export const REVISION_LABEL = 'controller-revision-hash';
const GENERATION_LABEL = 'pod-template-generation';
const GENERATION_ANNOTATION = 'deprecated.daemonset.template.generation';

/** The daemon pod for one node. Its node affinity pins it to that node. */
export function daemonPod(set: DaemonSet, owner: Owner, hash: string, node: string): Pod {
  const template = set.spec?.template ?? {};
  const pod = podFromTemplate(template, owner);
  const generation = set.metadata?.annotations?.[GENERATION_ANNOTATION];
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      labels: {
        ...pod.metadata?.labels,
        [REVISION_LABEL]: hash,
        ...(generation !== undefined && { [GENERATION_LABEL]: generation }),
      },
    },
    spec: {
      ...(pod.spec ?? { containers: [] }),
      tolerations: daemonTolerations(template),
      affinity: { ...template.spec?.affinity, nodeAffinity: pinTo(node, template.spec?.affinity?.nodeAffinity) },
    },
  };
}

/** Whether the pod is of the current template: by its hash, or else by its template generation (upstream's IsPodUpdated). */
export function isPodUpdated(set: DaemonSet, hash: string, { metadata }: Pod): boolean {
  const generation = set.metadata?.annotations?.[GENERATION_ANNOTATION];
  const { labels = {} } = metadata ?? {};
  return labels[REVISION_LABEL] === hash || (generation !== undefined && labels[GENERATION_LABEL] === generation);
}

/** Replaces the required terms: the controller has already checked that the node matches them. */
function pinTo(node: string, affinity: NodeAffinity | undefined): NodeAffinity {
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }];
  return { ...affinity, requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] } };
}
