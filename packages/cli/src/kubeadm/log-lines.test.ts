import { textLine } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { asJsonLine } from './log-lines.ts';
import { recordJoiner } from './logs.ts';

const time = '2026-03-04T05:06:07.089Z';
const atMs = Date.parse(time);
const convert = (line: string) => JSON.parse(asJsonLine(line, atMs));

test.each(['scheduler', 'store'])("the text of Wherry's %s becomes its JSON again", (component) => {
  const fields = { role: 'a "b" c', term: 2, plan: { why: 'x ] y', actions: [{ verb: 'bind' }] } };
  const record = { level: 50, time, component, ...fields, err: { message: 'no way' }, msg: 'leader changed' };
  expect(convert(textLine(JSON.stringify(record), 1))).toEqual(record);
});

test("klog's text gets the runtime's time, and only an error has no verbosity", () => {
  const header = '0304 14:06:07.089000       1 file.go:3]';
  expect(convert(`I${header} "Successfully bound pod to node" pod="default/web" nodes=3`)).toEqual({
    ts: atMs,
    caller: 'file.go:3',
    msg: 'Successfully bound pod to node',
    v: 0,
    pod: 'default/web',
    nodes: 3,
  });
  expect(convert(`E${header} leaderelection lost`)).toEqual({
    ts: atMs,
    caller: 'file.go:3',
    msg: 'leaderelection lost',
  });
});

test.each(['panic: oh', '{"level":"info","ts":"x","caller":"raft.go:1"}', '{"caller":"store"'])('%s stays', (line) => {
  expect(asJsonLine(line, atMs)).toBe(line);
});

test("the runtime's partial records are joined", () => {
  const records = [`${time} stderr P one `, `${time} stderr F line`, `${time} stdout F another`];
  expect(records.flatMap(recordJoiner())).toEqual(['one line', 'another']);
});
