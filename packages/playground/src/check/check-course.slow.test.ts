import { expect, test } from 'vitest';
import { textFolder } from '../course/folder.ts';
import { readCourse } from '../course/read-course.ts';
import { checkCourse } from './check-course.ts';

const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n';
const exists = '{ object: configmaps/default/a }';

const lesson = (steps, more = '') => ({
  '1.md':
    '# T\n## Predict\nWhich?\n- **A.** a\n- **B.** b\n## Run\n`wherry lab run runs/e.yaml`\n## Answer\n**A.** a\n',
  'runs/e.yaml': `title: t\nsteps: [${steps}]\n${more}`,
});

const challenge = (setup, ...commands) => ({
  '1.yaml': `title: t
difficulty: easy
complaint: c
setup: [${setup}]
check: [{ symptom: It is missing., steps: [{ assert: ${exists} }] }]
hints: [a, b]
solution: { cause: c, commands: ${JSON.stringify(commands)} }`,
});

const tryIt = (...lines) => {
  const files = lesson('{ wait: 1s }');
  return { ...files, '1.md': `${files['1.md']}## Try it in the playground\n~~~sh\n${lines.join('\n')}\n~~~\n` };
};

const withHint = (command) => ({
  '1.yaml': challenge('wait: 1s', 'kubectl apply -f a.yaml')['1.yaml'].replace('[a, b]', `[a, 'Try "${command}".']`),
});

const hotLoop = `{ run: apply -f ../a.yaml }, { run: create rolebinding o --clusterrole edit --user lab-crowd },
  { clients: 1, name: o, method: PATCH, request: /api/v1/namespaces/default/configmaps/a, body: { data: { a: $n$padding } }, padding: 100, rate: 10 },
  { until: { writes: stopped } }, { run: store alarm list, matches: NOSPACE }`;

test.each([
  ['passed', /^its experiment passes$/, lesson(hotLoop, 'cluster: { etcdArg: [quota-backend-bytes=4194304] }')],
  [
    'failed',
    /^its experiment fails\ncheck: configmaps\/default\/a exists: /,
    lesson(`{ assert: ${exists}, phase: setup }`),
  ],
  [
    'failed',
    /\nshort: 2/,
    lesson('{ wait: 1s, name: a }, { wait: 2s, name: b }', 'expect: [{ name: short, from: a, to: b, atMost: 1s }]'),
  ],
  ['passed', /fails before/, challenge('wait: 1s', 'cat a.yaml > b.yaml', 'kubectl apply -f b.yaml')],
  ['failed', /^its check passes before any repair$/, challenge('run: apply -f a.yaml', 'ls')],
  ['failed', /after its solution: It is missing.\n\$ ls\n?/, challenge('wait: 1s', 'ls')],
  [
    'failed',
    /^a command of its solution fails\n\$ kubectl delete pod b\nError from server/,
    challenge('wait: 1s', 'kubectl delete pod b', 'kubectl apply -f a.yaml'),
  ],
  ['passed', /^its check fails before its solution, and passes after it$/, withHint('kubectl create -f a.yaml')],
  ['failed', /refuses one of its commands\n\$ kubectl get pods --wide\n/, withHint('kubectl get pods --wide')],
  [
    'passed',
    /^its experiment passes\nnote: kubectl get pod b exits with 1: Error from server \(NotFound\)[^\n]*$/,
    tryIt('kubectl get pods -w', 'vi b.yaml', 'cat a.yaml > b.yaml', 'kubectl apply -f b.yaml', 'kubectl get pod b'),
  ],
  ['failed', /\n\$ kubectl apply -f aa.yaml\nerror: the path/, tryIt('kubectl apply -f aa.yaml')],
  ['failed', /\ncat: /, tryIt('cat aa.yaml | head -1')],
  ['failed', /no command "gett"/, tryIt('kubectl gett pods')],
  ['failed', /\njq: /, tryIt('kubectl get pods -o json | jq .')],
  ['failed', /\nsh: /, tryIt('kubectl logs <pod>')],
  [
    'failed',
    /\nwherry get pod kube-\w+: /,
    lesson(`{ run: get ns -o name, matches: '(kube-\\w+)', saveAs: pod }, { run: 'get pod {{pod}}' }`),
  ],
  ['failed', /its solution waits for input/, challenge('wait: 1s', 'vi a.yaml')],
  ['failed', /The step "wherry delete pod a" failed/, challenge('run: delete pod a', 'ls')],
  ['failed', /the playground cannot play it/, challenge('run: pki renew', 'ls')],
])('course %# has %s, and says %s', async (verdict, text, files) => {
  const course = readCourse(textFolder({ ...files, 'a.yaml': configMap }));
  const results = await Array.fromAsync(
    checkCourse(course, { nextTurn: setImmediate, signal: new AbortController().signal }),
  );
  expect(results).toEqual([{ file: Object.keys(files)[0], verdict, text: expect.stringMatching(text) }]);
});
