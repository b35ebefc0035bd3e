// A challenge's check enforces what its text demands: it refuses a repair that does too little, and one that does too much.
// The challenge that needs real processes has its wrong repairs in ../challenges.long.test.ts.
import { expect, test } from 'vitest';
import { namedScene, newRecording } from '../../../packages/playground/src/link/link.ts';
import { Run } from '../../../packages/playground/src/run/run.ts';
import { testSeed } from '../../harness/seed.ts';

const merge = (what, patch) => `patch ${what} --type merge -p '${JSON.stringify(patch)}'`;
const podSpec = (what, spec) => merge(what, { spec: { template: { spec } } });

const ssd = `echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ssd}, provisioner: wherry.io/local-path, volumeBindingMode: WaitForFirstConsumer}' | apply -f -`;
const rule = (apiGroups, resources, verbs) => ({ apiGroups, resources, verbs });
const role = (...more) =>
  merge('role deployer -n staging', { rules: [rule(['apps'], ['deployments'], ['get', 'patch']), ...more] });
const account = (namespace, name) => ({ kind: 'ServiceAccount', namespace, name });
const binding = (...more) =>
  merge('rolebinding deployer -n staging', { subjects: [account('ci', 'deployer'), ...more] });
const webhookIn = (operator, values) => {
  const value = { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator, values }] };
  const patch = [{ op: 'replace', path: '/webhooks/0/namespaceSelector', value }];
  return `patch mutatingwebhookconfiguration mesh --type json -p '${JSON.stringify(patch)}'`;
};
const freeStore = ['store compact', 'store defrag', 'store alarm disarm'];

/** The challenge, what is wrong with the repair, its commands, and words of the symptom. */
const repairs = [
  [
    'connection-refused',
    'too little: another port leads to 8080',
    [
      merge('service web -n shop', {
        spec: {
          selector: { tier: null },
          ports: [
            { name: 'old', port: 80, targetPort: 8000 },
            { name: 'new', port: 81, targetPort: 8080 },
          ],
        },
      }),
    ],
    'they refuse',
  ],
  [
    'connection-refused',
    'too much: the mailer gets requests too',
    [
      merge('deployment web -n shop', { spec: { template: { metadata: { labels: { tier: 'frontend' } } } } }),
      'label pods -n shop -l app=mailer tier=frontend',
      merge('service web -n shop', { spec: { selector: { app: null }, ports: [{ port: 80, targetPort: 8080 }] } }),
      'rollout status deployment web -n shop',
    ],
    'do not reach the three pods',
  ],
  [
    'pending-forever',
    'too little: the pods are placed by hand',
    [podSpec('deployment blog -n blog', { nodeName: 'hollow-node-1' }), 'rollout status deployment blog -n blog'],
    'The three pods run',
  ],
  [
    'pending-forever',
    'too much: the nodes are cordoned afterwards',
    [
      'daemon start scheduler-1',
      'rollout status deployment blog -n blog',
      'cordon hollow-node-1 hollow-node-2 hollow-node-3',
    ],
    'the next new one',
  ],
  [
    'missing-replicas',
    'too little: one pod more fits',
    ['scale deployment load-test -n search --replicas 1'],
    'four ready pods',
  ],
  [
    'missing-replicas',
    'too much: the quota gets another limit',
    ['delete deployment load-test -n search', merge('quota platform -n search', { spec: { hard: { pods: '4' } } })],
    'platform team',
  ],
  [
    'database-down',
    'too little: the claim is there, and the data is not in it',
    [
      ssd,
      podSpec('deployment database -n orders', {
        volumes: [
          { name: 'data', emptyDir: {} },
          { name: 'unused', persistentVolumeClaim: { claimName: 'data' } },
        ],
      }),
    ],
    'keeps its data',
  ],
  [
    'database-down',
    'too much: two databases share the claim',
    [ssd, 'scale deployment database -n orders --replicas 2'],
    'one replica',
  ],
  [
    'endless-drain',
    'too little: the pods are tied to the next node',
    [
      'scale deployment payments -n payments --replicas 3',
      podSpec('deployment payments -n payments', { nodeSelector: { 'kubernetes.io/hostname': 'hollow-node-2' } }),
      'rollout status deployment payments -n payments',
      'drain hollow-node-1',
    ],
    'next node would hang',
  ],
  [
    'endless-drain',
    'too much: two nodes are drained',
    ['scale deployment payments -n payments --replicas 3', 'drain hollow-node-1', 'drain hollow-node-2'],
    'another node',
  ],
  ['pipeline-fails', 'too little: only the binding', [binding()], 'not the one that its last step needs'],
  [
    'pipeline-fails',
    'too much: it lists Secrets',
    [binding(), role(rule([''], ['secrets'], ['list']))],
    'can read Secrets',
  ],
  [
    'pipeline-fails',
    'too much: another account',
    [binding(account('staging', 'default')), role()],
    'other ServiceAccounts',
  ],
  [
    'pipeline-fails',
    'too much: a user',
    [binding({ kind: 'User', name: 'alice' }), role()],
    'other ServiceAccounts or users',
  ],
  [
    'pipeline-fails',
    'too much: a second namespace',
    [binding(), role(), 'create rolebinding more -n kube-public --clusterrole view --serviceaccount ci:deployer'],
    'outside "staging"',
  ],
  [
    'namespace-stays',
    'too little: the one namespace is forced',
    [
      `echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"preview-42"}}' | replace --raw /api/v1/namespaces/preview-42/finalize -f -`,
    ],
    'stay Terminating',
  ],
  [
    'namespace-stays',
    'too much: both APIs of metrics go',
    ['delete apiservice v1beta1.metrics.k8s.io v1beta1.custom.metrics.k8s.io'],
    'kubectl top',
  ],
  [
    'no-new-pods',
    'too little: two namespaces are let off',
    [webhookIn('NotIn', ['chat', 'default'])],
    'cannot start pods',
  ],
  [
    'no-new-pods',
    'too much: the ban goes too',
    ['delete mutatingwebhookconfiguration mesh', 'delete validatingadmissionpolicybinding host-network'],
    'no longer banned',
  ],
  [
    'changes-ignored',
    'too little: a restart',
    ['daemon kill controller-manager-1', 'daemon start controller-manager-1'],
    'five ready pods',
  ],
  [
    'changes-ignored',
    'too much: the manager is stopped again',
    [
      'delete lease kube-controller-manager -n kube-system',
      'rollout status deployment video -n video',
      'daemon kill controller-manager-1',
    ],
    'not replaced',
  ],
  ['nothing-is-saved', 'too little: only the alarm ends', ['store alarm disarm'], 'Writes are refused'],
  [
    'nothing-is-saved',
    'too much: all ConfigMaps go',
    ['delete configmaps -n reports --all', ...freeStore],
    '"schedule" is lost',
  ],
  ['after-the-outage', 'too little: two members run', ['daemon start store-2', 'sleep 20'], 'one more machine'],
  [
    'after-the-outage',
    'too much: the cluster shrinks to one member',
    ['daemon start store-2', 'sleep 20', 'store member remove store-3', 'store member remove store-2', 'sleep 20'],
    'one more machine',
  ],
];

test.each(repairs)('%s refuses %s', async (name, _, lines, symptom) => {
  let output = '';
  const write = ({ text }) => {
    output += `${text}\n`;
  };
  const recording = newRecording('1', namedScene('challenge', name), testSeed());
  const run = await Run.start(recording, { nextTurn: setImmediate, write });
  const until = (work) => run.advanceUntil(work, run.nowUs + 300e6);
  await run.act({ kind: 'command', line: [...lines, 'sleep 2', 'echo "all" done'].join(' && ') });
  await until(run.shell.ended);
  expect(output).toContain('\nall done');

  await until((await run.act({ kind: 'check' })).result);
  expect(run.scene.challenge.status).toMatchObject({ check: 'unsolved', symptom: expect.stringContaining(symptom) });
});
