import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { objectMap } from './map.ts';
import { daemonProblems } from './problems.ts';
import { toRecord } from './record.ts';

const mapOf = (records) => objectMap(new Map(records.map((record) => [record.item.key, record])));
const node = (name) => toRecord(resources.nodes, { metadata: { name } });
const pod = (name, nodeName) => toRecord(resources.pods, { metadata: { name, namespace: 'n' }, spec: { nodeName } });

test('puts pods on their nodes, and counts an endpoint of both IP families once', () => {
  const slice = (name) =>
    toRecord(resources.endpointslices, {
      metadata: { name, namespace: 'n', labels: { 'kubernetes.io/service-name': 'web' } },
      endpoints: [{ targetRef: { kind: 'Pod', name: 'a' }, conditions: { ready: true } }],
    });
  const service = toRecord(resources.services, { metadata: { name: 'web', namespace: 'n' } });
  const map = mapOf([node('n-10'), node('n-9'), pod('a', 'n-9'), pod('b'), service, slice('v4'), slice('v6')]);
  expect(map).toMatchObject({
    nodes: [{ name: 'n-9', pods: { items: [{ name: 'a' }] } }, { name: 'n-10' }],
    unscheduled: { items: [{ name: 'b', status: 'Pending' }] },
    services: { items: [{ ready: 1, endpoints: { items: [{ pod: 'pods/n/a' }] } }] },
  });
});

test('sends only the number of pods for 1,000 nodes', () => {
  const nodes = Array.from({ length: 1_000 }, (_, index) => node(`n-${index}`));
  const map = mapOf([...nodes, ...Array.from({ length: 5_000 }, (_, index) => pod(`p${index}`, `n-${index % 1_000}`))]);
  expect(map.nodes[999]).toMatchObject({ unready: 5, pods: { items: [], total: 5 } });
  expect(JSON.stringify(map).length).toBeLessThan(200_000);
});

test.each([
  ['leader follower follower', /^$/],
  ['leader follower gone', /^Not running: store-3\.$/],
  ['follower paused gone', /^The store has no quorum: it needs 2 of 3 members and has 1\..*Paused: store-2/],
  ['leader leader follower', /^store-1, store-2 each believe/],
  ['preCandidate preCandidate follower', /^The store has no leader/],
  ['gone gone gone', /^No daemon of this cluster runs/],
])('says what is wrong with members that are %s', (states, expected) => {
  const members = states.split(' ').map((word, index) => ({
    name: `store-${index + 1}`,
    kind: 'store',
    ...(word === 'gone' || word === 'paused' ? { state: word } : { state: 'running', raft: { role: word } }),
  }));
  expect(daemonProblems(members).join(' ')).toMatch(expected);
});

test('says so if two schedulers lead, but not for one that is paused', () => {
  const scheduler = (name, state) => ({ name, kind: 'scheduler', state, leader: true });
  expect(daemonProblems([scheduler('a', 'running'), scheduler('b', 'running')])).toEqual([
    'a, b each believe that they lead.',
  ]);
  expect(daemonProblems([scheduler('a', 'running'), scheduler('b', 'paused')])).toEqual(['Paused: b.']);
});

test('tells what is left in a namespace, and which finalizer holds it', () => {
  const deletionTimestamp = '2026-01-01T00:00:00Z';
  const namespace = (name, more) => toRecord(resources.namespaces, { metadata: { name, ...more } });
  const metadata = { name: 'held', namespace: 'n', deletionTimestamp, finalizers: ['example.com/a'] };
  const all = [namespace('a'), namespace('default'), namespace('n', { deletionTimestamp }), pod('p')];
  expect(mapOf([...all, toRecord(resources.pods, { metadata })]).namespaces).toMatchObject([
    { name: 'n', contents: [{ kind: 'Pod', total: 2, terminating: 1, finalizers: ['example.com/a'] }] },
    { name: 'a', contents: [] },
  ]);
});

test("leaves out the pod of the lab's background load", () => {
  const labs = toRecord(resources.pods, { metadata: { name: 'changing', namespace: 'wherry-lab' } });
  expect(mapOf([labs, pod('changing')]).unscheduled.items.map(({ key }) => key)).toEqual(['pods/n/changing']);
});
