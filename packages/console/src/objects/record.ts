import {
  type ApiObject,
  type Deployment,
  type EndpointSlice,
  type Event,
  getCondition,
  groupVersion,
  isPodReady,
  type Node,
  type Pod,
  qualified,
  type Resource,
  type Secret,
  type Service,
} from '@wherry/api';
import type { Endpoint, Item } from '../view/view.ts';

/** One version of an object: its text, and the few facts that the map needs without parsing it. */
export interface ObjectRecord {
  readonly item: Item;
  readonly resource: Resource;
  readonly revision: number;
  /** The JSON leaves out managedFields and a Secret's values. */
  readonly json: string;
  readonly uid: string;
  /** The UID of its first owner; for an Event, of the object that it is about. */
  readonly parent?: string | undefined;
  readonly node?: string | undefined;
  /** Only the record of an EndpointSlice has this field. */
  readonly slice?: { readonly service: string; readonly endpoints: readonly Endpoint[] };
}

/** The objects of a cluster at one revision, by key. */
export type Objects = ReadonlyMap<string, ObjectRecord>;

type Status = Pick<Item, 'status' | 'tone'>;

export const keyOf = (resource: string, namespace: string, name: string): string => `${resource}/${namespace}/${name}`;

export function toRecord(resource: Resource, object: ApiObject): ObjectRecord {
  const { name = '', namespace = '', uid = '', resourceVersion, ownerReferences } = object.metadata ?? {};
  const type = qualified(resource);
  const shown = presentable(resource, object);
  return {
    item: { key: keyOf(type, namespace, name), kind: resource.kind, namespace, name, ...statusOf(type, object) },
    resource,
    revision: Number(resourceVersion),
    json: JSON.stringify(type === 'secrets' ? withoutValues(shown) : shown),
    uid,
    parent: type === 'events' ? (object as Event).involvedObject?.uid : ownerReferences?.[0]?.uid,
    node: type === 'pods' ? (object as Pod).spec?.nodeName : undefined,
    ...(type === 'endpointslices.discovery.k8s.io' && { slice: sliceOf(object as EndpointSlice, namespace) }),
  };
}

/** Returns the object as `kubectl get -o yaml` shows it. */
export function presentable(resource: Resource, object: ApiObject): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata ?? {};
  return { apiVersion: groupVersion(resource), kind: resource.kind, ...object, metadata };
}

/** Annotations are hidden too, because `kubectl apply` copies the values into one. */
function withoutValues({ data, ...secret }: Secret): Secret {
  const hidden = (values: object) => Object.fromEntries(Object.keys(values).map((name) => [name, '(hidden)']));
  const annotations = secret.metadata?.annotations;
  const metadata = { ...secret.metadata, ...(annotations && { annotations: hidden(annotations) }) };
  return { ...secret, metadata, ...(data && { data: hidden(data) }) };
}

const sliceOf = ({ metadata, endpoints }: EndpointSlice, namespace: string) => ({
  service: keyOf('services', namespace, metadata?.labels?.['kubernetes.io/service-name'] ?? ''),
  endpoints: (endpoints ?? []).map(({ targetRef, conditions }) => ({
    ...(targetRef?.kind === 'Pod' && { pod: keyOf('pods', namespace, targetRef.name ?? '') }),
    ready: conditions?.ready !== false,
  })),
});

function statusOf(type: string, object: ApiObject): Status {
  if (object.metadata?.deletionTimestamp !== undefined) {
    return { status: 'Terminating', tone: 'busy' };
  }
  switch (type) {
    case 'pods':
      return podStatus(object);
    case 'nodes':
      return nodeStatus(object);
    case 'services': {
      const { type = '', clusterIP = '', ports = [] } = (object as Service).spec ?? {};
      const numbers = ports.map(({ port, nodePort }) => (nodePort === undefined ? port : `${port}:${nodePort}`));
      return { status: `${type} ${clusterIP} ${[...new Set(numbers)].join(',')}`, tone: 'idle' };
    }
    case 'events': {
      const { type, reason, message, count = 1, lastTimestamp, eventTime, metadata } = object as Event;
      const time = (lastTimestamp ?? eventTime ?? metadata?.creationTimestamp ?? '').slice(11, 19);
      const status = `${time} ${reason}${count > 1 ? ` (×${count})` : ''}: ${message}`;
      return { status, tone: type === 'Warning' ? 'bad' : 'idle' };
    }
    case 'deployments.apps':
    case 'replicasets.apps':
    case 'replicationcontrollers':
    case 'statefulsets.apps': {
      const { spec, status } = object as Deployment;
      const ready = status?.readyReplicas ?? 0;
      const wanted = spec?.replicas ?? 0;
      return { status: `${ready}/${wanted} ready`, tone: ready === wanted ? 'good' : 'busy' };
    }
    default:
      return { status: '', tone: 'idle' };
  }
}

function podStatus(pod: Pod): Status {
  const { phase = 'Pending', reason, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  if (phase === 'Succeeded') {
    return { status: 'Completed', tone: 'idle' };
  }
  if (phase === 'Failed') {
    return { status: reason ?? 'Failed', tone: 'bad' };
  }
  if (isPodReady(pod)) {
    return { status: 'Running', tone: 'good' };
  }
  const states = [...initContainerStatuses, ...containerStatuses].flatMap(({ state }) => state ?? []);
  const failed = states.find(({ terminated }) => terminated !== undefined && terminated.exitCode !== 0)?.terminated;
  if (failed !== undefined) {
    return { status: failed.reason ?? 'Error', tone: 'bad' };
  }
  const waiting = states.find((state) => state.waiting !== undefined)?.waiting;
  const status = waiting?.reason ?? (phase === 'Running' ? 'NotReady' : phase);
  return { status, tone: /BackOff|Err|Invalid/.test(status) ? 'bad' : 'busy' };
}

function nodeStatus({ spec, status }: Node): Status {
  const isReady = getCondition(status?.conditions, 'Ready')?.status === 'True';
  const taints = new Set((spec?.taints ?? []).map(({ key }) => key?.replace('node.kubernetes.io/', '')));
  const text = `${isReady ? 'Ready' : 'NotReady'}${taints.size === 0 ? '' : `, tainted ${[...taints].join(', ')}`}`;
  return { status: text, tone: isReady ? (spec?.unschedulable ? 'busy' : 'good') : 'bad' };
}
