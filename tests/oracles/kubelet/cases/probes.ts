import { imageOf } from '../images.ts';
import {
  type Cases,
  container,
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
} from '../pod-case.ts';

/** A long delay and timeout, so that a busy machine makes no probe fail. */
const timing = { initialDelaySeconds: 4, periodSeconds: 4, timeoutSeconds: 20 };
const unhealthy: Step = { event: '^(Unhealthy|ProbeWarning)' };
const listen = 'exec nc -ll -p 8080 -e /bin/respond';
const answer = (status: string, header = 'A: b', body = '') =>
  `HTTP/1.1 ${status}\\r\\n${header}\\r\\nContent-Length: ${body.length}\\r\\n\\r\\n${body}`;
const server = (text: string) => ({
  ports: [{ name: 'web', containerPort: 8080 }],
  env: [{ name: 'ANSWER', value: text }],
});
const probed = (probe: Fields, until: Step, text = answer('200 OK')) =>
  pod(listen, { ...server(text), readinessProbe: { ...timing, ...probe } }, {}, [running, until]);
const get = (fields: Fields = {}) => ({ httpGet: { port: 8080, ...fields } });
const headers = (...pairs: [string, string][]) => ({ httpHeaders: pairs.map(([name, value]) => ({ name, value })) });
const exec = (script: string) => ({ exec: { command: sh(script) } });

export const probes: Cases = {
  ...table<Fields>(
    'request',
    {
      plain: {},
      'named-port': { port: 'web', path: 'no-slash' },
      query: { path: '/a b/é?x=1+2&y=%2f#part' },
      escaped: { path: '/a%2Fb/../c//d' },
      'bad-escape': { path: '/100%' },
      headers: headers(['x-one', '1'], ['X-One', '2'], ['Host', 'a.test']),
      'own-defaults': headers(['user-agent', 'mine'], ['Accept', 'text/x']),
      'no-defaults': headers(['User-Agent', ''], ['Accept', '']),
    },
    (fields) => probed(get(fields), ready),
  ),
  ...table('answer', { 204: answer('204 None'), 399: answer('399 X'), old: 'HTTP/1.0 200 OK\\n\\nbody' }, (text) =>
    probed(get(), ready, text),
  ),
  ...table(
    'answer',
    {
      400: answer('400 Bad', 'A: b', 'why'),
      503: answer('503 Busy'),
      redirect: answer('302 Found', 'Location: /moved'),
      'redirect-loop': answer('302 Found', 'Location: /'),
      'redirect-away': answer('302 Found', 'Location: http://127.0.0.1:17792/', 'away'),
      'no-location': answer('301 Moved'),
      garbage: 'hello\\r\\n\\r\\n',
      nothing: '',
    },
    (text) => probed(get(), unhealthy, text),
  ),
  'probe-refused': probed(get({ port: 81 }), unhealthy),
  'probe-unknown-port': probed(get({ port: 'other' }), unhealthy),
  'probe-tcp': probed({ tcpSocket: { port: 'web' } }, ready),
  'probe-tcp-refused': probed({ tcpSocket: { port: 81 } }, unhealthy),
  'probe-grpc-refused': probed({ grpc: { port: 81 }, timeoutSeconds: 1 }, unhealthy),
  'probe-exec-fails': probed(exec('echo out; echo; exit 2'), unhealthy),
  'probe-exec-stderr': probed(exec('echo err >&2; exit 1'), unhealthy),
  'probe-exec-silent': probed(exec('exit 1'), unhealthy),
  'probe-exec-absent': probed({ exec: { command: ['absent'] } }, unhealthy),
  'probe-exec-slow': probed({ ...exec('sleep 60'), timeoutSeconds: 2 }, unhealthy),
  'probe-exec-context': pod(
    serve,
    {
      image: imageOf('settings'),
      securityContext: { runAsUser: 1000 },
      env: [
        { name: 'E', value: 'e' },
        { name: 'F', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ],
      readinessProbe: { ...timing, ...exec("echo '$(E) $(F) $(A)' $E $F $A $PWD; id; exit 1") },
    },
    {},
    [unhealthy],
  ),
  ...table('failing', { liveness: 'livenessProbe', startup: 'startupProbe' }, (probe) =>
    pod(serve, { [probe]: { ...timing, ...exec('exit 1'), failureThreshold: 1 } }, {}, [ended]),
  ),
  'liveness-own-grace': pod(
    'echo >>/v/runs; exec sleep 3600',
    {
      volumeMounts: [{ name: 'v', mountPath: '/v' }],
      livenessProbe: {
        ...timing,
        ...exec('[ `wc -l </v/runs` = 2 ]'),
        failureThreshold: 1,
        terminationGracePeriodSeconds: 1,
      },
    },
    { terminationGracePeriodSeconds: 3000, restartPolicy: 'Always', volumes: [{ name: 'v', emptyDir: {} }] },
    [{ status: '"restartCount":1,"started":true' }],
  ),
  ...table('liveness-restarts', { always: 'Always', 'on-failure': 'OnFailure' }, (restartPolicy) =>
    pod(
      `echo >>/v/runs; ${serve}`,
      {
        volumeMounts: [{ name: 'v', mountPath: '/v' }],
        livenessProbe: { ...timing, ...exec('[ `wc -l </v/runs` = 2 ]'), failureThreshold: 1 },
      },
      { restartPolicy, volumes: [{ name: 'v', emptyDir: {} }] },
      [{ status: '"restartCount":1,"started":true|"phase":"Succeeded"' }, up],
    ),
  ),
  'startup-holds-others': pod(
    serve,
    {
      startupProbe: { ...timing, ...exec('exit 1'), failureThreshold: 99 },
      livenessProbe: { ...exec('exit 1'), failureThreshold: 1 },
    },
    {},
    [unhealthy],
  ),
  'readiness-lost': pod(serve, { readinessProbe: { ...timing, ...exec('[ ! -e /tmp/x ]'), failureThreshold: 1 } }, {}, [
    ready,
    { kubectl: ['exec', 'POD', '--', 'touch', '/tmp/x'] },
    { status: '"ready":false' },
    unhealthy,
  ]),
  ...table('hook-request', { ok: answer('200 OK'), 500: answer('500 Bad') }, (text) =>
    pod(
      serve,
      { lifecycle: { postStart: get({ path: 'a?b', ...headers(['x-a', 'b']) }) } },
      {
        initContainers: [
          container('server', listen, {
            ...server(text),
            restartPolicy: 'Always',
            startupProbe: { ...timing, tcpSocket: { port: 8080 } },
          }),
        ],
      },
      [{ status: '"status":"True","type":"Ready"|"phase":"(Succeeded|Failed)"' }],
    ),
  ),
};

const queried = (script: string, ...queries: string[]) =>
  pod(script, {}, {}, [ended, ...queries.map((query) => ({ query }))]);
const long = 'head -c 40000 /dev/zero | tr "\\0" x';
const kubectl = (...args: string[]): Step => ({ kubectl: ['exec', 'POD', '--', ...args] });

export const streams: Cases = {
  ...table(
    'log',
    {
      lines: 'seq 5',
      empty: 'true',
      unfinished: 'printf "a\\nb"',
      blank: 'printf "\\n\\na\\r\\n\\rb\\n"',
      bytes: 'printf "\\377\\0\\033[1m\\303\\251\\303\\n"',
      stderr: 'seq 3 >&2',
      long: `${long}; echo; echo end`,
      'long-unfinished': long,
    },
    (script) =>
      queried(script, 'tailLines=1', 'tailLines=2', 'tailLines=0', 'limitBytes=3', 'timestamps=true', 'follow=true'),
  ),
  'log-options': queried(
    'seq 5',
    'previous=true',
    'sinceSeconds=3000',
    'sinceTime=2999-01-01T00:00:00Z',
    'tailLines=2&limitBytes=3',
    'tailLines=99',
  ),
  'log-tty': pod('printf "a\\nb"; sleep 1', { tty: true }, {}, [ended, { query: 'timestamps=true' }]),
  exec: pod(serve, { workingDir: '/tmp', securityContext: { runAsUser: 1000 } }, {}, [
    running,
    kubectl('sh', '-c', 'id; pwd; umask; env | sort; echo err >&2; exit 7'),
    kubectl('absent'),
    { kubectl: ['exec', '-i', 'POD', '--', 'cat'], input: 'a\nb' },
  ]),
  'exec-ended': pod('', {}, { containers: [container('main', serve), container('a', 'true')] }, [
    running,
    { status: '"Completed"' },
    { kubectl: ['exec', 'POD', '-c', 'a', '--', 'true'] },
  ]),
  attach: pod('read -r line; echo "got $line"; cat; sleep 1', { stdin: true, stdinOnce: true }, {}, [
    running,
    { kubectl: ['attach', '-qi', 'POD'], input: 'a\n' },
    ended,
  ]),
};
