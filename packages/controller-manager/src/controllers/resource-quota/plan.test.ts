import { type ApiObject, type Pod, type Resource, type ResourceQuota, resources } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { countedResources, needsRecount, planQuota } from './plan.ts';

const quota = (hard: Record<string, string>, more: Partial<ResourceQuota> = {}): ResourceQuota => ({
  metadata: { name: 'q', namespace: 'ns' },
  spec: { hard },
  ...more,
});
const pod = (requests: Record<string, string>, spec: object = {}, phase = 'Running'): Pod => ({
  metadata: { name: 'p', namespace: 'ns' },
  spec: { containers: [{ name: 'c', resources: { requests } }], ...spec },
  status: { phase },
});
const among =
  (objects: Readonly<Record<string, readonly ApiObject[]>>) =>
  (resource: Resource): readonly ApiObject[] =>
    objects[resource.resource] ?? [];

describe('countedResources', () => {
  it.each([
    [['requests.cpu', 'pods'], ['pods']],
    [['count/deployments.apps'], ['deployments']],
    [
      ['services.nodeports', 'secrets'],
      ['secrets', 'services'],
    ],
    [['gold.storageclass.storage.k8s.io/requests.storage'], ['persistentvolumeclaims']],
    [['gold.deviceclass.resource.k8s.io/devices'], ['resourceclaims']],
    [['requests.example.com/gpu'], ['pods']],
    [['count/unicorns.example.com'], []],
  ])('%j counts %j', (names, expected) => {
    expect(
      countedResources(names)
        .map(({ resource }) => resource)
        .sort(),
    ).toEqual(expected);
  });
});

describe('planQuota', () => {
  it('counts custom resources', () => {
    const group = { group: 'example.com', version: 'v1' };
    const unicorns = { ...group, resource: 'unicorns', kind: 'Unicorn', namespaced: true };
    const given = quota({ 'count/unicorns.example.com': '2' });
    const objects = among({ unicorns: [{ metadata: { name: 'a' } }] });
    expect(planQuota(given, objects, 0, [unicorns])?.used).toEqual({ 'count/unicorns.example.com': '1' });
  });

  it('counts existing objects, except terminated pods', () => {
    const pods = [pod({ cpu: '250m', memory: '64Mi' }), pod({ cpu: '1' }), pod({ cpu: '5' }, {}, 'Succeeded')];
    const plan = planQuota(
      quota({ 'requests.cpu': '4', memory: '1Gi', pods: '5', 'count/pods': '9' }),
      among({ pods }),
      0,
    );
    expect(plan).toEqual({
      hard: { 'requests.cpu': '4', memory: '1Gi', pods: '5', 'count/pods': '9' },
      used: { 'requests.cpu': '1250m', memory: '64Mi', pods: '2', 'count/pods': '3' },
    });
  });

  it('changes nothing when the status is current, whatever its format', () => {
    const status = { hard: { pods: '5' }, used: { pods: '1' } };
    expect(planQuota(quota({ pods: '5' }, { status }), among({ pods: [pod({})] }), 0)).toBeUndefined();
    expect(planQuota(quota({ pods: '6' }, { status }), among({ pods: [pod({})] }), 0)?.hard).toEqual({ pods: '6' });
  });

  it('keeps usage without an evaluator, and drops usage that is no longer limited', () => {
    const status = { hard: { 'count/x.y': '5', pods: '1' }, used: { 'count/x.y': '3', pods: '1' } };
    expect(planQuota(quota({ 'count/x.y': '5' }, { status }), among({}), 0)?.used).toEqual({ 'count/x.y': '3' });
  });

  const scoped = (scopes: readonly string[], pods: readonly Pod[]) =>
    planQuota({ ...quota({ pods: '5' }), spec: { hard: { pods: '5' }, scopes } }, among({ pods }), 0)?.used?.['pods'];
  it.each([
    ['Terminating', '1'],
    ['NotTerminating', '2'],
    ['BestEffort', '1'],
    ['NotBestEffort', '2'],
    ['PriorityClass', '1'],
    ['CrossNamespacePodAffinity', '1'],
  ])('counts the pods in scope %s', (scope, expected) => {
    const term = { topologyKey: 'zone', namespaces: ['other'] };
    const pods = [
      pod({ cpu: '1' }, { activeDeadlineSeconds: 5 }),
      pod({}, { priorityClassName: 'high' }),
      pod({ cpu: '1' }, { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
    ];
    expect(scoped([scope], pods)).toBe(expected);
  });
});

it('replenishes when an object is deleted or shrinks, not when it is created', () => {
  const running = pod({ cpu: '1' });
  const now = (status: Pod['status']): Pod => ({ ...running, ...(status !== undefined && { status }) });
  expect(needsRecount(resources.pods, undefined, running, 0)).toBe(false);
  expect(needsRecount(resources.pods, running, undefined, 0)).toBe(true);
  expect(needsRecount(resources.pods, running, now({ phase: 'Failed' }), 0)).toBe(true);
  expect(needsRecount(resources.pods, running, now({ phase: 'Running', podIP: '1.2.3.4' }), 0)).toBe(false);
  expect(needsRecount(resources.configmaps, { metadata: {} }, { metadata: {} }, 0)).toBe(false);
});
