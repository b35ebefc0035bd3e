import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { RELEASED_KUBERNETES_MINOR } from '@wherry/formats';
import { expect, it, onTestFinished } from 'vitest';
import { clashingNames, openDecisions, removedVersions } from './open-decisions.ts';
import { readUpstreamGates } from './upstream-gates.ts';

const on = { stage: 'BETA', default: true };
const off = { stage: 'ALPHA', default: false };
const absent = { state: 'absent' };
const field = (more) => ({ name: 'Pod.tint', gates: [], isNew: false, ...more });

it.each([
  [{ Tint: absent }, { Tint: off }, [field()], []],
  [{}, { Tint: on }, [], ['New gate that is on: Tint (BETA)']],
  [{}, { Tint: off }, [], ['New gate that is off: Tint (ALPHA)']],
  [{ Tint: absent }, {}, [], ['Removed gate: Tint']],
  [{ Tint: absent }, { Tint: on }, [], ['Absent gate that is now on: Tint (BETA)']],
  [{ Tint: { ...absent, notice: 'It is refused' } }, { Tint: on }, [], []],
  [{ Tint: absent }, { Tint: off }, [field({ gates: ['Tint'] })], ['Field without an entry: Pod.tint (Tint)']],
  [{}, {}, [field({ isNew: true })], ['Field without an entry: Pod.tint']],
  [{}, {}, [field({ name: 'apps/tints', isNew: true })], ['Resource without an entry: apps/tints']],
  [{ Tint: { ...absent, fields: ['Pod.tint'] } }, { Tint: off }, [field({ gates: ['Tint'], isNew: true })], []],
  [{ Tint: { ...absent, fields: ['Pod.hue'] } }, { Tint: off }, [field()], ['Removed field or resource: Pod.hue']],
])('the table %j with the gates %j and the parts %j leaves %j', (table, gates, parts, expected) => {
  expect(openDecisions(table, new Map(Object.entries(gates)), parts)).toEqual(expected);
});

it('reads each gate as it is in the release, under the name that the flag takes', () => {
  const checkout = mkdtempSync(join(tmpdir(), 'gates-'));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  const spec = (version, preRelease, isOn, lockToDefault) => ({ version, preRelease, default: isOn, lockToDefault });
  const released = `1.${RELEASED_KUBERNETES_MINOR}`;
  const listed = [
    { name: 'Tint', versionedSpecs: [spec('1.8', 'Alpha', false, false), spec(released, 'GA', true, true)] },
    { name: 'Old', versionedSpecs: [spec('1.9', 'Deprecated', false, true)] },
    { name: 'Later', versionedSpecs: [spec(released, 'Alpha', false, false), spec('1.99', 'Beta', true, false)] },
  ];
  const files = {
    'test/compatibility_lifecycle/reference/versioned_feature_list.yaml': JSON.stringify(listed),
    'pkg/features/kube_features.go': '\tTint featuregate.Feature = "CustomTint"\n',
    'staging/src/k8s.io/client-go/features/known_features.go':
      '\tQuick: {\n\t\t{Version: version.MustParse("1.9"), Default: true, PreRelease: Beta},\n\t},\n',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(checkout, path)), { recursive: true });
    writeFileSync(join(checkout, path), text);
  }
  expect(Object.fromEntries(readUpstreamGates(checkout, `v${released}.2`))).toEqual({
    CustomTint: { stage: 'GA', default: true, lockedSince: 'lately' },
    Old: { stage: 'DEPRECATED', default: false, lockedSince: 'earlier' },
    Later: off,
    Quick: on,
  });
});

it('lists a version that is no longer served', () => {
  const [beta, stable] = ['v1beta1', 'v1'].map((version) => ({ group: 'apps', version, resource: 'tints' }));
  expect(removedVersions([beta, stable], [stable])).toEqual(['Removed version: apps/v1beta1/tints']);
  expect(removedVersions([beta], [beta, stable])).toEqual([]);
});

it('lists a kind of two groups, until one of them is put first', () => {
  const kinds = ['policy', 'policy', 'lifecycle.k8s.io'].map((group) => ({ group, kind: 'Eviction' }));
  expect(clashingNames(kinds, () => false)).toEqual(['Clashing name: Eviction of policy and lifecycle.k8s.io']);
  expect(clashingNames(kinds, (group) => group === 'policy')).toEqual([]);
  expect(clashingNames(kinds.slice(0, 2), () => false)).toEqual([]);
});
