// Changes to pods in states that seeded.ts does not reach: waiting, initializing, terminating and ended.
import { imageOf } from '../images.ts';
import {
  type Cases,
  container,
  deleted,
  ended,
  type Fields,
  pod,
  ready,
  running,
  type Step,
  serve,
  sh,
  table,
  up,
  waiting,
} from '../pod-case.ts';
import {
  annotate,
  burstable,
  changing,
  debug,
  limits,
  mountOf,
  object,
  record,
  resize,
  setCondition,
  setImage,
  useImage,
  watcher,
} from './changing-pod.ts';

const always = { restartPolicy: 'Always' };
const absent = { image: 'wherry-test/absent:1', imagePullPolicy: 'Never' };
/** Only the image `settings` has this variable. */
const isNew = '[ "$A" = image ]';
const ignoring = 'trap "echo term >>/dev/termination-log" TERM; echo up; while :; do sleep 3600 & wait; done';
const seen = (generation: number): Step => ({ status: `"observedGeneration":${generation},"phase"` });
const debugged: Step = { status: '"exitCode":4' };
const deadline: Step = { patch: { spec: { activeDeadlineSeconds: 1 } } };
const map = { kind: 'ConfigMap', name: 'map' };
const quiet: Step = { record: 'status' };
const killing: Step = { event: '^Killing' };

const images: Cases = {
  'change-absent-image': pod('true', absent, {}, [waiting('ErrImageNeverPull'), useImage('main', 'plain'), ended]),
  'change-invalid-image': pod('true', { image: 'A B' }, {}, [
    waiting('InvalidImageName'),
    useImage('main', 'plain'),
    ended,
  ]),
  'change-image-to-absent': pod(serve, { imagePullPolicy: 'Never' }, always, [
    ready,
    up,
    setImage('main', absent.image),
    waiting('ErrImageNeverPull'),
    useImage('main', 'settings'),
    { status: '"restartCount":1,"started":true' },
    up,
  ]),
  'change-image-to-absent-never': pod(serve, { imagePullPolicy: 'Never' }, {}, [
    ready,
    up,
    setImage('main', absent.image),
    ended,
  ]),
  'change-image-of-ended': pod('true', {}, {}, [ended, quiet, useImage('main', 'settings')]),
  'change-image-of-completed': pod(
    '',
    {},
    { restartPolicy: 'OnFailure', containers: [container('main', serve), container('second', 'true')] },
    [up, waiting('Completed'), useImage('second', 'settings'), seen(2)],
  ),
  'change-image-of-absent-init': pod('true', {}, { initContainers: [container('init', 'true', absent)] }, [
    waiting('ErrImageNeverPull'),
    useImage('init', 'plain'),
    ended,
  ]),
  'change-image-of-running-init': pod(
    'true',
    {},
    { initContainers: [container('init', `${isNew} || { ${serve}; }`)] },
    [{ status: '"running"' }, useImage('init', 'settings'), seen(2)],
  ),
  'change-image-of-starting-sidecar': pod(
    'true',
    {},
    {
      initContainers: [
        container('side', serve, {
          ...always,
          startupProbe: { exec: { command: sh(isNew) }, timeoutSeconds: 20, failureThreshold: 99 },
        }),
      ],
    },
    [{ event: '^Unhealthy' }, useImage('side', 'settings'), seen(2)],
  ),
  'change-image-with-hooks': pod(
    ignoring,
    { lifecycle: { preStop: { exec: { command: sh('echo hook >>/dev/termination-log') } } } },
    { ...always, terminationGracePeriodSeconds: 4 },
    [ready, up, useImage('main', 'settings'), { status: '"restartCount":1,"started":true' }, up],
  ),
};

const processes = 'ps -o comm | grep -c sleep; exit 4';
const privileged = { securityContext: { privileged: true } };

const ephemeral: Cases = {
  ...table<readonly [Fields, Fields]>(
    'change-debug',
    {
      privileged: [privileged, {}],
      'privileged-target': [{ ...privileged, targetContainerName: 'main' }, {}],
      'shared-processes': [{ targetContainerName: 'main' }, { shareProcessNamespace: true }],
      'host-network': [privileged, { hostNetwork: true }],
      'pod-user': [{}, { securityContext: { runAsUser: 5, runAsGroup: 6, supplementalGroups: [7] } }],
      seccomp: [{ securityContext: { seccompProfile: { type: 'RuntimeDefault' } } }, {}],
    },
    ([fields, spec]) =>
      pod(serve, {}, spec, [
        ready,
        up,
        debug(
          'debug',
          `id; hostname; grep Seccomp: /proc/self/status; mount -t tmpfs a /tmp 2>&-; echo $?; ${processes}`,
          fields,
        ),
        debugged,
      ]),
  ),
  'change-debug-as-root': pod(serve, { image: imageOf('numeric') }, { securityContext: { runAsNonRoot: true } }, [
    ready,
    debug('debug', 'true'),
    waiting('CreateContainerConfigError'),
  ]),
  'change-debug-absent-image': pod(serve, {}, {}, [
    ready,
    debug('a', 'true', absent),
    waiting('ErrImageNeverPull'),
    debug('b', 'exit 4'),
    debugged,
  ]),
  'change-debug-in-init': pod('true', {}, { initContainers: [container('init', serve)] }, [
    { status: '"running"' },
    debug('debug', processes, { targetContainerName: 'init' }),
    debugged,
  ]),
  'change-debug-of-waiting': pod('true', absent, {}, [
    waiting('ErrImageNeverPull'),
    debug('debug', 'exit 4'),
    debugged,
  ]),
  'change-debug-target-waiting': pod('true', absent, {}, [
    waiting('ErrImageNeverPull'),
    debug('debug', 'exit 4', { targetContainerName: 'main' }),
    { status: '"reason":"CreateContainer\\w*Error"' },
  ]),
  'change-debug-of-ended': pod('true', {}, {}, [ended, quiet, debug('debug', 'true')]),
  'change-debug-then-delete': pod(serve, {}, {}, [
    ready,
    debug('debug', serve),
    { status: '"name":"debug"[^\\]]*"running"' },
    { pauseMs: 3000 },
    deleted,
  ]),
  'change-debug-then-end': changing({ restartPolicy: 'Never' }, [
    record,
    debug('debug', serve),
    record,
    annotate({ main: 'x' }),
    ended,
  ]),
  'change-debug-then-restart': changing({}, [record, debug('debug', serve), record, annotate({ main: 'x' }), record]),
  'change-debug-late-volume': changing({}, [
    record,
    { remove: map },
    { remove: { kind: 'ConfigMap', name: 'late' } },
    debug('debug', 'cat /v/late/a /v/map/a; exit 4', { volumeMounts: ['late', 'map'].map(mountOf) }),
    { event: '^FailedMount.*"late"' },
    { create: object('ConfigMap', 'late', { a: 'again' }) },
    debugged,
  ]),
};

const pending = (reason: string): Step => ({ status: `"reason":"${reason}","status":"True","type":"PodResize` });
const filling = 'dd if=/dev/zero of=/dev/shm/a bs=1M count=24 2>&-';

const resizes: Cases = {
  'change-resize-below-usage': pod(`${filling}; ${serve}`, { resources: burstable }, always, [
    ready,
    up,
    resize('main', { limits: { memory: '20Mi' } }),
    pending('Error'),
    quiet,
    resize('main', { limits: { memory: '40Mi' } }),
    { status: '"limits":\\{"cpu":"300m","memory":"40Mi"' },
    { kubectl: ['exec', 'POD', '--', 'sh', '-c', limits] },
  ]),
  'change-resize-of-waiting': pod(limits, { ...absent, resources: burstable }, {}, [
    waiting('ErrImageNeverPull'),
    resize('main', { requests: { cpu: '20m' }, limits: { memory: '64Mi' } }),
    seen(2),
    quiet,
    useImage('main', 'plain'),
    ended,
  ]),
  'change-resize-of-init': pod(serve, {}, { initContainers: [container('init', serve, { resources: burstable })] }, [
    { status: '"running":' },
    resize('init', { requests: { cpu: '20m' }, limits: { memory: '64Mi' } }),
    { status: '"limits":\\{"cpu":"300m","memory":"64Mi"' },
    { kubectl: ['exec', 'POD', '-c', 'init', '--', 'sh', '-c', limits] },
  ]),
  'change-resize-of-completed': changing(
    {
      restartPolicy: 'OnFailure',
      containers: [watcher('main'), container('second', 'true', { resources: burstable })],
    },
    [record, resize('second', { requests: { cpu: '20m' }, limits: { memory: '64Mi' } }), record],
  ),
  'change-resize-adds-limits': changing(
    { containers: [watcher('main', { resources: { requests: burstable.requests } })] },
    [record, resize('main', { limits: burstable.limits }), record],
  ),
  'change-resize-both-ways': changing({ containers: [watcher('main'), watcher('second')] }, [
    record,
    {
      patch: {
        spec: {
          containers: [
            { name: 'main', resources: { limits: { cpu: '500m', memory: '32Mi' } } },
            { name: 'second', resources: { limits: { cpu: '100m', memory: '64Mi' } } },
          ],
        },
      },
      subresource: 'resize',
    },
    record,
  ]),
};

/** Without a time the condition is stale at once, and the disruption controller's reset races with the next step. */
const disrupted = setCondition('DisruptionTarget', 'True', '2100-01-01T00:00:00Z');

const ends: Cases = {
  'change-grace-twice': pod(ignoring, {}, { terminationGracePeriodSeconds: 3000 }, [
    ready,
    up,
    { deleting: { gracePeriodSeconds: 20 } },
    killing,
    { delete: { gracePeriodSeconds: 1 } },
  ]),
  'change-grace-in-hook': pod(ignoring, { lifecycle: { preStop: { sleep: { seconds: 20 } } } }, {}, [
    ready,
    up,
    { deleting: {} },
    killing,
    { delete: { gracePeriodSeconds: 1 } },
  ]),
  'change-while-terminating': pod(ignoring, {}, { terminationGracePeriodSeconds: 15 }, [
    ready,
    up,
    { deleting: {} },
    killing,
    useImage('main', 'settings'),
    debug('debug', 'true'),
    deleted,
  ]),
  'change-deadline-then-delete': pod(ignoring, {}, { terminationGracePeriodSeconds: 8 }, [
    ready,
    up,
    deadline,
    killing,
    deleted,
  ]),
  'change-deadline-in-init': pod('true', {}, { initContainers: [container('init', serve)] }, [
    { status: '"running"' },
    { pauseMs: 3000 },
    deadline,
    ended,
  ]),
  'change-deadline-of-ended': pod('true', {}, {}, [ended, quiet, deadline]),
  'change-ready-by-another': pod(serve, {}, {}, [ready, up, setCondition('Ready', 'False'), ready]),
  'change-disruption-then-delete': pod(serve, {}, {}, [ready, up, disrupted, deleted]),
};

// Without the volume, whose mount upstream may still be backing off from when the ConfigMap is back.
const required = {
  envFrom: [{ prefix: 'X_', configMapRef: { name: 'map' } }],
  volumeMounts: [{ name: 'ask', mountPath: '/ask' }],
};
const subPath = { name: 'map', mountPath: '/v/one', subPath: 'a' };

const neighbours: Cases = {
  'change-map-then-restart': changing({}, [
    record,
    { update: map, with: { data: { a: 'new' } } },
    annotate({ main: 'x' }),
    record,
  ]),
  'change-required-map': changing({ containers: [watcher('main', required)] }, [
    record,
    { remove: map },
    annotate({ main: 'x' }),
    waiting('CreateContainerConfigError'),
    { create: object('ConfigMap', 'map', { b: 'again' }) },
    record,
  ]),
  'change-sub-path': changing(
    { containers: [watcher('main', { volumeMounts: [subPath, { name: 'ask', mountPath: '/ask' }] })] },
    [record, { update: map, with: { data: { a: 'new' } } }, record, annotate({ main: 'x' }), record],
  ),
  'change-immutable-map': changing({}, [
    { update: map, with: { immutable: true } },
    record,
    { remove: map },
    { create: object('ConfigMap', 'map', { b: 'again' }) },
    record,
  ]),
  'change-node-label': {
    ...pod(serve, {}, { nodeSelector: { 'kubernetes.io/os': 'linux', 'beta.kubernetes.io/os': 'linux' } }, [
      ready,
      { node: { metadata: { labels: { 'kubernetes.io/os': null, 'kubernetes.io/arch': 'other' } } } },
      { nodeIs: '"kubernetes.io/arch":"(?!other).*"kubernetes.io/os":"linux"' },
      useImage('main', 'settings'),
      { status: '"restartCount":1,"started":true' },
      up,
    ]),
    isAlone: true,
  },
  'change-node-taint': {
    ...pod(serve, {}, {}, [
      running,
      up,
      { node: { spec: { taints: [{ key: 'a', effect: 'NoExecute' }] } } },
      ended,
      { node: { spec: { taints: null } } },
      deleted,
    ]),
    isAlone: true,
  },
};

export const changes: Cases = { ...images, ...ephemeral, ...resizes, ...ends, ...neighbours };
