import { resolve } from 'node:path';
import { alreadyExists, notFound } from '@wherry/api';
import { ensureHollowRbac } from '@wherry/presets/addons';
import { expect, it } from 'vitest';
import { DNS_IP } from '../state/config.ts';
import { optionalAddons } from '../state/disabled-addons.ts';
import { ensureAddons } from './addons.ts';
import { readAddon } from './manifests.ts';
import { ensureVerticalPodAutoscaler } from './vertical-pod-autoscaler.ts';

const context = { root: resolve(import.meta.dirname, '../../../..'), signal: new AbortController().signal };
const info = { server: 'https://192.0.2.1:6443', authority: 'PEM' };

/** Stores objects by `resource/name`, and logs every write. */
function fakeApi() {
  const objects = new Map();
  const writes = [];
  const client = {
    async get(resource, name) {
      if (!objects.has(`${resource.resource}/${name}`)) {
        throw notFound(resource, name);
      }
      return objects.get(`${resource.resource}/${name}`);
    },
    async create(resource, object) {
      if (objects.has(`${resource.resource}/${object.metadata.name}`)) {
        throw alreadyExists(resource, object.metadata.name);
      }
      writes.push(`create ${resource.resource}/${object.metadata.name}`);
      objects.set(`${resource.resource}/${object.metadata.name}`, object);
      return object;
    },
    async delete(resource, name) {
      await client.get(resource, name);
      return objects.delete(`${resource.resource}/${name}`);
    },
    async deleteCollection() {},
    async patch(resource, name, patch) {
      Object.assign(await client.get(resource, name), patch);
      writes.push(`patch ${resource.resource}/${name}`);
      return client.get(resource, name);
    },
  };
  return { client, objects, writes };
}

it('creates the DNS Service at the address that kubelets give to pods', async () => {
  const { client, objects } = fakeApi();
  await ensureAddons(context, client, info);
  expect(objects.get('services/kube-dns').spec.clusterIP).toBe(DNS_IP);
});

it('leaves existing objects alone, except for cluster-info', async () => {
  const { client, writes } = fakeApi();
  await ensureAddons(context, client, info);
  writes.length = 0;
  await ensureAddons(context, client, info);
  await ensureAddons(context, client, { ...info, authority: 'rotated' });
  expect(writes).toEqual(['patch configmaps/cluster-info']);
});

it('creates the same objects in a new cluster, and can be repeated there', async () => {
  const known = fakeApi();
  const fresh = fakeApi();
  await ensureAddons(context, known.client, info);
  for (const _ of [1, 2]) {
    await ensureAddons({ ...context, isNewCluster: true }, fresh.client, info);
  }
  expect(fresh.writes.sort()).toEqual(known.writes.sort());
});

it('removes a disabled add-on once, and no object that the user has applied or creates later', async () => {
  const changed = fakeApi();
  const fresh = fakeApi();
  await ensureAddons(context, changed.client, info);
  const own = { metadata: { name: 'standard', managedFields: [{ operation: 'Apply' }] } };
  for (const { client, objects } of [changed, fresh]) {
    objects.set('storageclasses/standard', own);
    await ensureAddons(context, client, info, optionalAddons);
    expect(objects.has('services/kube-dns')).toBe(false);
    for (const name of ['kube-dns', 'metrics-server']) {
      objects.set(`services/${name}`, { metadata: { name } });
    }
    await ensureAddons(context, client, info, optionalAddons);
    expect(
      [...objects.keys()].filter((key) => /dns|ingress|gateway|local-path|metrics|standard/.test(key)).sort(),
    ).toEqual(['services/kube-dns', 'services/metrics-server', 'storageclasses/standard']);
  }
});

it("reads the autoscaler's mode Off as a string, not as a YAML 1.1 boolean", async () => {
  const { client, objects } = fakeApi();
  await ensureVerticalPodAutoscaler(context, client);
  const { spec } = objects.get('customresourcedefinitions/verticalpodautoscalers.autoscaling.k8s.io');
  const { updatePolicy } = spec.versions[0].schema.openAPIV3Schema.properties.spec.properties;
  expect(updatePolicy.properties.updateMode.enum).toContain('Off');
});

it('lets the hollow-nodes daemon impersonate only its current nodes', async () => {
  const { client, objects } = fakeApi();
  await ensureHollowRbac(client, readAddon(context.root, 'hollow-nodes'), { hollowNodes: 3 }, context.signal);
  await ensureHollowRbac(client, readAddon(context.root, 'hollow-nodes'), { hollowNodes: 1 }, context.signal);
  const { rules } = objects.get('clusterroles/wherry:hollow-nodes');
  const impersonated = rules.filter(({ verbs }) => verbs.includes('impersonate')).map((rule) => rule.resourceNames);
  expect(impersonated).toEqual([['system:nodes'], ['system:node:hollow-node-1']]);
  expect(objects.get('clusterrolebindings/wherry:hollow-nodes').roleRef.name).toBe('wherry:hollow-nodes');
});
