import { expect, test } from 'vitest';
import {
  troublesOfClaims,
  troublesOfConditions,
  troublesOfPods,
  troublesOfService,
  troublesOfWorkload,
  warningsIn,
} from './troubles.ts';

const container = {
  name: 'web',
  resources: { limits: { memory: '16Mi' } },
  ports: [{ name: 'http', containerPort: 8080 }],
};
const podWith = (status, name = 'a') => ({
  metadata: { name, uid: name },
  spec: { nodeName: 'n', containers: [container] },
  status: { containerStatuses: [{ name: 'web', ready: false, ...status }] },
});
const warning = (reason, message, lastTimestamp = '2027-01-01T00:00:01Z') => ({
  involvedObject: { uid: 'a', fieldPath: 'spec.containers{web}' },
  reason,
  message,
  lastTimestamp,
});
const backOff = (terminated) => ({
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated },
  restartCount: 2,
});
const events = [
  warning('Unhealthy', 'Readiness probe failed: HTTP probe failed with statuscode: 404'),
  warning('Unhealthy', 'Readiness probe failed: connection refused', '2027-01-01T00:00:00Z'),
  warning('Unhealthy', 'Liveness probe failed: timeout'),
  warning('Failed', 'Failed to pull image "web:9": not found'),
  warning('FailedMount', 'MountVolume.SetUp failed for volume "v" : configmap "c" not found'),
];

test.each([
  [backOff({ exitCode: 3 }), 'exited with code 3, after 2 restarts. "logs --previous" has its output'],
  [backOff({ exitCode: 137, reason: 'OOMKilled' }), '(OOMKilled), after 2 restarts. Its limit is 16Mi'],
  [backOff({ exitCode: 143 }), 'exited with code 143, after 2 restarts. Liveness probe failed: timeout'],
  [{ state: { waiting: { reason: 'CreateContainerConfigError', message: "couldn't find key k" } } }, 'find key k'],
  [{ state: { waiting: { reason: 'ImagePullBackOff', message: 'Back-off' } } }, '"web:9": not found'],
  [
    { state: { running: {} }, started: true },
    'is not ready. Readiness probe failed: HTTP probe failed with statuscode: 404',
  ],
  [{ state: { waiting: { reason: 'ContainerCreating' } } }, 'configmap "c" not found'],
])('a container with %j', (status, text) => {
  expect(troublesOfPods([podWith(status)], warningsIn(events))).toEqual([expect.stringContaining(text)]);
});

test('pods with one trouble share a line, and a ready pod has none whatever its past', () => {
  const failing = [...'bcde'].map((name) => podWith(backOff({ exitCode: 1 }), name));
  const ready = { ...podWith({}), status: { conditions: [{ type: 'Ready', status: 'True' }] } };
  expect(troublesOfPods([ready, ...failing], warningsIn(events))).toEqual([
    expect.stringMatching(/^Pods b, c, d and 1 more: container "web" exited with code 1/),
  ]);
});

test.each([
  [8080, []],
  ['http', []],
  [80, ['Port 80 leads to port 80, which no container of its pods declares. They declare 8080 (http)']],
  ['web', [expect.stringContaining('the port named "web", which no container of its pods has')]],
])('a Service with the target port %j', (targetPort, expected) => {
  expect(troublesOfService({ spec: { ports: [{ port: 80, targetPort }] } }, [podWith({})])).toEqual(expected);
});

test('a Service without pods has its selector named, and any other kind its bad conditions', () => {
  expect(troublesOfService({ spec: { selector: { app: 'x' } } }, [])).toEqual([expect.stringMatching(/: app=x$/)]);
  const conditions = [
    { type: 'Ready', status: 'Unknown', message: 'Kubelet stopped posting node status.' },
    { type: 'DiskPressure', status: 'False' },
  ];
  expect(troublesOfConditions({ status: { conditions } })).toEqual([
    'Ready is Unknown: Kubelet stopped posting node status.',
  ]);
});

const readyPod = { status: { conditions: [{ type: 'Ready', status: 'True' }] } };

test.each([
  ['StatefulSet', { spec: { replicas: 2 } }, ['exceeded quota']],
  ['StatefulSet', { spec: { replicas: 1 } }, []],
  ['DaemonSet', { status: { desiredNumberScheduled: 2 } }, ['exceeded quota']],
  ['Job', { spec: { parallelism: 2, completions: 4 } }, ['exceeded quota']],
  ['Job', { spec: { parallelism: 2, completions: 4 }, status: { succeeded: 3 } }, []],
])('a refusal of pods is a trouble of the %s %j with one pod: %j', (kind, workload, troubles) => {
  expect(troublesOfWorkload(kind, workload, [readyPod], () => 'exceeded quota')).toEqual(troubles);
});

test('the failed pods of a Job are no trouble once it has completed', () => {
  const failed = { metadata: { name: 'a' }, status: { phase: 'Failed', reason: 'Evicted', message: 'no memory' } };
  const troubles = (conditions) => troublesOfWorkload('Job', { status: { conditions } }, [failed], () => undefined);
  expect(troubles([])).toEqual(['Pod a: Evicted: no memory']);
  expect(troubles([{ type: 'Complete', status: 'True' }])).toEqual([]);
});

test('a pod that waits for a claim gets the warning of that claim, and of no other', () => {
  const waiting = { spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] } };
  const claims = ['data', 'other'].map((name) => ({ metadata: { name }, status: { phase: 'Pending' } }));
  expect(troublesOfClaims([waiting], claims, () => 'storageclass "fast" not found')).toEqual([
    'The claim "data" has no volume: storageclass "fast" not found',
  ]);
});
