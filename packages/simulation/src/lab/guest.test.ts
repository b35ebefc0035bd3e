import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { readExperiment, undoWrites, withJournal } from '@wherry/lab';
import { expect, test } from 'vitest';
import { startedCluster } from '../testing/started-cluster.ts';
import { playOn } from './simulate.ts';

const namespace = 'default';
const { configmaps, nodes, statefulsets, pods, namespaces } = resources;
const options = { seed: 1, profile: 'upstream', command: '', node: '', signal: new AbortController().signal };
const labels = { app: 'a' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'app:1' }] } };

test("the writes of a journal are taken back, and those of the cluster's user stay", async () => {
  const cluster = await startedCluster();
  const { client: user } = cluster;
  const { clock } = cluster.world;
  const entries = [];
  const journal = { newId: () => String(entries.length), add: (entry) => entries.push(entry), entries: () => entries };
  const lab = new ApiClient(withJournal(cluster.transport(), journal, clock));
  const map = (name, more = {}) => ({ metadata: { name, namespace }, ...more });
  const patchNode = (client, patch) => client.patch(nodes, 'hollow-node-1', patch);
  const names = async (resource) =>
    (await user.list(resource, { namespace })).items.map(({ metadata }) => metadata.name);

  async function play() {
    for (const name of ['changed', 'deleted', 'refused']) {
      await user.create(configmaps, map(name, { data: { a: 'user' } }));
    }
    await lab.patch(configmaps, 'changed', { data: { a: 'lab', b: 'lab' } }, { namespace });
    await lab.delete(configmaps, 'deleted', { namespace });
    await expect(lab.create(configmaps, map('refused'))).rejects.toThrow('already exists');
    await lab.create(configmaps, { metadata: { generateName: 'any-', namespace } });
    const held = { metadata: { name: 'held', namespace, finalizers: ['lab.example/hold'] } };
    await lab.create(configmaps, held, { fieldManager: 'wherry-lab' });
    await lab.create(configmaps, map('replaced'));
    await lab.create(namespaces, { metadata: { name: 'own' } });
    const claim = {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    };
    const workload = { selector: { matchLabels: labels }, template };
    await lab.create(statefulsets, map('db', { spec: { ...workload, volumeClaimTemplates: [claim] } }));
    await lab.create(resources.replicasets, map('web', { spec: workload }));
    await clock.sleep(5_000);
    const pod = (await names(pods)).find((name) => name.startsWith('web-'));
    await lab.patch(pods, pod, { metadata: { labels: { app: 'nobody' } } }, { namespace });
    await patchNode(lab, { spec: { taints: [{ key: 'gone', effect: 'NoExecute' }] } });
    await patchNode(lab, { spec: { taints: null } });
    await patchNode(lab, { metadata: { labels: { lab: 'a' } }, spec: { unschedulable: true } });
    const webhook = {
      name: 'guard.lab.example',
      clientConfig: { url: 'https://127.0.0.1:1/' },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    };

    await user.patch(configmaps, 'changed', { data: { c: 'user' } }, { namespace });
    await user.delete(configmaps, 'replaced', { namespace });
    await user.create(configmaps, map('replaced'));
    await patchNode(user, { metadata: { labels: { user: 'a' } } });
    await lab.create(resources.validatingwebhookconfigurations, { metadata: { name: 'guard' }, webhooks: [webhook] });
    await clock.sleep(5_000);
    expect(await names(resources.persistentvolumeclaims)).toEqual(['data-db-0']);

    const sent = [];
    const undoing = user.intercepted((request, send) => {
      sent.push(request.body);
      return send(request);
    });
    expect(await undoWrites(undoing, journal, clock, 120_000)).toEqual({ kept: [], failed: [] });
    expect(sent.join(), 'a taint that was removed does not come back').not.toContain('NoExecute');
    await clock.sleep(60_000);

    expect(await names(configmaps)).toEqual(['changed', 'deleted', 'kube-root-ca.crt', 'refused', 'replaced']);
    expect((await user.get(configmaps, 'changed', { namespace })).data).toEqual({ a: 'user', c: 'user' });
    for (const resource of [
      pods,
      statefulsets,
      resources.persistentvolumeclaims,
      resources.validatingwebhookconfigurations,
    ]) {
      expect(await names(resource), resource.kind).toEqual([]);
    }
    expect(await names(namespaces)).not.toContain('own');
    const { metadata, spec } = await user.get(nodes, 'hollow-node-1');
    expect([metadata.labels.lab, metadata.labels.user, spec.unschedulable, spec.taints]).toEqual([
      undefined,
      'a',
      undefined,
      undefined,
    ]);
  }
  await cluster.run(play());
});

const secretsFile = `
title: Secrets
cluster: { nodes: 1 }
steps:
  - run: create secret generic a --from-literal=key=zq1 --from-literal=user=postgres
  - run: create deployment shop-postgres --image postgres:16
  - run: get deployments -o wide
  - { run: 'get secret users -o jsonpath={.data.key}', saveAs: read }
  - run: create configmap copy --from-literal=key={{read}}
  - run: get configmap copy -o yaml
  - { run: 'get pod {{read}}', optional: true }
  - { until: { object: 'pods/{{read}}' }, within: 1s, optional: true }
  - { apply: [{ apiVersion: v1, kind: Secret, metadata: { name: b }, data: { key: 47114711 } }], optional: true }
  - run: create token default
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: teller }
        spec:
          containers:
            - name: probed
              image: busybox
              command: [sleep, '3600']
              envFrom: [{ secretRef: { name: users } }]
              readinessProbe: { exec: { command: [sh, -c, 'echo $key; exit 1'] } }
      - apiVersion: v1
        kind: Pod
        metadata: { name: hooked }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: hooked
              image: busybox
              command: [sleep, '3600']
              envFrom: [{ secretRef: { name: users } }]
              lifecycle: { postStart: { exec: { command: [sh, -c, 'echo $key; exit 1'] } } }
  - { until: { settled: default }, within: 30s, optional: true }
  - run: exec teller -- env
  - { assert: { run: exec teller -- env, matches: zq1 }, optional: true }
  - { run: get secret a -o yaml, matches: nothing }
`;

test('a result has no Secret and no token, whichever step or daemon has printed it, and no name changes', async () => {
  const cluster = await startedCluster({ nodes: 1 });
  const users = { metadata: { name: 'users', namespace }, stringData: { key: 'users-password' } };
  await cluster.run(cluster.client.create(resources.secrets, users));
  const live = [];
  const onStep = (step) => live.push(step.unrecorded);
  const result = await cluster.run(playOn(cluster, readExperiment('e', secretsFile), { ...options, onStep }));

  const values = ['zq1', 'users-password', '47114711'].flatMap((text) => [text, btoa(text)]);
  expect(JSON.stringify(result).match(new RegExp(`.{0,80}(${values.join('|')}|eyJ).{0,40}`, 'g'))).toBeNull();
  expect(result.steps).toHaveLength(15);
  expect(result.steps[2].output).toMatch(/shop-postgres .* postgres:16/);
  expect(result.steps[11].ignoredProblem).toMatch(/^not within 30s.*teller is not ready: Readiness probe failed/s);
  expect(live[11]).toContain('Readiness probe failed: users-password');
  expect(live[12]).toContain('key=users-password');
});
