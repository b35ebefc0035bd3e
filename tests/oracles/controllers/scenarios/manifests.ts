import { SLOW_STOP } from '../kubelet.ts';
import { type Item, rowOf } from '../objects.ts';

type Fields = Readonly<Record<string, unknown>>;

export const slowStop = { annotations: { [SLOW_STOP]: '' } };
export const stopNow = { metadata: { annotations: { [SLOW_STOP]: null } } };
export const held = { finalizers: ['example.com/hold'] };
export const released = { metadata: { finalizers: null } };

export const object = (kind: string, name: string, fields: Fields = {}, metadata: Fields = {}): Item => ({
  kind,
  metadata: { name, ...metadata },
  ...fields,
});

/** The image's name is the state that the kubelet reports; its tag tells templates apart. */
export const containers = (image: string, more: Fields = {}) => ({ containers: [{ name: 'main', image, ...more }] });
export const requesting = (requests: Fields, image = 'ready') => containers(image, { resources: { requests } });

export const pod = (name: string, app: string, spec: Fields = {}, metadata: Fields = {}): Item =>
  object('Pod', name, { spec: { ...containers('ready'), ...spec } }, { labels: { app }, ...metadata });

export const template = (app: string, image: string, spec: Fields = {}, metadata: Fields = {}) => ({
  metadata: { labels: { app }, ...metadata },
  spec: { ...containers(image), ...spec },
});

/** Its pods have the label `app` with the first 20 characters of its name. */
export function workload(kind: string, name: string, spec: Fields = {}, metadata: Fields = {}): Item {
  const app = name.slice(0, 20);
  const selector = kind === 'ReplicationController' ? { app } : { matchLabels: { app } };
  return object(kind, name, { spec: { selector, template: template(app, 'ready:1'), ...spec } }, metadata);
}

export const newImage = (image: string) => ({ spec: { template: { spec: containers(image) } } });
export const replicas = (count: number) => ({ spec: { replicas: count } });

export const ownedBy = (kind: string, name: string, more: Fields = { controller: true }) => ({
  ownerReferences: [{ apiVersion: rowOf(kind)[0], kind, name, uid: `uid:${kind}/${name}`, ...more }],
});

export function node(name: string, resources: Fields = {}, labels: Fields = {}, spec: Fields = {}): Item {
  const allocatable = { cpu: '4', memory: '8Gi', pods: '20', ...resources };
  const status = { capacity: allocatable, allocatable, conditions: [{ type: 'Ready', status: 'True' }] };
  return object('Node', name, { spec, status }, { labels: { 'kubernetes.io/hostname': name, ...labels } });
}

export const claimSpec = (storage: string, more: Fields = {}) => ({
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage } },
  ...more,
});
export const claim = (name: string, storage: string, more: Fields = {}, metadata: Fields = {}): Item =>
  object('PersistentVolumeClaim', name, { spec: claimSpec(storage, more) }, metadata);

export const service = (name: string, spec: Fields, metadata: Fields = {}): Item =>
  object('Service', name, { spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } }, metadata);
