import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { readExperiment, undoWrites, withJournal } from '@wherry/lab';
import { expect, test } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { playOn } from './simulate.ts';

const namespace = 'default';
const { configmaps, nodes, statefulsets, pods, namespaces } = resources;
const options = { seed: 1, profile: 'upstream', command: '', node: '', signal: new AbortController().signal };
const labels = { app: 'a' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'app:1' }] } };

async function started() {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, hollowNodes: 1 });
  await cluster.run(cluster.up());
  return cluster;
}

test("the writes of a journal are taken back, and those of the cluster's user stay", async () => {
  const cluster = await started();
  const { client: user } = cluster;
  const { clock } = cluster.world;
  const entries = [];
  const journal = { newId: () => String(entries.length), add: (entry) => entries.push(entry), entries: () => entries };
  const lab = new ApiClient(withJournal(cluster.transport(), journal));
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
    expect(await undoWrites(undoing, entries, clock, 120_000)).toEqual([]);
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

test('neither the result nor the progress of a run has the value of a Secret, also one that it only read', async () => {
  const cluster = await started();
  const users = { metadata: { name: 'users', namespace }, stringData: { key: 'users-password' } };
  await cluster.run(cluster.client.create(resources.secrets, users));
  const file = `
title: Secrets
steps:
  - run: create secret generic a --from-literal=key=zq1
  - { run: 'get secret users -o jsonpath={.data.key}', saveAs: read }
  - run: create configmap copy --from-literal=key={{read}}
  - run: get configmap copy -o yaml
  - { run: get secret a -o yaml, matches: nothing }
`;
  const steps = [];
  const played = playOn(cluster, readExperiment('e', file), { ...options, onStep: (step) => steps.push(step) });
  const printed = JSON.stringify([await cluster.run(played), steps]);
  expect(steps).toHaveLength(5);
  expect(printed).toContain('--from-literal=key=REDACTED');
  for (const value of ['zq1', 'users-password'].flatMap((text) => [text, btoa(text)])) {
    expect(printed).not.toContain(value);
  }
});
