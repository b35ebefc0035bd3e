import { expect, it } from 'vitest';
import { defaultProfile, makeProfile } from '../configuration/profiles.ts';
import { node, pod, viewOf } from '../testing/cluster-builder.ts';
import { Batch, signatureOf } from './batch.ts';
import { firstRefusal, SchedulingCycle } from './cycle.ts';
import { newPodInfo } from './pod-info.ts';

const withoutSpread = makeProfile(
  { pluginConfig: [{ name: 'PodTopologySpread', args: { defaultingType: 'List' } }] },
  {},
);
const infoOf = (name, spec = {}) => {
  const made = pod(name);
  return newPodInfo({ ...made, spec: { ...made.spec, ...spec } });
};

function setUp(profile = withoutSpread) {
  const counted = [];
  const batch = new Batch({ attempted: (result) => counted.push(result), flushed: (reason) => counted.push(reason) });
  const view = viewOf([node('a'), node('b'), node('c')]);
  const cycle = new SchedulingCycle(profile, () => 0);
  const refusal = { plugin: 'NodePorts', reasons: ['in use'], resolvable: true };
  const attempt = (info, number, nowMs, full = ['c']) => {
    const checked = [];
    const checkAt = (prepared, row) => {
      checked.push(view.table.names[row]);
      return full.includes(view.table.names[row]) ? refusal : firstRefusal(prepared.checks, row);
    };
    const turn = { signature: signatureOf(info, profile), isNominated: false, number, nowMs };
    counted.length = 0;
    const { nodeName } = cycle.attemptInBatch(info, view, { batch, turn, checkAt });
    return { nodeName, checked: checked.sort().join(''), counted: counted.join() };
  };
  return attempt;
}

it('schedules equal pods in a batch, on the nodes that fitted the first', () => {
  const attempt = setUp();
  expect(attempt(infoOf('p'), 1, 0)).toEqual({ nodeName: 'a', checked: 'abc', counted: 'no_hint' });
  expect(attempt(infoOf('q'), 2, 500, ['a'])).toEqual({ nodeName: 'b', checked: 'ab', counted: 'hint_used' });
  expect(attempt(infoOf('r'), 3, 500, ['a', 'b'])).toMatchObject({ counted: 'hint_not_used,empty_list' });
});

it.each([
  ['expired', {}, 2, 501],
  ['pod_skipped', {}, 3, 0],
  ['pod_incompatible', { tolerations: [{ key: 'gpu', operator: 'Exists' }] }, 2, 0],
])('searches all nodes again: %s', (reason, spec, number, nowMs) => {
  const attempt = setUp();
  attempt(infoOf('p'), 1, 0);
  expect(attempt(infoOf('q', spec), number, nowMs)).toMatchObject({ checked: 'abc', counted: `${reason},no_hint` });
});

it('has no batches under the default topology spread', () => {
  expect(setUp(defaultProfile)(infoOf('p'), 1, 0).counted).toBe('no_hint,pod_not_batchable');
});

it.each([
  { affinity: { podAntiAffinity: {} } },
  { resourceClaims: [{ name: 'gpu' }] },
  { topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' }] },
])('gives no signature to a pod with %j', (spec) => {
  expect(signatureOf(infoOf('p', spec), withoutSpread)).toBeUndefined();
});
