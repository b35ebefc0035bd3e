import { applyStrategicMerge, facts, patchMeta } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { threeWayPatch } from './three-way.ts';

const schema = patchMeta(facts.ofKind('apps', 'v1', 'Deployment'));
const deployment = (spec: object, metadata: object = {}) => ({ metadata: { name: 'web', ...metadata }, spec });
const pod = (...containers: object[]) => ({ template: { spec: { containers } } });

describe('threeWayPatch', () => {
  it('is empty when the live object matches, even with extra fields', () => {
    const manifest = deployment({ replicas: 3, ...pod({ name: 'a', image: 'x' }) });
    const live = deployment(
      {
        replicas: 3,
        strategy: { type: 'RollingUpdate' },
        ...pod({ name: 'a', image: 'x', imagePullPolicy: 'Always' }),
      },
      { uid: 'u' },
    );
    expect(threeWayPatch(manifest, manifest, live, schema)).toEqual({});
  });

  it('changes fields and removes those dropped since the last apply, and no others', () => {
    const last = deployment({ replicas: 3, paused: true, minReadySeconds: 5 });
    const live = deployment({ replicas: 3, paused: true, minReadySeconds: 5, revisionHistoryLimit: 7 });
    expect(threeWayPatch(last, deployment({ replicas: 4, minReadySeconds: 5 }), live, schema)).toEqual({
      spec: { replicas: 4, paused: null },
    });
  });

  it('patches list items by their merge key and deletes dropped ones', () => {
    const last = deployment(pod({ name: 'a', image: 'x' }, { name: 'old', image: 'y' }));
    const manifest = deployment(pod({ name: 'a', image: 'x2' }, { name: 'new', image: 'z' }));
    const live = deployment(
      pod({ name: 'a', image: 'x' }, { name: 'old', image: 'y' }, { name: 'sidecar', image: 'injected' }),
    );
    expect(threeWayPatch(last, manifest, live, schema)).toEqual({
      spec: {
        template: {
          spec: {
            '$setElementOrder/containers': [{ name: 'a' }, { name: 'new' }],
            containers: [
              { image: 'x2', name: 'a' },
              { name: 'new', image: 'z' },
              { $patch: 'delete', name: 'old' },
            ],
          },
        },
      },
    });
  });

  it.each([
    ['a', 'a', 'a b', 'a b'],
    ['a c', 'a c', 'a b c', 'a b c'],
    ['a b', 'a b', 'b a', 'b a'],
    ['a b', 'a injected b', 'a c', 'a injected c'],
  ])('after %s, makes of the live containers %s and the manifest %s: %s', (...lists) => {
    const [last, live, manifest, result] = lists.map((names) =>
      deployment(pod(...names.split(' ').map((name) => ({ name })))),
    );
    expect(applyStrategicMerge(live, threeWayPatch(last, manifest, live, schema), schema)).toEqual(result);
  });

  it('drops the source that someone else gave to a volume', () => {
    const volume = (source) => deployment({ template: { spec: { volumes: [{ name: 'v', ...source }] } } });
    const manifest = volume({ emptyDir: {} });
    const live = volume({ hostPath: { path: '/' } });
    expect(applyStrategicMerge(live, threeWayPatch(manifest, manifest, live, schema), schema)).toEqual(manifest);
  });

  it('sends a field with the strategy replace whole', () => {
    const budget = patchMeta(facts.ofKind('policy', 'v1', 'PodDisruptionBudget'));
    const [live, manifest] = [{ a: 'b' }, { a: 'b', c: 'd' }].map((matchLabels) => ({
      spec: { selector: { matchLabels } },
    }));
    expect(threeWayPatch(live, manifest, live, budget)).toEqual(manifest);
  });

  // A deletion names only the number. kubectl sends the TCP port again only if it lacks a field of the UDP port.
  it.each([
    [{ containerPort: 53 }, [{ containerPort: 53, protocol: null }]],
    [{ containerPort: 53, protocol: 'TCP' }, []],
  ])('removing the UDP port beside %j leaves %j', (tcp, left) => {
    const withPorts = (ports: readonly object[]) => deployment(pod({ name: 'a', ports }));
    const live = withPorts([tcp, { containerPort: 53, protocol: 'UDP' }]);
    const patch = threeWayPatch(live, withPorts([tcp]), live, schema);
    expect(applyStrategicMerge(live, patch, schema)).toEqual(withPorts(left));
  });

  it('refuses an item without its merge key', () => {
    const live = deployment(pod({ name: 'a' }));
    expect(() => threeWayPatch(live, deployment(pod({ image: 'x' })), live, schema)).toThrow('merge key: name');
  });

  it('keeps only the named members of a union', () => {
    const last = deployment({ strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } } });
    const live = deployment({
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: '25%' } },
    });
    expect(threeWayPatch(last, deployment({ strategy: { type: 'Recreate' } }), live, schema)).toEqual({
      spec: { strategy: { type: 'Recreate', rollingUpdate: null, $retainKeys: ['type'] } },
    });
  });

  it('adds to and removes from sets', () => {
    const last = { metadata: { finalizers: ['a', 'b'] } };
    const live = { metadata: { finalizers: ['a', 'b', 'theirs'] } };
    expect(threeWayPatch(last, { metadata: { finalizers: ['b', 'c'] } }, live, schema)).toEqual({
      metadata: {
        finalizers: ['c'],
        '$deleteFromPrimitiveList/finalizers': ['a'],
        '$setElementOrder/finalizers': ['b', 'c'],
      },
    });
  });

  it('sets the order of a set that the manifest does not have sorted', () => {
    const manifest = { metadata: { finalizers: ['b', 'a'] } };
    expect(threeWayPatch(manifest, manifest, manifest, schema)).toEqual({
      metadata: { '$setElementOrder/finalizers': ['b', 'a'] },
    });
  });

  it('deletes what the last apply had, although the live object lacks its parent', () => {
    const [last, manifest] = [{ a: '1', b: '2' }, { a: '1' }].map((labels) => ({ metadata: { labels } }));
    expect(threeWayPatch(last, manifest, { metadata: {} }, schema)).toEqual({
      metadata: { labels: { a: '1', b: null } },
    });
  });

  it('sends the null of a built-in kind each time', () => {
    const manifest = deployment({ replicas: null });
    expect(threeWayPatch(manifest, manifest, deployment({ replicas: 5 }), schema)).toEqual({
      spec: { replicas: null },
    });
  });

  it.each([
    [{ replicas: null }, { replicas: null }, { replicas: 5 }, {}],
    [{ replicas: 1 }, { replicas: null }, { replicas: 5 }, { spec: { replicas: null } }],
    [{}, { replicas: null }, {}, { spec: { replicas: null } }],
    [{ a: { b: null } }, { a: { b: null } }, {}, {}],
    [{}, { a: {} }, {}, { spec: { a: {} } }],
    [{}, { a: {} }, { a: { b: 1 } }, {}],
    [{}, { list: [{ a: null }] }, { list: [{}] }, { spec: { list: [{}] } }],
  ])('of a custom resource after %j, with the manifest %j and the live %j, is %j', (last, manifest, live, patch) => {
    expect(threeWayPatch({ spec: last }, { spec: manifest }, { spec: live }, undefined)).toEqual(patch);
  });

  it('replaces lists of custom resources whole', () => {
    expect(threeWayPatch({}, { spec: { list: [1, 2] } }, { spec: { list: [1] } }, undefined)).toEqual({
      spec: { list: [1, 2] },
    });
  });
});

it.each(['constructor', 'toString', '__proto__'])('threeWayPatch adds, changes and removes the key %s', (key) => {
  const patch = (last: object, wanted: object) =>
    JSON.stringify(threeWayPatch({ data: last }, { data: wanted }, { data: last }, undefined));
  expect(patch({}, { [key]: {} })).toBe(`{"data":{"${key}":{}}}`);
  expect(patch({ [key]: 'a' }, { [key]: 'b' })).toBe(`{"data":{"${key}":"b"}}`);
  expect(patch({ [key]: 'a' }, {})).toBe(`{"data":{"${key}":null}}`);
});
