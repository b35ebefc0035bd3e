// Mistakes in a user's manifests, which `own-service` must show and name, and their repairs.
import { readFileSync } from 'node:fs';
import { asOwnService, playOwnService, readExperiment, runWorkloadTables } from '@wherry/lab';
import { expect, test } from 'vitest';
import { textFiles } from '../commands/text-files.ts';
import { whatALoadLacks } from '../containers/foresee.ts';
import { play, playRead } from '../testing/play.ts';

const file = readFileSync(new URL('../../../lab/experiments/98-own-service.yaml', import.meta.url), 'utf8');
/** Four nodes for pods, in two zones. */
const small = { manifests: 'app.json', nodes: '5', zones: '2', toleration: '10', reboot: '15s', patience: '90s' };
/** A zone's nodes are missed up to 15 s apart. With a shorter toleration, a new pod may go to one that is dead too. */
const forZones = { toleration: '20', patience: '2m' };

function deployment(name, replicas, spec = {}, container = {}) {
  const labels = { app: name };
  const containers = [{ name, image: 'shop.example/app:1', ...container }];
  const template = { metadata: { labels }, spec: { containers, ...spec } };
  const selector = { matchLabels: labels };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { replicas, selector, template } };
}
const service = (name) => ({
  ...{ apiVersion: 'v1', kind: 'Service', metadata: { name } },
  spec: { selector: { app: name }, ports: [{ port: 80 }], type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
});
const budget = (name, rule) => ({
  ...{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: `keep-${name}` } },
  spec: { ...rule, selector: { matchLabels: { app: name } } },
});
const apart = (app) => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app } } },
      ],
    },
  },
});
const onOneNode = { nodeSelector: { 'kubernetes.io/hostname': 'node-3' } };
const overZones = (app, whenUnsatisfiable) => ({
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable,
      labelSelector: { matchLabels: { app } },
    },
  ],
});
const webhook = (name, guarded) => ({
  ...{ apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingWebhookConfiguration', metadata: { name } },
  webhooks: [
    {
      ...{ name: `${name}.shop.example`, sideEffects: 'None', admissionReviewVersions: ['v1'] },
      clientConfig: { service: { namespace: 'default', name, port: 80 } },
      rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
      objectSelector: { matchLabels: { app: guarded } },
    },
  ],
});

const preferApart = (app) => ({
  affinity: {
    podAntiAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [
        {
          weight: 1,
          podAffinityTerm: { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app } } },
        },
      ],
    },
  },
});
const withDisk = (name, replicas, spec = {}) => [
  deployment(
    name,
    replicas,
    { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }], ...spec },
    { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
  ),
];

async function ownService(items, values = {}, seed = 1) {
  const { readSource } = textFiles({ 'app.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
  const given = { ...small, ...values };
  const own = asOwnService(readExperiment('own-service', file, true, given), given);
  const options = {
    readSource,
    whatIsNotSimulated: whatALoadLacks,
    parallel: 1,
    play: (part) => playRead(part, {}, seed),
  };
  const run = await playOwnService(own, options);
  expect(run.invariants.flatMap(({ problems }) => problems)).toEqual([]);
  const [{ hazards, rows, assumptions }] = runWorkloadTables(run);
  return {
    run,
    hazards: hazards.join('\n'),
    assumptions: assumptions.join('\n'),
    cells: Object.fromEntries(rows.map(([workload, , , ...cells]) => [workload.split('/')[1], cells.join(' | ')])),
    measured: (name) => run.expectations.find((each) => each.name === name),
  };
}

test('each workload meets its own worst case, whatever the seed and the other workloads', async () => {
  const slow = { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 10 } };
  const shared = [
    deployment('single', 1, {}, slow),
    deployment('pair', 2),
    ...[deployment('apart', 2, apart('apart')), budget('apart', { maxUnavailable: 1 })],
    deployment('zoned', 2, overZones('zoned', 'DoNotSchedule')),
    deployment('wishful', 2, preferApart('wishful')),
    { ...deployment('db', 1), kind: 'StatefulSet' },
    { ...deployment('agent'), kind: 'DaemonSet' },
  ];
  const { run, cells, hazards, measured } = await ownService(shared, forZones);
  expect(cells).toEqual({
    single: '0 for 20s | 0 for 1m30s | 0 for 1m30s',
    pair: '0 for 10s | 0 for 1m20s | 0 for 1m20s',
    apart: '1 | 1 | 0 for 1m20s',
    zoned: '1 | 1 | 1, stays at 1',
    wishful: '1 | 1 | 0 for 1m20s',
    db: '0 for 10s | 0, not back | 0, not back',
    agent: '4 | 3 | 2',
  });
  expect(hazards).toMatch(/^db has one replica, and does not return.*pair has 2 replicas that nothing keeps apart/s);
  expect(hazards).toContain('wishful has only a preference');
  expect(hazards).not.toContain('agent');
  expect([run.verdict, measured('death: pods are back').absence.kind]).toEqual(['measured', 'not-within']);

  const others = [
    ...[deployment('blocker', 1), budget('blocker', { minAvailable: 1 })],
    deployment('pinned', 1, onOneNode),
    deployment('large', 3, {}, { resources: { requests: { cpu: '3' } } }),
    deployment('medium', 1, {}, { resources: { requests: { cpu: '3' } } }),
  ];
  const later = await ownService([...others, ...shared], { ...forZones, bound: '2m' }, 2);
  expect(later.run.survey.rows.slice(-run.survey.rows.length)).toEqual(run.survey.rows);
  expect(later.cells).toMatchObject({
    blocker: '1, blocks it | 0 for 1m20s | 0 for 1m20s',
    pinned: '0 for 20s | 0, not back | 0, not back',
    large: '2 | 2 | 1, stays at 2',
  });
  expect(later.hazards).toContain('Without one zone the nodes have too little cpu for all workloads together');
  expect([later.run.verdict, later.run.held]).toEqual(['failed', false]);
});

test("no workload waits for the pulls of its neighbours' images", async () => {
  // A kubelet begins ten pulls at once, and backs off from the others.
  const items = Array.from({ length: 14 }, (_, n) =>
    deployment(`app-${n}`, 1, {}, { image: `shop.example/app-${n}:1` }),
  );
  const { cells } = await ownService(items, forZones);
  expect([...new Set(Object.values(cells))]).toEqual(['0 for 10s | 0 for 1m20s | 0 for 1m20s']);
});

test('a disk moves within its zone, and leaves a dead node only six minutes after its pod is gone', async () => {
  const items = [
    ...withDisk('files', 1),
    ...withDisk('abrupt', 1, { terminationGracePeriodSeconds: 0 }),
    ...withDisk('two', 2),
  ];
  const { cells, hazards } = await ownService(items, { patience: '8m' });
  expect(cells).toMatchObject({
    files: '0 for 10s | 0, not back | 0, not back',
    abrupt: '0 for 10s | 0 for 7m10s | 0, not back',
  });
  expect(hazards).toMatch(/files has one replica, and does not return from a dead node: its volume stays attached/);
  expect(hazards).toContain('The 2 pods of Deployment default/two share the ReadWriteOnce claim two');
  const local = await ownService(withDisk('abrupt', 1, { terminationGracePeriodSeconds: 0 }), { volumes: 'local' });
  expect(local.cells.abrupt).toBe('0 for 20s | 0, not back | 0, not back');
});

test('what keeps pods from running or from returning is named', async () => {
  const cloud = { nodeSelector: { pool: 'gpu', 'topology.kubernetes.io/zone': 'eu-west-1a' }, schedulerName: 'own' };
  const { cells, hazards, assumptions } = await ownService([
    deployment('crowded', 5, apart('crowded')),
    deployment('huge', 1, {}, { resources: { requests: { memory: '9Gi' } } }),
    deployment('stubborn', 1, { tolerations: [{ operator: 'Exists' }] }),
    deployment('cloud', 1, cloud, { resources: { limits: { 'nvidia.com/gpu': 1 } } }),
    { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'bare' }, spec: deployment('bare', 1).spec.template.spec },
    ...[deployment('guard', 2), service('guard'), webhook('guard', 'guard')],
    budget('nobody', { minAvailable: 1 }),
  ]);
  expect(cells).toMatchObject({
    huge: expect.stringMatching(/^never ready/),
    cloud: '0 for 10s | 0 for 1m10s | 0, not back',
  });
  expect(hazards).toMatch(/^huge gets no ready pod even without a fault: no node has enough memory/);
  expect(hazards).toMatch(/crowded gets only 4 of its 5 pods ready.*anti-affinity/);
  expect(hazards).toMatch(/stubborn .* does not return from a dead node.*tolerates an unreachable node for ever/);
  expect(hazards).toMatch(/bare is a single pod, and does not return from a drain/);
  expect(hazards).toMatch(/guard .* does not return from a dead node.*failed calling webhook "guard.shop.example"/);
  expect(hazards).toContain('PodDisruptionBudget default/keep-nobody selects no pod');
  expect(assumptions).toMatch(/pool=gpu.*scheduler own.*nvidia.com\/gpu/);
});

test('a budget that wants all replicas blocks the drain, and requests to nginx are measured', async () => {
  const web = deployment('web', 2, apart('web'), { image: 'nginx' });
  const { cells, measured } = await ownService([web, service('web'), budget('web', { minAvailable: 2 })]);
  expect([cells.web, measured('drain takes').absence.kind]).toEqual([
    expect.stringMatching(/^2, blocks it/),
    'not-within',
  ]);
  // The dead pod gets its half of the requests until its node is missed.
  expect(measured('death: errors end').observedMs).toBeGreaterThan(40_000);
  expect(measured('death: errors end').observedMs).toBeLessThan(60_000);
});

test('each workload or budget that the API server refuses is named with its file', async () => {
  const items = [deployment('Web', 1), budget('web', { minAvailable: 1, maxUnavailable: 1 })];
  await expect(ownService(items)).rejects.toThrow(
    /app.json: cannot create PodDisruptionBudget default\/keep-web.*\napp.json: cannot create Deployment default\/Web/s,
  );
});

test('a pod with two budgets is named, although its drain fails at once', async () => {
  const second = { ...budget('web', { maxUnavailable: 1 }), metadata: { name: 'second' } };
  const items = [deployment('web', 2), budget('web', { maxUnavailable: 1 }), second];
  const file =
    'title: t\ncluster: { hollowNodes: 2 }\nsteps: [load: app.json, until: { workloads: ready }, drain: nodes]';
  const { steps } = await play(file, {}, { 'app.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
  expect(steps.at(-1).obstacles[0].why).toContain('more than one PodDisruptionBudget (keep-web, second)');
});

test('traffic to an image that is not simulated says so, and is no outage', async () => {
  const file = `title: t
cluster: { nodes: 1 }
steps:
  - apply: ${JSON.stringify([deployment('web', 1), service('web')])}
  - until: { endpoints: default/web, count: 1 }
  - wait: 2s
  - { traffic: default/web, name: users }`;
  const { steps } = await play(file);
  expect(steps.at(-1).problem).toContain('"shop.example/app:1" is not simulated');
});

const rollout = `
title: A rollout on full nodes
cluster: { hollowNodes: 2, nodeCpu: 1 }
steps:
  - load: app.json
  - until: { workloads: ready }
  - run: set image deployment/web web=web:2
  - run: rollout status deployment/web --timeout=1m
`;

test.each([
  [{ maxSurge: 1, maxUnavailable: 0 }, /Deployment default\/web: pod \S+ is Pending: .*2 Insufficient cpu/],
  [{ maxSurge: 0, maxUnavailable: 1 }, /^$/],
])('a rollout with %j on full nodes has the problem %s', async (rollingUpdate, problem) => {
  const web = deployment('web', 2, {}, { resources: { requests: { cpu: '1' } } });
  const files = { 'app.json': JSON.stringify({ ...web, spec: { ...web.spec, strategy: { rollingUpdate } } }) };
  const { steps } = await play(rollout, {}, files);
  expect([steps.length, steps.at(-1).problem ?? '']).toEqual([4, expect.stringMatching(problem)]);
});

test('pods on several nodes share a claim for many, whose volume goes with it', async () => {
  const spec = { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'pair' }, spec };
  const apart = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'pair' } } };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } };
  const files = {
    'app.json': JSON.stringify({
      kind: 'List',
      apiVersion: 'v1',
      items: [claim, ...withDisk('pair', 2, { affinity })],
    }),
  };
  const file = `title: t
cluster: { nodes: 2 }
steps:
  - { load: app.json, name: app }
  - until: { pods: app=pair, ready: 2 }
  - { run: get pv, matches: RWX +Delete +Bound }
  - stop: app
  - until: { run: get pv, matches: No resources }`;
  const { steps } = await play(file, {}, files);
  expect(steps.map(({ problem }) => problem)).toEqual(Array(5).fill(undefined));
});

test('a run without a result for a workload is not played again', async () => {
  const { readSource } = textFiles({ 'app.json': JSON.stringify(deployment('web', 1)) });
  const own = asOwnService(readExperiment('own-service', file, true, small), small);
  const parts = [];
  const playNothing = async (_, part) => {
    expect(parts.push(part)).toBeLessThan(10);
    return { steps: [], expectations: [{ name: 'death: longest without a pod', workloads: [] }] };
  };
  const options = { readSource, whatIsNotSimulated: whatALoadLacks, parallel: 1, play: playNothing };
  await expect(playOwnService(own, options)).rejects.toThrow('no result for Deployment default/web');
  expect(parts).toEqual(['room', 'death']);
});
