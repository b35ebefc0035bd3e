// What the usual tutorials do, typed into the playground's terminal.
import { runLine, SimulatedCluster } from '@wherry/simulation/lab';
import { beforeAll, expect, test } from 'vitest';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 2 });
const files = {};

async function type(line, { typed = [], edit } = {}) {
  let output = '';
  const write = (text) => (output += text);
  const keyboard = { readLine: async () => typed.shift(), onInterrupt() {} };
  const onFile = (name, text) => Object.assign(files, { [name]: text });
  const interrupt = new AbortController();
  const timer = cluster.world.clock.setTimer(300_000, () => interrupt.abort());
  await cluster.run(runLine(cluster, line, { files, write, keyboard, edit, onFile, signal: interrupt.signal }));
  timer.cancel();
  return output;
}

const manifest = (name, container, spec = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { run: name } },
  spec: { containers: [{ name: 'c', image: 'busybox:1.37', ...container }], ...spec },
});
const apply = (object) => type(`cat <<'EOF' | kubectl apply -f -\n${JSON.stringify(object)}\nEOF`);
const sh = (script) => ({ command: ['sh', '-c', script] });
const mount = (mountPath, more = {}) => ({ volumeMounts: [{ name: 'v', mountPath, ...more }] });
const volume = (source) => ({ volumes: [{ name: 'v', ...source }] });
const settings = volume({ configMap: { name: 'settings' } });
const once = { restartPolicy: 'Never' };
const limitOf = (memory) => ({ resources: { limits: { memory } } });
const groups = { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] };
const stress = (bytes) => ({
  image: 'polinux/stress',
  command: ['stress', '--vm', '1', '--vm-bytes', bytes],
  ...limitOf('100Mi'),
});
const SITE = 'server { listen 8080; location /ping { return 200 "pong\\n"; } }';

/** Each pod with its row of `get pods` after 100 seconds. */
const pods = [
  // After each exit the status shows its reason for 10 to 15 s, until the pod's next sync.
  ['crash', sh('echo hi; exit 1'), {}, /0\/1 +(CrashLoopBackOff|Error) +[3-5] /],
  ['no-command', {}, {}, /0\/1 +(CrashLoopBackOff|Completed) +[3-5] /],
  ['typo', { command: ['slep', '1'] }, once, /0\/1 +StartError/],
  ['environment', { ...sh('env'), envFrom: [{ configMapRef: { name: 'settings' } }] }, once, /Completed/],
  ['misspelt', { image: 'ngnix' }, {}, /0\/1 +(ImagePullBackOff|ErrImagePull)/],
  ['greedy', stress('300M'), once, /OOMKilled/],
  ['millibytes', { image: 'nginx', ...limitOf('1000m') }, {}, /0\/1 +CreateContainerError/],
  ['small', { image: 'wherry/echo:1', ...limitOf('14Mi') }, once, /OOMKilled/],
  ['large-enough', { image: 'wherry/echo:1', ...limitOf('20Mi') }, {}, /1\/1 +Running +0 /],
  ['grouped', sh('id'), { ...once, securityContext: groups }, /Completed/],
  ['grouped-debian', { image: 'debian', ...sh('id') }, { ...once, securityContext: groups }, /Completed/],
  ['modest', stress('50M'), {}, /1\/1 +Running +0 /],
  [
    'file-probe',
    {
      ...sh('touch /tmp/ok; sleep 20; rm /tmp/ok; sleep 900'),
      livenessProbe: { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 5, initialDelaySeconds: 5 },
    },
    {},
    /Running +1 /,
  ],
  ['closed-port', { image: 'nginx', livenessProbe: { httpGet: { port: 9999 }, periodSeconds: 3 } }, {}, / [3-5] \(/],
  ['wrong-path', { image: 'nginx', readinessProbe: { httpGet: { port: 80, path: '/no' } } }, {}, /0\/1 +Running +0 /],
  ['not-root', { image: 'nginx', securityContext: { runAsUser: 1000 } }, once, /Error/],
  [
    'liveness',
    {
      image: 'registry.k8s.io/e2e-test-images/agnhost:2.40',
      args: ['liveness'],
      livenessProbe: { httpGet: { port: 8080, path: '/healthz' }, periodSeconds: 3 },
    },
    {},
    / [3-5] \(/,
  ],
  ['mounted', { ...sh('sleep 1h'), ...mount('/etc/config') }, settings, /1\/1 +Running/],
  ['sub-path', { ...sh('sleep 1h'), ...mount('/colour', { subPath: 'COLOUR' }) }, settings, /1\/1 +Running/],
  ['configured', { image: 'nginx', ...mount('/etc/nginx/conf.d') }, settings, /1\/1 +Running/],
  [
    'prepared',
    { image: 'nginx', ...mount('/usr/share/nginx/html') },
    {
      ...volume({ emptyDir: {} }),
      initContainers: [{ name: 'init', image: 'alpine', ...sh('hostname > /work/index.html'), ...mount('/work') }],
    },
    /1\/1 +Running/,
  ],
  [
    'waiting',
    sh('sleep 1h'),
    {
      initContainers: [
        {
          name: 'init',
          image: 'busybox:1.28',
          ...sh(
            'until nslookup late.$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace).svc.cluster.local; do sleep 2; done',
          ),
        },
      ],
    },
    /Init:0\/1/,
  ],
  ['last-words', sh('echo "out of tea" > /dev/termination-log; exit 2'), once, /Error/],
  [
    'hooked',
    { image: 'nginx', lifecycle: { postStart: { exec: sh('echo started > /usr/share/message') } } },
    {},
    /1\/1 +Running/,
  ],
];

beforeAll(async () => {
  await cluster.run(cluster.up());
  await type(`create configmap settings --from-literal COLOUR=green --from-literal 'site.conf=${SITE}'`);
  await type('create deployment site --image nginx:1.27 --replicas 2; expose deployment site --port 80');
  await type(
    'create job fails --image busybox -- sh -c \'exit 1\'; patch job fails -p \'{"spec":{"backoffLimit":1}}\'',
  );
  for (const [name, container, spec] of pods) {
    expect(await apply(manifest(name, container, spec))).toBe(`pod/${name} created\n`);
  }
  await cluster.advance(100_000);
});

test.each(pods)('the pod %s', async (name, _container, _spec, row) =>
  expect(await type(`get pod ${name}`)).toMatch(row),
);

test.each([
  ['get job fails', /Failed +0\/1/],
  ['logs crash --previous', /^hi\n$/],
  ['logs environment', /^HOSTNAME=environment$.*^COLOUR=green$/ms],
  ['logs not-root', /mkdir\(\) "\/var\/cache\/nginx\/client_temp" failed \(13: Permission denied\)/],
  ['events --for pod/file-probe', /Liveness probe failed: cat: can't open '\/tmp\/ok': No such file or directory/],
  ['events --for pod/wrong-path', /HTTP probe failed with statuscode: 404/],
  ['get pod last-words -o jsonpath={..terminated.message}', /^out of tea\n$/],
  ['events --for pod/millibytes', /Error: Minimum memory limit allowed is 6MB/],
  ['logs grouped', /^uid=1000 gid=3000 groups=2000,3000,4000\n$/],
  ['logs grouped-debian', /^uid=1000 gid=3000 groups=3000,2000,4000\n$/],
  ['run capital --image Nginx; sleep 3; get pod capital', /^pod\/capital created\nNAME.*InvalidImageName/s],
  ['top pod modest', /modest +\d+m +50Mi/],
  ['curl site', /<title>Welcome to nginx!/],
  [
    'curl -I site/none; logs -l app=site | grep HEAD | tail -1',
    /^HTTP\/1.1 404 Not Found\nServer: nginx.*"HEAD \/none HTTP\/1.1" 404/s,
  ],
  ['IP=$(kubectl get pod prepared -o jsonpath={.status.podIP}); curl $IP', /^prepared\n$/],
  ['exec configured -- curl -s localhost:8080/ping', /^pong\n$/],
  ['exec hooked -- cat /usr/share/message', /^started\n$/],
  ['exec mounted -- touch /etc/config/a', /Read-only file system\ncommand terminated with exit code 1/],
  ['exec mounted -- bash', /exec: "bash": executable file not found in \$PATH/],
  ['exec mounted --as nobody -- ls', /[fF]orbidden/],
  ['exec crash -- ls', /container not found/],
  ['echo piped | kubectl exec -i mounted -- cat', /^piped\n$/],
  ['run -i --rm --restart Never once --image busybox -- wget -qO- site', /Welcome to nginx.*pod "once" deleted/s],
  ['create service clusterip late --tcp 80; sleep 40; get pod waiting', /1\/1 +Running/],
  [
    `patch cm settings -p '{"data":{"COLOUR":"red"}}'; sleep 92; exec mounted -- cat /etc/config/COLOUR; exec sub-path -- cat /colour`,
    /redgreen$/,
  ],
  [
    'set image deploy/site nginx=nginx:1.161; rollout status deploy/site --timeout 1m; curl site',
    /timed out.*Welcome/s,
  ],
  ['get pods -n kube-system', /No resources found.*"wherry status" lists them/s],
])('%s', async (line, expected) => expect(await type(line)).toMatch(expected));

test('a first process ignores SIGTERM, unless it has a handler', async () => {
  const secondsOf = async (pod) => {
    const fromMs = cluster.world.clock.now();
    await type(`delete pod ${pod}`);
    return Math.floor((cluster.world.clock.now() - fromMs) / 10_000) * 10;
  };
  expect([await secondsOf('sub-path'), await secondsOf('hooked')]).toEqual([30, 0]);
});

test('a claim keeps its files for the next pod, and hides those of the image', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'www' }, spec });
  const pod = manifest(
    'kept',
    { image: 'nginx', ...mount('/usr/share/nginx/html') },
    volume({ persistentVolumeClaim: { claimName: 'www' } }),
  );
  const fetch = 'wait pod/kept --for condition=Ready >/dev/null; sleep 1; exec kept -- curl -s localhost';
  await apply(pod);
  expect(await type(fetch)).toContain('403 Forbidden');
  await type("exec kept -- sh -c 'echo mine > /usr/share/nginx/html/index.html'; delete pod kept");
  await apply(pod);
  expect(await type(fetch)).toBe('mine\n');
});

test('a shell in a pod reads what is typed', async () => {
  const typed = ['cd /etc/config', 'awk', 'ls | head -1', 'exit 3'];
  expect(await type('exec -it mounted -- sh', { typed })).toBe(
    'simulation: the program "awk" is not simulated\nCOLOUR\ncommand terminated with exit code 3\n',
  );
  expect(await type('run -it --rm --restart Never shell --image busybox', { typed: ['nslookup site'] })).toMatch(
    /Name:\tsite.default.svc.cluster.local\nAddress: 10\..*pod "shell" deleted/s,
  );
});

test('what is not simulated is said by apply, in an event, in the log and by curl', async () => {
  const what = 'image "redis:7" is not simulated';
  expect(await type('run cache --image redis:7 --port 6379 --expose')).toContain(what);
  await cluster.advance(3_000);
  for (const line of ['events --for pod/cache', 'logs cache', 'curl cache:6379']) {
    expect(await type(line), line).toContain(what);
  }
  expect(await type('events --for pod/cache')).not.toContain('Successfully pulled');
  await type("run halfway --image alpine -- sh -c 'echo a; cat /proc/meminfo; echo b'; sleep 3");
  expect(await type('logs halfway')).toMatch(/^a\nsimulation: the file \/proc\/meminfo is not simulated.*\n$/);
});

test('edit applies the text of the editor, and reopens a wrong one', async () => {
  const texts = [];
  const edit = async (_, text) => {
    texts.push(text);
    return texts.length === 1
      ? text.replace('  replicas: 2', '  replicas: -1')
      : text.replace('replicas: -1', 'replicas: 1');
  };
  expect(await type('edit deployment site', { edit })).toMatch(/must be greater than or equal to 0.*site edited/s);
  expect(texts[1]).toMatch(/^# .*spec.replicas/m);
  expect(await type('get deploy site -o yaml > site.yaml')).toBe('');
  expect(files['site.yaml']).toMatch(/^ {2}replicas: 1$/m);
});
