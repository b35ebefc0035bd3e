import { join } from 'node:path';
import { readDocuments } from '@wherry/client';
import { expect, test } from 'vitest';
import { checkAddons, checkPolicies } from './addons.ts';
import { addonManifest, optionalAddons } from './installer/addon-manifests.ts';

const root = join(import.meta.dirname, '../../../..');
const cluster = (cni = 'ptp') => ({ record: { cni }, quote: (words: string) => `"wherry ${words}"` });
const workloads = (states: Record<string, boolean>) => new Map(Object.entries(states));

test.each([...optionalAddons, 'network-policy'])('the manifest of %s gives roles only to its own pods', (name) => {
  const objects = readDocuments(Buffer.from(addonManifest(root, name)));
  const ids = objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  expect(ids).toEqual([...new Set(ids)]);
  expect(ids).toContain(`ServiceAccount ${name}`);
  const pods = objects.filter(({ spec }) => spec?.template !== undefined);
  expect(pods.map(({ metadata, spec }) => [metadata.name, spec.template.spec.serviceAccountName])).toEqual([
    [name, name],
  ]);
  const subjects = objects.flatMap((object) => object.subjects ?? []);
  expect(new Set(subjects.map((subject) => `${subject.kind} ${subject.namespace}/${subject.name}`))).toEqual(
    new Set([`ServiceAccount kube-system/${name}`]),
  );
});

test('both StorageClasses name the provisioner that runs', () => {
  const objects = readDocuments(Buffer.from(addonManifest(root, 'local-path')));
  const { args } = objects.find(({ kind }) => kind === 'DaemonSet').spec.template.spec.containers[0];
  const classes = objects.filter(({ kind }) => kind === 'StorageClass');
  expect(classes.map(({ provisioner }) => args.includes(`--provisioner=${provisioner}`))).toEqual([true, true]);
});

test.each([
  [
    {},
    'skip',
    '"wherry up --addons" applies what is absent: the ingress controller, the StorageClass, the metrics-server',
  ],
  [{ ingress: true, 'local-path': true }, 'skip', 'absent: the metrics-server'],
  [{ ingress: false }, 'warn', 'not ready: ingress'],
  [{ ingress: true, 'local-path': true, 'metrics-server': true }, 'ok', 'are ready'],
])('checkAddons with %j', (states, verdict, finding) => {
  expect(checkAddons(cluster(), workloads(states))).toMatchObject({
    verdict,
    finding: expect.stringContaining(finding),
  });
});

test.each([
  ['none', {}, 'skip'],
  ['ptp', {}, 'warn'],
  ['ptp', { 'network-policy': false }, 'warn'],
  ['ptp', { 'network-policy': true }, 'ok'],
])('checkPolicies with --cni %s and %j', (cni, states, verdict) => {
  expect(checkPolicies(cluster(cni), workloads(states)).verdict).toBe(verdict);
});
