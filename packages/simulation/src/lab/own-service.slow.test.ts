// Mistakes in a user's manifests, which `own-service` must show and name, and their repairs.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';

const experiment = readFileSync(new URL('../../../lab/experiments/98-own-service.yaml', import.meta.url), 'utf8');
/** Three nodes for pods, each in a zone of its own. */
const small = { manifests: 'app.json', nodes: '4', toleration: '5', reboot: '15s', patience: '90s' };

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

async function ownService(items, values = {}) {
  const files = { 'app.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) };
  const run = await play(experiment, { ...small, ...values }, files);
  const measured = (name) => run.expectations.find(({ what }) => what === name);
  const harm = (fault, name) => {
    const found = measured(`${fault}: longest without a pod`).workloads.find((each) =>
      each.workload.endsWith(`/${name}`),
    );
    return { ...found, causes: found.causes.join('\n') };
  };
  expect(run.invariants.flatMap(({ problems }) => problems)).toEqual([]);
  return { run, measured, harm };
}

test('a budget that wants all replicas blocks the drain, and requests to nginx are measured', async () => {
  const items = [deployment('web', 2, {}, { image: 'nginx' }), service('web'), budget('web', { minAvailable: 2 })];
  const { run, measured, harm } = await ownService(items, { service: 'web' });
  const words = 'the disruption budget keep-web needs 2 healthy pods and has 2 currently';
  expect(measured('drain takes').absence.kind).toBe('not-within');
  expect(run.steps.findLast(({ name }) => name === 'drained').ignoredProblem).toContain(words);
  expect(harm('drain', 'web')).toMatchObject({ fewest: 2, causes: expect.stringContaining(words) });
  // The dead pod gets its half of the requests until its node is missed.
  expect(measured('death: errors end').observedMs).toBeGreaterThan(40_000);
  expect(measured('death: errors end').observedMs).toBeLessThan(60_000);
});

test('affinities and webhooks that keep pods from running are shown and named', async () => {
  const { run, measured, harm } = await ownService(
    [
      deployment('crowded', 4, apart('crowded')),
      deployment('pinned', 2, onOneNode),
      deployment('zoned', 3, overZones('zoned', 'DoNotSchedule')),
      ...[deployment('guard', 1, onOneNode), service('guard'), webhook('guard', 'guard')],
      ...[deployment('guards', 3), service('guards'), webhook('guards', 'guards')],
    ],
    { service: 'guard' },
  );
  expect([run.verdict, measured('all pods are ready at first').held]).toEqual(['failed', false]);
  expect(harm('drain', 'crowded')).toMatchObject({
    wanted: 4,
    before: 3,
    causes: expect.stringContaining('anti-affinity'),
  });

  expect(harm('death', 'pinned')).toMatchObject({ before: 2, fewest: 0, after: 0 });
  expect(harm('death', 'pinned').causes).toMatch(/all its 2 pods were on node-3.*node affinity\/selector/s);
  expect(harm('zone', 'zoned')).toMatchObject({
    before: 3,
    after: 2,
    causes: expect.stringContaining('topology spread'),
  });

  expect(harm('death', 'guard')).toMatchObject({ fewest: 0, after: 0 });
  expect(harm('death', 'guard').causes).toContain('failed calling webhook "guard.shop.example"');
  expect(harm('drain', 'guards')).toMatchObject({
    after: 3,
    causes: expect.stringContaining('must admit its own pods'),
  });
  expect(measured('death: errors end').problem).toMatch(/"shop.example\/app:1" is not simulated/);
});

test('the repaired manifests show nothing', async () => {
  const workloads = [
    deployment('web', 2),
    deployment('crowded', 2, apart('crowded')),
    deployment('pinned', 2),
    deployment('zoned', 3, overZones('zoned', 'ScheduleAnyway')),
    deployment('guard', 2),
  ];
  const names = workloads.map(({ metadata }) => metadata.name);
  const budgets = names.map((name) => budget(name, { maxUnavailable: 1 }));
  const { run, harm } = await ownService([...workloads, ...budgets, service('guard'), webhook('guard', 'web')]);
  expect([run.verdict, run.steps.flatMap(({ obstacles = [] }) => obstacles)]).toEqual(['passed', []]);
  for (const fault of ['drain', 'death', 'zone']) {
    for (const name of names) {
      const { wanted, fewest, after, causes } = harm(fault, name);
      expect({ fault, name, lost: wanted - fewest <= 1, after, causes }).toEqual({
        fault,
        name,
        lost: true,
        after: wanted,
        causes: '',
      });
    }
  }
});

test('a slow start is measured, and so are a StatefulSet on a dead node and a missing Secret', async () => {
  const nginx = { image: 'nginx' };
  const readinessProbe = { httpGet: { port: 80 }, initialDelaySeconds: 40, periodSeconds: 1 };
  const { harm } = await ownService([
    deployment('slow', 1, onOneNode, { ...nginx, readinessProbe }),
    { ...deployment('db', 1, onOneNode, nginx), kind: 'StatefulSet' },
    deployment('locked', 1, {}, { ...nginx, envFrom: [{ secretRef: { name: 'keys' } }] }),
  ]);
  // Its node is away for 15 s, and the probe waits for 40 s.
  expect(harm('drain', 'slow').withoutAnyMs).toBeGreaterThan(55_000);
  expect(harm('drain', 'slow').withoutAnyMs).toBeLessThan(65_000);
  expect(harm('death', 'db')).toMatchObject({
    after: 0,
    causes: expect.stringContaining('a StatefulSet does not replace'),
  });
  expect(harm('drain', 'locked')).toMatchObject({
    before: 0,
    causes: expect.stringContaining('secret "keys" not found'),
  });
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
