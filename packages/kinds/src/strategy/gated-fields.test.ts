import { facts } from '@wherry/api';
import { expect, it } from 'vitest';
import { GatedFields } from './gated-fields.ts';

const slices = facts.ofKind('resource.k8s.io', 'v1', 'ResourceSlice');
const cronJobs = facts.ofKind('batch', 'v1', 'CronJob');
const byDefault = new GatedFields({});
const withGates = (gates) => new GatedFields({ gates: new Map(Object.entries(gates)) });

const slice = (...devices) => ({ spec: { driver: 'd', nodeName: 'n', devices } });
const nodeAllocatableResources = { cpu: {} };

it('drops fields inside lists and maps, and changes nothing of its argument', () => {
  const attributes = { cores: { int: 2, ints: [1, 2] }, model: { string: 'a' } };
  const sent = slice({ name: 'a' }, { name: 'b', nodeAllocatableResources, attributes });
  const copy = structuredClone(sent);
  expect(byDefault.drop(slices, sent, undefined)).toStrictEqual(
    slice({ name: 'a' }, { name: 'b', attributes: { cores: { int: 2 }, model: { string: 'a' } } }),
  );
  expect(sent).toEqual(copy);
});

it('returns an object without such fields as it is', () => {
  const sent = slice({ name: 'a' });
  expect(byDefault.drop(slices, sent, undefined)).toBe(sent);
});

it('keeps all fields of a feature that the stored object uses, and no others', () => {
  const stored = slice({ name: 'a', attributes: { on: { bools: [true] } } });
  const attributes = { cores: { ints: [1] } };
  const sent = slice({ name: 'a' }, { name: 'b', attributes, nodeAllocatableResources });
  expect(byDefault.drop(slices, sent, stored)).toEqual(slice({ name: 'a' }, { name: 'b', attributes }));
});

it('keeps the fields of an absent feature whose gate is on, if the server can store them', () => {
  const leases = facts.ofKind('coordination.k8s.io', 'v1', 'Lease');
  const sent = { spec: { preferredHolder: 'a' } };
  expect(withGates({ CoordinatedLeaderElection: true }).drop(leases, sent, undefined)).toBe(sent);
  const job = cronJob({ schedulingGroup: { podGroupName: 'w' } });
  expect(withGates({ GenericWorkload: true }).drop(cronJobs, job, undefined)).toEqual(cronJob({}));
});

function cronJob(spec) {
  return { spec: { jobTemplate: { spec: { template: { spec } } } } };
}

it('with ContainerStopSignals off, a lifecycle that had only a stop signal goes too', () => {
  const preStop = { sleep: { seconds: 1 } };
  const stopSignal = 'SIGUSR1';
  const sent = cronJob({
    initContainers: [{ lifecycle: { stopSignal } }],
    containers: [{ lifecycle: { stopSignal, preStop } }, { lifecycle: {} }],
  });
  expect(withGates({ ContainerStopSignals: true }).drop(cronJobs, sent, undefined)).toBe(sent);
  expect(byDefault.drop(cronJobs, sent, sent), 'a stored one stays').toBe(sent);
  expect(byDefault.drop(cronJobs, sent, undefined)).toStrictEqual(
    cronJob({ initContainers: [{}], containers: [{ lifecycle: { preStop } }, { lifecycle: {} }] }),
  );
});

it('keeps hostUsers, so that a pod never runs without the isolation that it asked for', () => {
  const sent = cronJob({ hostUsers: false });
  expect(byDefault.drop(cronJobs, sent, undefined)).toBe(sent);
});
