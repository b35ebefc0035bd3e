import { changeScenarios } from '../../changes.ts';
import { claim, containers, node, object, pod, requesting, service, template, workload } from '../manifests.ts';
import { using, volume } from '../volumes.ts';
import {
  annotations,
  apart,
  created,
  deleted,
  each,
  fields,
  labels,
  reowned,
  resized,
  specs,
  states,
  statuses,
  stranger,
} from './edits.ts';

const ZONE = 'topology.kubernetes.io/zone';
const HOST = 'kubernetes.io/hostname';
const MANAGED = 'volumes.kubernetes.io/controller-managed-attach-detach';
const taint = (effect: string) => [{ key: 'special', effect }];

/** A DaemonSet, and a Service of its pods. */
const daemons = (name: string) => {
  const [a, b] = ['a', 'b'].map((own) => `Node/${name}.${own}`);
  const pods = template('web', 'ready:1', { nodeSelector: { role: 'web' } });
  return {
    objects: [
      [stranger, node(`${name}.a`, {}, { role: 'web', [ZONE]: 'a' }), node(`${name}.b`, {}, { [ZONE]: 'b' })],
      [workload('DaemonSet', 'web', { template: pods }), service('web', { trafficDistribution: 'PreferSameZone' })],
    ],
    until: ['DaemonSet web:status.numberReady=1'],
    changes: [
      ...specs('DaemonSet/web', {
        minReadySeconds: 3600,
        revisionHistoryLimit: 0,
        updateStrategy: each({ type: 'OnDelete' }, { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }),
        template: { spec: containers('ready:2') },
      }),
      ...statuses('DaemonSet/web', { numberReady: 7 }),
      ...deleted('DaemonSet/web', 'Orphan', 'Held'),
      ...labels('Pod/web-*', { app: null, 'controller-revision-hash': null, 'pod-template-generation': null }),
      ...states('Pod/web-*', 'unready', 'exit-1'),
      ...reowned('Pod/web-*').slice(0, 1),
      ...deleted('Pod/web-*', 'Held'),
      ...deleted('ControllerRevision/web-*'),
      ...fields('ControllerRevision/web-*', { revision: 7, metadata: { ownerReferences: null } }),
      ...labels('ControllerRevision/web-*', { app: null }),
      ...labels(a, { role: null, [ZONE]: each(null, 'c'), 'kubernetes.io/os': 'linux' }),
      ...labels(b, { role: 'web' }),
      ...specs(a, { unschedulable: true, taints: each(taint('NoSchedule'), taint('NoExecute')) }),
      ...specs(b, { taints: [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }] }),
      ...annotations(b, { 'node.alpha.kubernetes.io/ttl': each(null, '7') }),
      ...statuses(b, {
        conditions: [
          { type: 'Ready', status: 'True' },
          { type: 'DiskPressure', status: 'True' },
        ],
      }),
      ...deleted(b),
    ],
  };
};

/** One pod for each filter plugin that it waits for. No change leaves a pod a choice of nodes. */
const waiting = (name: string) => {
  const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((own) => `${name}.${own}`);
  const on = (host: string) => ({ nodeSelector: { [HOST]: host } });
  const term = (type: string, app: string, topologyKey = 'room') => ({
    affinity: {
      [type]: {
        requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector: { matchLabels: { app } } }],
      },
    },
  });
  const spread = (app: string, topologyKey: string, nodeTaintsPolicy: string) => {
    const constraint = { maxSkew: 1, topologyKey, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy };
    const everyNode = { labelSelector: { matchLabels: { app } }, nodeAffinityPolicy: 'Ignore' };
    return pod(`${app}-2`, app, { ...on(a), topologySpreadConstraints: [{ ...constraint, ...everyNode }] });
  };
  const port = containers('ready', { ports: [{ containerPort: 80, hostPort: 80 }] });
  const placed = (own: string, app = own, spec = {}) => pod(own, app, { nodeName: a, ...spec });
  const pending = [
    pod('large', 'a', { ...on(a), ...requesting({ cpu: '3' }) }),
    pod('port', 'a', { ...on(a), ...port }),
    pod('intolerant', 'a', on(b)),
    pod('cordoned', 'a', on(c)),
    pod('selecting', 'a', { nodeSelector: { disk: 'ssd' } }),
    pod('near', 'a', { ...on(a), ...term('podAffinity', 'friend') }),
    pod('apart', 'a', { ...on(a), ...term('podAntiAffinity', 'foe') }),
    pod('shunned', 'shunned', on(a)),
    spread('zones', ZONE, 'Ignore'),
    spread('racks', 'rack', 'Honor'),
  ];
  return {
    objects: [
      [
        node(a, { pods: '30' }, { [ZONE]: 'a', rack: 'a', room: 'a' }),
        node(b, {}, { [ZONE]: 'b' }, { taints: taint('NoSchedule') }),
        node(c, {}, {}, { unschedulable: true }),
        node(d, {}, { rack: 'd' }),
        placed('hog', 'a', requesting({ cpu: '3' })),
        placed('listener', 'a', port),
        placed('idle'),
        placed('foe'),
        placed('shunning', 'a', term('podAntiAffinity', 'shunned', HOST)),
        placed('zones-1', 'zones'),
        placed('racks-1', 'racks'),
      ],
      pending,
    ],
    until: pending.map(({ metadata }) => `Pod ${metadata.name}:status.conditions.PodScheduled.reason=Unschedulable`),
    changes: [
      ...['Pod/hog', 'Pod/listener', 'Pod/foe', 'Pod/zones-1', `Node/${b}`].flatMap((one) => deleted(one)),
      ...apart(deleted('Pod/shunning'), 'deleted'),
      ...apart(labels('Pod/shunned', { app: 'other' }), 'relabelled'),
      ...states('Pod/hog', 'exit-0'),
      resized('Pod/hog', '1'),
      resized('Pod/large', '1'),
      ...statuses(`Node/${a}`, { allocatable: { cpu: '8' } }),
      ...specs(`Node/${b}`, { taints: null }),
      ...specs(`Node/${c}`, { unschedulable: null }),
      ...specs(`Node/${d}`, { taints: taint('NoSchedule') }),
      ...specs('Pod/intolerant', { tolerations: [{ key: 'special', operator: 'Exists' }] }),
      ...specs('Pod/cordoned', { tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }] }),
      ...labels(`Node/${a}`, { disk: 'ssd', room: null }),
      ...labels(`Node/${b}`, { [ZONE]: null }),
      ...labels('Pod/idle', { app: 'friend' }),
      ...['Pod/foe', 'Pod/zones-1', 'Pod/racks-2'].flatMap((one) => labels(one, { app: 'other' })),
      ...created(placed('friend'), pod('racks-3', 'racks', { nodeName: d })),
    ],
  };
};

/** A node that can attach two volumes, with one of a pod and one that no pod uses. */
const attached = (name: string) => {
  const a = `${name}.a`;
  const driver = `${name}.driver`;
  const csi = (volumeHandle: string, spec = {}) =>
    volume({ name }, volumeHandle, '1Gi', { csi: { driver, volumeHandle }, ...spec });
  const boundTo = (own: string) => claim(own, '1Gi', { storageClassName: name, volumeName: `${name}.${own}` });
  const drivers = (count: number) => [{ name: driver, nodeID: a, allocatable: { count } }];
  const managed = node(a);
  const source = { persistentVolumeName: `${name}.idle` };
  return {
    objects: [
      [
        { ...managed, metadata: { ...managed.metadata, annotations: { [MANAGED]: 'true' } } },
        object('CSINode', a, { spec: { drivers: drivers(2) } }),
        ...['first', 'second', 'idle'].map((own) => csi(own)),
        object('VolumeAttachment', `${name}.idle`, { spec: { attacher: driver, nodeName: a, source } }),
      ],
      ['first', 'second'].map(boundTo),
      [using('first', 'first')],
      [using('second', 'second'), using('claimless', 'absent')],
    ],
    until: [
      'Pod second:status.conditions.PodScheduled.reason=Unschedulable',
      `Node ${a}:status.volumesAttached.length=1`,
    ],
    changes: [
      ...['Pod/first', `VolumeAttachment/${name}.idle`].flatMap((one) => deleted(one)),
      ...apart(deleted('VolumeAttachment/csi-*'), 'deleted'),
      ...states('Pod/first', 'exit-0'),
      ...specs(`CSINode/${a}`, { drivers: [] }),
      ...created(using('sharing', 'first')),
    ],
  };
};

/** One device, which the pod `first` has and `second` waits for. */
const devices = (name: string) => {
  const slice = `ResourceSlice/${name}.a`;
  const requests = [{ name: 'r', exactly: { deviceClassName: name } }];
  const pool = { name: 'a', generation: 1, resourceSliceCount: 1 };
  const claiming = (own: string) => [
    object('ResourceClaim', own, { spec: { devices: { requests } } }),
    pod(own, own, { resourceClaims: [{ name: 'c', resourceClaimName: own }] }),
  ];
  const spec = { driver: 'example.com', nodeName: `${name}.a`, pool, devices: [{ name: 'gpu-0' }] };
  return {
    objects: [
      [node(`${name}.a`), object('DeviceClass', name, { spec: {} }), object('ResourceSlice', `${name}.a`, { spec })],
      claiming('first'),
      claiming('second'),
    ],
    until: ['Pod first:status.phase=Running', 'Pod second:status.conditions.PodScheduled.reason=Unschedulable'],
    changes: [
      ...specs(slice, { devices: each([{ name: 'gpu-0' }, { name: 'gpu-1' }], null) }),
      ...statuses('ResourceClaim/first', { reservedFor: null }),
      ...states('Pod/first', 'exit-0'),
      ...['Pod/first', 'Pod/second', 'ResourceClaim/first', 'ResourceClaim/second'].flatMap((one) => deleted(one)),
    ],
  };
};

export const nodeChanges = {
  ...changeScenarios('daemons', daemons, { alone: true }),
  ...changeScenarios('waiting', waiting, { alone: true }),
  ...changeScenarios('devices', devices, { alone: true }),
  ...changeScenarios('attached', attached, { alone: true }),
};
