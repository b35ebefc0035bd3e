import { expect, it } from 'vitest';
import { ephemeralMountProblem, mountProblem } from './mountable-secrets.ts';

const annotations = { 'kubernetes.io/enforce-mountable-secrets': 'true' };
const account = { metadata: { name: 'app', annotations }, secrets: [{ name: 'listed' }] };
const variable = (name) => [{ name: 'c', env: [{ name: 'A', valueFrom: { secretKeyRef: { name, key: 'a' } } }] }];
const source = (name) => [{ name: 'c', envFrom: [{ secretRef: { name } }] }];

it.each([
  ['containers', variable, mountProblem, 'container c with envVar A'],
  ['containers', source, mountProblem, 'container c with envFrom'],
  ['initContainers', variable, mountProblem, 'init container c with envVar A'],
  ['initContainers', source, mountProblem, 'init container c with envFrom'],
  ['ephemeralContainers', variable, ephemeralMountProblem, 'ephemeral container c with envVar A'],
  ['ephemeralContainers', source, ephemeralMountProblem, 'ephemeral container c with envFrom'],
])('%s (%#) may use only the Secrets that an enforcing ServiceAccount lists', (field, containers, problemOf, place) => {
  const using = (secret) => ({ containers: [], [field]: containers(secret) });
  expect(problemOf(using('other'), account)).toBe(
    `${place} referencing secret.secretName="other" is not allowed because service account app does not reference that secret`,
  );
  expect(problemOf(using('listed'), account)).toBeUndefined();
  expect(problemOf(using('other'), { metadata: { name: 'app' } })).toBeUndefined();
});
