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

const volumeMounts = [{ name: 'v', mountPath: '/v' }];
const volumes = [{ name: 'v', emptyDir: {} }];
/** Exits with `code` the first time, and goes on with `then` the second. */
const once = (code: number, then: string) => `[ -e /v/ran ] || { : >/v/ran; echo first; exit ${code}; }; ${then}`;
const restarted: Step = { status: '"restartCount":1,"started":true' };
const note = (text: string) => `echo ${text} >>/dev/termination-log`;
const noting = `trap "${note('term')}; exit 0" TERM; echo up; sleep 3600 & wait`;
const exec = (script: string) => ({ exec: { command: sh(script) } });
const sidecar = (script: string, fields: Fields = {}) =>
  container('side', script, { restartPolicy: 'Always', ...fields });
/** So that the next container starts only when this one handles SIGTERM. */
const prepared = {
  startupProbe: {
    ...exec('pidof sleep'),
    periodSeconds: 1,
    initialDelaySeconds: 2,
    timeoutSeconds: 20,
    failureThreshold: 30,
  },
};
const rule = (operator: string, ...values: number[]) => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action: 'Restart', exitCodes: { operator, values } }],
});
const restartsAll = {
  restartPolicy: 'Never',
  restartPolicyRules: [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } }],
};
const fallback = { terminationMessagePolicy: 'FallbackToLogsOnError' };

export const exits: Cases = {
  ...table('exit', { 0: 0, 1: 1, 128: 128, 137: 137, 255: 255 }, (code) => pod(`exit ${code}`)),
  'exit-one-of-two': pod('', {}, { containers: [container('z', 'exit 3'), container('a', 'true')] }),
  'exit-while-other-runs': pod('', {}, { containers: [container('main', serve), container('a', 'true')] }, [
    up,
    running,
    waiting('Completed'),
  ]),
  ...table<readonly [string, Fields?]>(
    'message',
    {
      plain: [note('done')],
      long: ['seq 2000 >/dev/termination-log'],
      bytes: ['printf "a\\377\\0\\303\\251" >/dev/termination-log'],
      path: ['echo x >/tmp/m; stat -c "%a %u:%g" /tmp/m', { terminationMessagePath: '/tmp/m' }],
      user: [note('done'), { securityContext: { runAsUser: 5, readOnlyRootFilesystem: true } }],
      'from-log': ['echo a; printf b; exit 1', fallback],
      'from-log-lines': ['seq 200; exit 1', fallback],
      'from-log-bytes': ['seq 2000 | tr "\\n" " "; echo; exit 1', fallback],
      'from-log-success': ['echo a', fallback],
      'from-file-first': [`echo a; ${note('b')}; exit 1`, fallback],
      'from-log-not-started': ['', { ...fallback, command: ['absent'] }],
    },
    ([script, fields]) => pod(script, fields),
  ),
  'message-shared-limit': pod(
    '',
    {},
    { containers: [...'abcd'].map((name) => container(name, 'seq 2000 >/dev/termination-log')) },
  ),
  deadline: pod(serve, {}, {}, [running, up, { patch: { spec: { activeDeadlineSeconds: 1 } } }, ended]),
  'deadline-waiting': pod('true', { envFrom: [{ secretRef: { name: 'absent' } }] }, {}, [
    waiting('CreateContainerConfigError'),
    { patch: { spec: { activeDeadlineSeconds: 1 } } },
    waiting('ContainerStatusUnknown'),
  ]),
};

export const restarts: Cases = {
  'restart-all-with-init': pod(
    '',
    {},
    {
      volumes,
      initContainers: [container('first', 'echo x >>/v/inits; cat /v/inits', { volumeMounts })],
      containers: [
        container('main', `[ -e /v/ran ] || { sleep 3; : >/v/ran; exit 42; }; ${serve}`, {
          volumeMounts,
          ...restartsAll,
        }),
        container('other', serve),
      ],
    },
    [{ status: '("restartCount":1,"started":true.*){2}' }, up, ready],
  ),
  ...table<readonly [string, string, Fields, ...Step[]]>(
    'restart',
    {
      'always-after-success': ['Always', once(0, serve), {}, restarted, up, { query: 'previous=true' }],
      'always-after-failure': ['Always', once(2, serve), fallback, restarted, up],
      'on-failure': ['OnFailure', once(2, 'echo second'), {}, ended],
      'on-failure-success': ['OnFailure', 'true', {}, ended],
      'container-never': ['Always', 'exit 2', { restartPolicy: 'Never' }, ended],
      'container-on-failure': ['Never', once(2, 'true'), { restartPolicy: 'OnFailure' }, ended],
      'container-always': ['Never', once(0, serve), { restartPolicy: 'Always' }, restarted, up],
      'rule-in': ['Never', once(42, 'exit 1'), rule('In', 42), ended],
      'rule-not-in': ['Never', once(3, 'true'), rule('NotIn', 0), ended],
      'rule-all': ['Never', once(42, 'true'), restartsAll, ended],
      'rule-unmatched': ['Always', 'exit 1', rule('In', 42), ended],
      'back-off': ['OnFailure', `[ -e /v/twice ] && exit; ${once(1, ': >/v/twice; exit 2')}`, {}, ended],
    },
    ([restartPolicy, script, fields, ...steps]) =>
      pod(script, { volumeMounts, ...fields }, { restartPolicy, volumes }, steps),
  ),
  ...table<readonly [string, readonly Fields[], ...Step[]]>(
    'init',
    {
      two: ['Never', [container('z', 'echo z'), container('a', note('a'))], ended],
      fails: ['Never', [container('a', 'exit 3'), container('b', 'true')], ended],
      'second-fails': ['Never', [container('a', 'true'), container('b', 'exit 3')], ended],
      'not-started': ['Never', [container('a', '', { command: ['absent'] })], ended],
      retried: ['OnFailure', [container('a', once(3, 'true'), { volumeMounts })], ended],
      'own-policy': ['Always', [container('a', 'exit 3', { restartPolicy: 'Never' })], ended],
      running: ['Never', [container('a', serve), container('b', 'true')], { status: '"running"' }],
      sidecar: ['Never', [sidecar(noting, prepared)], ended],
      'sidecar-then-init': ['Never', [sidecar(noting, prepared), container('a', 'true')], ended],
      'sidecar-then-failure': ['Never', [sidecar(noting, prepared), container('a', 'exit 1')], ended],
      'sidecar-not-started': [
        'Never',
        [sidecar(serve, { startupProbe: { ...exec('false'), timeoutSeconds: 20, failureThreshold: 99 } })],
        { event: '^Unhealthy' },
      ],
    },
    ([restartPolicy, initContainers, ...steps]) => pod('true', {}, { restartPolicy, initContainers, volumes }, steps),
  ),
  'sidecar-restarted': pod(
    serve,
    {},
    { volumes, initContainers: [sidecar(`[ -e /v/ran ] || sleep 8; ${once(0, serve)}`, { volumeMounts })] },
    [restarted, ready, up],
  ),
  'sidecar-unready': pod(
    serve,
    {},
    { initContainers: [sidecar(serve, { readinessProbe: { ...exec('false'), timeoutSeconds: 20 } })] },
    [running, up, { event: '^Unhealthy' }],
  ),
  'readiness-gate': pod(serve, {}, { readinessGates: [{ conditionType: 'a.test/a' }, { conditionType: 'b' }] }, [
    running,
    up,
  ]),
  ...table('readiness-gate', { true: 'True', false: 'False' }, (status) =>
    pod(serve, {}, { readinessGates: [{ conditionType: 'b' }] }, [
      running,
      { patch: { status: { conditions: [{ type: 'b', status }] } }, subresource: 'status' },
      status === 'True' ? ready : { status: 'is not \\\\"True' },
    ]),
  ),
  ...table<Fields>('ephemeral', { plain: {}, target: { targetContainerName: 'main' } }, (fields) =>
    pod(serve, {}, {}, [
      running,
      up,
      {
        patch: { spec: { ephemeralContainers: [container('debug', 'pidof sleep | wc -w; hostname; exit 4', fields)] } },
        subresource: 'ephemeralcontainers',
      },
      { status: '"exitCode":4' },
    ]),
  ),
};

const killed = [running, up, deleted];

export const hooks: Cases = {
  ...table<Fields>(
    'post-start',
    { exec: exec('echo "$(E) $E $PWD" >/proc/1/fd/1'), sleep: { sleep: { seconds: 1 } } },
    (postStart) =>
      pod(
        'exec sleep 3600',
        { lifecycle: { postStart }, env: [{ name: 'E', value: 'e' }], image: imageOf('settings') },
        {},
        [ready],
      ),
  ),
  ...table<Fields>(
    'post-start',
    {
      fails: exec('sleep 1; echo out; exit 3'),
      absent: { exec: { command: ['absent'] } },
      refused: { httpGet: { port: 81, path: '/x' } },
      'unknown-port': { httpGet: { port: 'web' } },
      tcp: { tcpSocket: { port: 81 } },
    },
    (postStart) => pod(noting, { lifecycle: { postStart, preStop: exec(`sleep 1; ${note('hook')}`) } }, {}, [ended]),
  ),
  ...table<Fields>(
    'pre-stop',
    {
      exec: exec(note('hook')),
      fails: exec('echo out; exit 3'),
      absent: { exec: { command: ['absent'] } },
      sleep: { sleep: { seconds: 1 } },
      'sleep-zero': { sleep: { seconds: 0 } },
      refused: { httpGet: { port: 81 } },
    },
    (preStop) => pod(noting, { lifecycle: { preStop } }, {}, killed),
  ),
  'pre-stop-too-long': pod(
    noting,
    { lifecycle: { preStop: exec('sleep 100') } },
    { terminationGracePeriodSeconds: 3 },
    killed,
  ),
  'pre-stop-not-after-exit': pod('true', { lifecycle: { preStop: exec(note('hook')) } }),
};

export const deletion: Cases = {
  'delete-running': pod(noting, {}, {}, killed),
  'delete-always': pod(noting, {}, { restartPolicy: 'Always' }, killed),
  'delete-failing': pod(serve.replace('exit 0', 'exit 5'), {}, { restartPolicy: 'OnFailure' }, killed),
  'delete-ignoring': pod('echo up; exec sleep 3600', {}, { terminationGracePeriodSeconds: 2 }, killed),
  'delete-shorter-grace': pod('echo up; exec sleep 3600', {}, { terminationGracePeriodSeconds: 3000 }, [
    running,
    up,
    { delete: { gracePeriodSeconds: 1 } },
  ]),
  'delete-at-once': pod(noting, {}, {}, [running, up, { delete: { gracePeriodSeconds: 0 } }]),
  'delete-ended': pod('true', {}, {}, [ended, deleted]),
  'delete-restarted': pod(once(2, serve), { volumeMounts }, { restartPolicy: 'Always', volumes }, [
    restarted,
    up,
    deleted,
  ]),
  'delete-without-volume': pod('true', { volumeMounts }, { volumes: [{ name: 'v', configMap: { name: 'absent' } }] }, [
    { event: '^FailedMount' },
    deleted,
  ]),
  'delete-without-secret': pod('true', { envFrom: [{ secretRef: { name: 'absent' } }] }, {}, [
    waiting('CreateContainerConfigError'),
    deleted,
  ]),
  'delete-in-init': pod(
    '',
    {},
    { initContainers: [container('main', noting), container('b', 'true')], containers: [container('c', 'true')] },
    [up, deleted],
  ),
  'delete-with-sidecar': pod(
    `trap "sleep 2; : >/v/ended; exit 0" TERM; echo up; sleep 3600 & wait`,
    { volumeMounts },
    {
      volumes,
      initContainers: [
        sidecar(noting.replace('echo term', 'ls /v'), {
          volumeMounts,
          ...prepared,
          lifecycle: { preStop: exec(`ls /v >>/dev/termination-log; ${note('hook')}`) },
        }),
      ],
    },
    killed,
  ),
};
