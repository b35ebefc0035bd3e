import { readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

const common = { seed: 1, nextTurn: setImmediate, profile: 'upstream', command: '', node: '', onStep() {} };
const play = (text) => simulate(readExperiment('test', text), { ...common, signal: new AbortController().signal });

test('steps apply, await and delete a custom resource, and an optional one may fail', async () => {
  const { held, steps } = await play(`
title: Custom resources
cluster: { kubeApiserverArg: [max-requests-inflight=300] }
steps:
  - apply:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: widgets.example.com }
        spec:
          group: example.com
          scope: Namespaced
          names: { plural: widgets, kind: Widget }
          versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
      - { apiVersion: example.com/v1, kind: Widget, metadata: { name: w } }
  - until: { object: widgets/w }
  - { apply: [{ apiVersion: example.com/v1, kind: Gadget, metadata: { name: g } }], optional: true }
  - delete: widgets.example.com/default/w
  - assert: { object: widgets/w, exists: false }`);
  expect(steps.flatMap(({ problem, ignoredProblem }) => problem ?? ignoredProblem ?? [])).toEqual([
    'There is no kind Gadget in example.com/v1',
  ]);
  expect(held).toBe(true);
});

test('an experiment passes with the violation that it expects', async () => {
  const { held, invariants } = await play(`
title: A forced deletion
cluster: { nodes: 2 }
expectViolations: [one-pod-per-name]
steps:
  - run: run db --image wherry/echo:1 --overrides '{"spec":{"nodeName":"node-1"}}'
  - until: { pods: run=db, ready: 1 }
  - { fault: pause, target: kubelet-node-1, for: 1m }
  - run: delete pod db --force
  - run: run db --image wherry/echo:1 --overrides '{"spec":{"nodeName":"node-2"}}'
  - until: { pods: run=db, ready: 1 }`);
  expect(invariants.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id)).toEqual(['one-pod-per-name']);
  expect(held).toBe(true);
});
