// Upstream: plugin/pkg/admission/defaulttolerationseconds, plugin/pkg/admission/nodetaint and
// plugin/pkg/admission/extendedresourcetoleration.
import { allContainers, type Node, type Pod, type PodSpec, type Toleration } from '@wherry/api';
import { type AdmissionPlugin, isCreate } from '../chain.ts';

export interface TolerationSeconds {
  readonly notReady: number;
  readonly unreachable: number;
}

const NOT_READY = 'node.kubernetes.io/not-ready';
const UNREACHABLE = 'node.kubernetes.io/unreachable';

/** Adds tolerations for not-ready and unreachable nodes, five minutes by default, to pods that have none. */
export function defaultTolerationSeconds(seconds: TolerationSeconds): AdmissionPlugin {
  const defaults = [
    { key: NOT_READY, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: seconds.notReady },
    { key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: seconds.unreachable },
  ] as const;
  return {
    name: 'DefaultTolerationSeconds',
    resources: ['/pods'],
    admit({ subresource }, pod: Pod) {
      if (subresource !== '') {
        return pod;
      }
      const tolerations = pod.spec?.tolerations ?? [];
      return withTolerations(
        pod,
        defaults.filter(({ key }) => !tolerations.some((each) => toleratesNoExecute(each, key))),
      );
    },
  };
}

function toleratesNoExecute(toleration: Toleration, key: string): boolean {
  return (
    (toleration.key === key || (toleration.key ?? '') === '') &&
    (toleration.effect === 'NoExecute' || (toleration.effect ?? '') === '')
  );
}

/** Taints new nodes as not ready, until the node lifecycle controller has seen them ready. */
export const taintNodesByCondition: AdmissionPlugin = {
  name: 'TaintNodesByCondition',
  resources: ['/nodes'],
  admit(attributes, object) {
    if (!isCreate(attributes)) {
      return object;
    }
    const node = object as Node;
    const taints = node.spec?.taints ?? [];
    return taints.some(({ key, effect }) => key === NOT_READY && effect === 'NoSchedule')
      ? node
      : { ...node, spec: { ...node.spec, taints: [...taints, { key: NOT_READY, effect: 'NoSchedule' }] } };
  },
};

/** Lets pods that request an extended resource tolerate the taint of that name. Off by default. */
export const extendedResourceToleration: AdmissionPlugin = {
  name: 'ExtendedResourceToleration',
  resources: ['/pods'],
  admit({ subresource }, pod: Pod) {
    if (subresource !== '') {
      return pod;
    }
    const tolerations = pod.spec?.tolerations ?? [];
    const missing = extendedResources(pod.spec).filter((name) => !tolerations.some((each) => isToleration(each, name)));
    return withTolerations(
      pod,
      missing.map((key) => ({ key, operator: 'Exists', effect: 'NoSchedule' })),
    );
  },
};

function extendedResources(spec: PodSpec | undefined): readonly string[] {
  const names = allContainers(spec).flatMap(({ resources }) => Object.keys(resources?.requests ?? {}));
  return [...new Set(names.filter((name) => name.includes('/') && !name.includes('kubernetes.io/')))].sort();
}

function isToleration({ key, operator, effect }: Toleration, name: string): boolean {
  return key === name && operator === 'Exists' && effect === 'NoSchedule';
}

function withTolerations(pod: Pod, added: readonly Toleration[]): Pod {
  const { spec } = pod;
  if (spec === undefined || added.length === 0) {
    return pod;
  }
  return {
    ...pod,
    spec: { ...spec, tolerations: [...(spec.tolerations ?? []), ...added.map((each) => ({ ...each }))] },
  };
}
