import { expect, test } from 'vitest';
import { differencesText } from '../differences-text.ts';
import { allowances } from './accepted.ts';
import type { Snapshot } from './normalise.ts';
import { scenarios } from './scenarios/index.ts';
import { outdatedIn, verdictOf } from './verdict.ts';

const names = Object.keys(scenarios);
const event = (text: string) => ({ [`Event ${text}`]: true });
const daemons = (numberReady: number) => ({ 'DaemonSet plain': { status: { numberReady } } });
const owned = (kind: string, more: object) => ({
  [`${kind} a`]: { kind, metadata: { name: 'a', ownerReferences: [{ ...more, controller: true, kind: 'Pod' }] } },
});
const blocking = { blockOwnerDeletion: true };

test.each<[string, Snapshot, Snapshot]>([
  ['a wrong count', daemons(2), daemons(7)],
  ['a lost object', { 'EndpointSlice web-* #2': {} }, {}],
  ['an object too many', {}, { 'ResourceClaim a-c-* #3': {} }],
  ['a pod on another node', { 'Pod shunned': { spec: {} } }, { 'Pod shunned': { spec: { nodeName: 'b' } } }],
  ['a lost event', event('Normal SuccessfulUpdate of StatefulSet db from statefulset-controller: Update Pod db-1'), {}],
  ['an event in other words', {}, event('Normal ScalingReplicaSet of Deployment web from deployment-controller: Up')],
  ['an owner that does not block', owned('PersistentVolumeClaim', blocking), owned('PersistentVolumeClaim', {})],
  ['an owner that blocks', owned('ResourceClaim', {}), owned('ResourceClaim', blocking)],
])('every scenario reports %s', (_, official, wherry) => {
  expect(names.filter((name) => verdictOf(name, official, wherry).differences.length === 0)).toEqual([]);
});

test('a difference is accepted only in the scenarios that it names', () => {
  const silent = names.filter((name) => verdictOf(name, daemons(2), daemons(1)).differences.length === 0);
  expect(silent).toEqual(['daemonset-tainted-update']);
});

test('an accepted difference is reported once it no longer occurs', () => {
  const { allowed } = verdictOf('changes-service-held', {}, { 'EndpointSlice web-* #2': {} });
  expect(outdatedIn('changes-service-held', allowed)).toEqual([]);
  expect(outdatedIn('changes-service-held', [])).toEqual([
    'accepted, but no longer occurs: extra EndpointSlice web-* #2',
  ]);
});

test('what is allowed names scenarios that exist, and no seed decides their changes', () => {
  const { accepted, chances, translations } = allowances;
  const named = [...accepted.flatMap((one) => one.scenarios), ...translations.flatMap(({ seenIn }) => seenIn ?? [])];
  expect(named.filter((name) => !names.includes(name) || /-(\d+|seeded)$/.test(name))).toEqual([]);
  expect(chances.filter((chance) => !names.some((name) => chance.scenarios.test(name)))).toEqual([]);
});

test('the page of differences describes what is allowed', () => {
  const page = differencesText('controllers');
  expect([...allowances.accepted, ...allowances.chances].filter(({ words }) => !page.includes(words))).toEqual([]);
});
