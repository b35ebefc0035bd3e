import { expect, it } from 'vitest';
import { isSignificantUpdate } from './pod-update.ts';

const containers = [{ name: 'c', image: 'i' }];
const annotations = { 'seccomp.security.alpha.kubernetes.io/pod': 'unconfined' };

it.each([
  ['a new image', { spec: { containers: [{ name: 'c', image: 'j' }] } }, true],
  ['an ephemeral container', { spec: { containers, ephemeralContainers: [{ name: 'e', image: 'i' }] } }, true],
  ['a seccomp annotation, which no kubelet reads', { metadata: { annotations }, spec: { containers } }, false],
])('whether an update with %s is checked', (_name, next, expected) => {
  expect(isSignificantUpdate(next, { spec: { containers } })).toBe(expected);
});
