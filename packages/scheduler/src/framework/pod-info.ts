import {
  compileLabelSelector,
  controllerOf,
  formatLabelFilter,
  type LabelFilter,
  type Labels,
  labelsMatch,
  objectKey,
  type Pod,
  type PodAffinity,
  type PodAffinityTerm,
  podRequests,
  type ResourceAmounts,
  type Stored,
  type Toleration,
} from '@wherry/api';

/** The requests assumed for scoring if a container sets none, so that such pods are spread too. */
const DEFAULT_REQUESTS: ResourceAmounts = { cpu: 100, memory: 200 * 1024 * 1024 };

export interface HostPort {
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

export interface AffinityTerm {
  readonly filter: LabelFilter;
  /** The namespaces that the term lists; the pod's own if it has neither a list nor a namespaceSelector. */
  readonly namespaces: ReadonlySet<string>;
  readonly namespaceFilter: LabelFilter | undefined;
  /** A key for the term's selection: terms with equal keys match the same pods. */
  readonly selectionKey: string;
  readonly topologyKey: string;
  /** 0 for required terms. */
  readonly weight: number;
}

export interface PodAffinities {
  readonly required: readonly AffinityTerm[];
  readonly preferred: readonly AffinityTerm[];
}

/** A pod's scheduling data, computed once for each version. CPU is in millicores, other resources in base units. */
export interface PodInfo {
  /** Replaced by newer versions that give the same data, since their conditions and start time are read too. */
  pod: Stored<Pod>;
  /** `namespace/name`. */
  readonly key: string;
  readonly uid: string;
  readonly namespace: string;
  readonly schedulerName: string;
  readonly labels: Labels | undefined;
  readonly priority: number;
  readonly cpu: number;
  readonly memory: number;
  readonly ephemeralStorage: number;
  /** Every other requested resource. */
  readonly extended: readonly (readonly [name: string, amount: number])[];
  readonly nonZeroCpu: number;
  readonly nonZeroMemory: number;
  readonly hostPorts: readonly HostPort[];
  readonly tolerations: readonly Toleration[];
  readonly affinity: PodAffinities;
  readonly antiAffinity: PodAffinities;
  readonly terminating: boolean;
  readonly controllerUid: string | undefined;
}

/** What selectors and affinity terms can see of a pod. */
export type PodTraits = Pick<PodInfo, 'namespace' | 'labels' | 'terminating'>;

const NO_AFFINITY: PodAffinities = { required: [], preferred: [] };
const NO_EXTENDED: PodInfo['extended'] = [];
const NO_PORTS: readonly HostPort[] = [];
const NO_TOLERATIONS: readonly Toleration[] = [];

export function newPodInfo(pod: Stored<Pod>): PodInfo {
  const { spec, metadata } = pod;
  const requests = podRequests(pod);
  const nonZero = podRequests(pod, { missing: DEFAULT_REQUESTS });
  const namespace = metadata.namespace ?? '';
  const affinity = compileAffinities(spec?.affinity?.podAffinity, namespace);
  const antiAffinity = compileAffinities(spec?.affinity?.podAntiAffinity, namespace);
  const extended = Object.entries(requests).filter(
    ([name, amount]) => amount > 0 && name !== 'cpu' && name !== 'memory' && name !== 'ephemeral-storage',
  );
  return {
    pod,
    key: objectKey(pod),
    uid: metadata.uid,
    namespace,
    schedulerName: spec?.schedulerName ?? 'default-scheduler',
    labels: metadata.labels,
    priority: spec?.priority ?? 0,
    cpu: requests['cpu'] ?? 0,
    memory: requests['memory'] ?? 0,
    ephemeralStorage: requests['ephemeral-storage'] ?? 0,
    extended: extended.length === 0 ? NO_EXTENDED : extended,
    nonZeroCpu: nonZero['cpu'] ?? 0,
    nonZeroMemory: nonZero['memory'] ?? 0,
    hostPorts: hostPortsOf(pod),
    tolerations: spec?.tolerations ?? NO_TOLERATIONS,
    affinity,
    antiAffinity,
    terminating: metadata.deletionTimestamp !== undefined,
    controllerUid: controllerOf(metadata)?.uid,
  };
}

/** Normalizes an image name as nodes list it, by adding `:latest` if it has no tag. */
export function imageName(image = ''): string {
  return image.lastIndexOf(':') <= image.lastIndexOf('/') ? `${image}:latest` : image;
}

function hostPortsOf(pod: Stored<Pod>): readonly HostPort[] {
  const sidecars = pod.spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? [];
  const ports = [...sidecars, ...(pod.spec?.containers ?? [])].flatMap((container) =>
    (container.ports ?? []).flatMap(({ hostPort = 0, hostIP, protocol }) =>
      hostPort > 0 ? [{ ip: hostIP || '0.0.0.0', protocol: protocol ?? 'TCP', port: hostPort }] : [],
    ),
  );
  return ports.length === 0 ? NO_PORTS : ports;
}

function compileAffinities(affinity: PodAffinity | undefined, namespace: string): PodAffinities {
  if (affinity === undefined) {
    return NO_AFFINITY;
  }
  return {
    required: (affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) =>
      compileTerm(term, namespace, 0),
    ),
    preferred: (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) =>
      compileTerm(podAffinityTerm, namespace, weight),
    ),
  };
}

function compileTerm(term: PodAffinityTerm, namespace: string, weight: number): AffinityTerm {
  const named = term.namespaces ?? [];
  const own = named.length === 0 && term.namespaceSelector === undefined;
  const filter = compileLabelSelector(term.labelSelector);
  const namespaces = own ? [namespace] : named.toSorted();
  const namespaceFilter = term.namespaceSelector && compileLabelSelector(term.namespaceSelector);
  const selectionKey = `${namespaces.join()}${namespaceFilter ? ` in ${filterKey(namespaceFilter)}` : ''} / ${filterKey(filter)}`;
  return {
    filter,
    namespaces: new Set(namespaces),
    namespaceFilter,
    selectionKey,
    topologyKey: term.topologyKey,
    weight,
  };
}

/** A key that two filters share only if they match the same labels. */
export function filterKey(filter: LabelFilter): string {
  return filter.nothing ? '<nothing>' : formatLabelFilter(filter);
}

/** Whether the term's namespaces and selector match the pod, regardless of topology. */
export function termMatches(
  term: AffinityTerm,
  pod: PodTraits,
  namespaceLabels: (namespace: string) => Labels | undefined,
): boolean {
  const inScope =
    term.namespaces.has(pod.namespace) ||
    (term.namespaceFilter !== undefined && labelsMatch(term.namespaceFilter, namespaceLabels(pod.namespace) ?? {}));
  return inScope && labelsMatch(term.filter, pod.labels);
}
