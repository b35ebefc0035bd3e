import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { factRows } from '../facts/compare-facts.ts';
import { factsOf } from '../facts/facts.ts';
import { NO_AUDIT_LOG } from '../record/gaps.ts';
import { checkCondition } from '../steps/conditions.ts';
import { Recorder } from './recorder.ts';

const line = (second, msg = 'a line', level = 30) =>
  JSON.stringify({ time: new Date(second * 1000).toISOString(), level, msg });
const audited = '{"apiVersion":"audit.k8s.io/v1","requestURI":"/api/v1/namespaces/wherry-lab/configmaps"}';
const log = (member, lines, isCut = false) => ({
  member,
  name: member,
  end: async () => 0,
  read: async (from) => ({ lines: lines.slice(from), next: lines.length, isCut }),
});
const server = log('apiserver-1', [audited]);

async function recorded(logs) {
  const recorder = new Recorder({ logs: async () => logs, members: async () => [] }, 3);
  await recorder.start(0);
  return { events: await recorder.stop([], true), gaps: recorder.gaps };
}

test.each([
  ['nothing', [server, log('dns', [line(1)])], []],
  ['all logs', [], ['logs are out of reach']],
  ['an audit log', [log('apiserver-1', [line(1)])], ['no audit log']],
  ['rotated lines', [server, log('dns', [line(1)], true)], ['dns did, because its log has dropped older lines']],
  ['a log', [server, { ...log('dns', []), read: () => Promise.reject(new Error('EACCES')) }], ['read: EACCES']],
  ['audit events', [log('apiserver-1', [audited, line(1, "Error in audit plugin 'log'", 40)])], ['its audit log']],
  [
    'the oldest events of a log',
    [
      server,
      log(
        'dns',
        [1, 2, 3, 4].map((at) => line(at)),
      ),
    ],
    ['more than 3 events'],
  ],
])('a record that lacks %s says so', async (_, logs, texts) => {
  const { gaps } = await recorded(logs);
  expect(gaps.map(({ text }) => text)).toEqual(texts.map((text) => expect.stringContaining(text)));
});

test('a full record keeps the first events of all daemons, and says that it lacks the others', async () => {
  const { events, gaps } = await recorded([server, log('a', [line(3), line(4)]), log('b', [line(1), line(2)])]);
  expect(events.map(({ atMs }) => atMs)).toEqual([1000, 2000, 3000]);
  expect(gaps).toMatchObject([{ text: expect.stringContaining('after the first 3 events') }]);
});

test('a fact that a record cannot show is not known, in a comparison and in a condition', async () => {
  const { gaps } = await recorded([]);
  const empty = { startedMs: 0, endedMs: 9, steps: [], expectations: [], events: [], observations: [], exits: [] };
  const observations = ['scheduler listed again', 'a write hung'].map((fact) => ({ fact, atMs: 1 }));
  const rows = factRows([factsOf({ ...empty, gaps }), factsOf({ ...empty, observations })]);
  expect(rows).toContainEqual({ fact: 'scheduler listed again', values: [null, true] });
  expect(rows).toContainEqual({ fact: 'a write hung', values: [false, true] });

  const context = { clock: systemClock, gaps: () => gaps, events: async () => [], observed: async () => [] };
  const exited = { kind: 'fact', fact: 'scheduler exited', seen: false };
  await expect(checkCondition(exited, context)).rejects.toThrow(/^not known: /);
  await expect(checkCondition({ kind: 'event', event: 'a', logged: false }, context)).rejects.toThrow(/^not known: /);
  expect(await checkCondition({ kind: 'fact', fact: 'a write hung', seen: false }, context)).toBe(true);
});

test('the lack of an audit log is known before the record ends, and no longer when its first line comes', async () => {
  const lines = [];
  const recorder = new Recorder({ logs: async () => [log('apiserver-1', lines)], members: async () => [] });
  await recorder.start(0);
  await recorder.logged();
  expect(recorder.gaps).toEqual([]);
  await recorder.logged(true);
  expect(recorder.gaps).toEqual([NO_AUDIT_LOG]);
  lines.push(audited);
  await recorder.logged();
  expect(recorder.gaps).toEqual([]);
});
