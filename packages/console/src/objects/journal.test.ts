import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { describeChange, Journal } from './journal.ts';
import { toRecord } from './record.ts';

const record = (name, revision, resource = resources.configmaps) =>
  toRecord(resource, { metadata: { name, namespace: 'n', resourceVersion: String(revision) } });
const put = (journal, ...given) => journal.record(record(...given).item.key, given[1], record(...given));
const versions = (objects) =>
  objects && [...objects.values()].map((each) => `${each.item.name}@${each.revision}`).sort();

function sample() {
  const journal = new Journal(10, 1e6);
  journal.replace('configmaps', 10, [record('a', 3), record('b', 4)]);
  put(journal, 'a', 12);
  journal.record('configmaps/n/b', 14, undefined);
  put(journal, 'b', 15);
  // Another resource's watch is behind.
  put(journal, 'c', 11, resources.pods);
  return journal;
}

test.each([
  [9, undefined],
  [10, ['a@3', 'b@4']],
  [11, ['a@3', 'b@4', 'c@11']],
  [14, ['a@12', 'c@11']],
  [15, ['a@12', 'b@15', 'c@11']],
])('has the objects of revision %i', (revision, expected) => {
  expect(versions(sample().at(revision))).toEqual(expected);
});

test('lists what differs since a revision, newest first', () => {
  const journal = sample();
  journal.record('configmaps/n/a', 16, undefined);
  const found = journal.since(journal.at(10)).map(describeChange);
  expect(found.map(({ item, verb }) => `${item.name} ${verb}`)).toEqual(['a deleted', 'b changed', 'c created']);
});

test('claims no history before changes that it missed, and loses none to a list that brings nothing new', () => {
  const journal = sample();
  journal.replace('configmaps', 20, [record('a', 12), record('b', 15)]);
  expect(journal.floor).toBe(10);
  journal.replace('configmaps', 30, [record('a', 25)]);
  expect([versions(journal.at(29)), versions(journal.at(30))]).toEqual([undefined, ['a@25', 'c@11']]);
});

test('forgets the oldest changes at its limit, and keeps no history of Leases', () => {
  const journal = new Journal(1, 1_000);
  for (let revision = 2; revision <= 100; revision++) {
    put(journal, 'a', revision);
  }
  put(journal, 'lease', 101, resources.leases);
  expect(journal.changes.length).toBeLessThan(10);
  expect(journal.at(journal.floor - 1)).toBeUndefined();
  expect(versions(journal.at(journal.floor))).toEqual([`a@${journal.floor}`]);
  expect(versions(journal.latest)).toEqual(['a@100', 'lease@101']);
});

test("keeps no value of a Secret, not even in kubectl's annotation", () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{"stringData":{"word":"hunter2"}}' };
  const kept = toRecord(resources.secrets, { metadata: { name: 's', annotations }, data: { word: 'aHVudGVyMg==' } });
  expect(JSON.stringify(kept)).not.toMatch(/hunter2|aHVudGVyMg/);
  expect(JSON.parse(kept.json).data).toEqual({ word: '(hidden)' });
});
