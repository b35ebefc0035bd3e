import { expect, it } from 'vitest';
import { newPodInfo } from '../framework/pod-info.ts';
import { pod } from '../testing/cluster-builder.ts';
import { workloadSelector } from './workload-selectors.ts';

it.each([
  ['apps/v1', true],
  ['example.com/v1', false],
])('the pod of a StatefulSet of %s has the selector of the built-in one: %s', (apiVersion, hasSelector) => {
  const ownerReferences = [{ apiVersion, kind: 'StatefulSet', name: 'web', uid: '1', controller: true }];
  const owned = newPodInfo({ ...pod('p'), metadata: { ...pod('p').metadata, ownerReferences } });
  const statefulSets = { get: () => ({ spec: { selector: { matchLabels: { app: 'web' } } } }) };
  expect(workloadSelector(owned, { services: { byIndex: () => [] }, statefulSets }) !== undefined).toBe(hasSelector);
});
