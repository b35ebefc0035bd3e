import { expect, test } from 'vitest';
import { inGoWording } from './go-wording.ts';
import { textLine } from './text-line.ts';

const line = (fields) =>
  JSON.stringify({ level: 40, time: '2026-03-04T05:06:07.089Z', monotonicUs: 1, component: 'kubelet', ...fields });
const err = { type: 'Error', message: 'no "x"', stack: 'at f' };

test("a line has klog's header, and the error before the other fields", () => {
  expect(textLine(line({ pod: 'a/b', count: 2, err, msg: 'failed' }), 12)).toBe(
    'E0304 05:06:07.089000      12 kubelet:0] "failed" err="no \\"x\\"" pod="a/b" count=2',
  );
});

test.each([{ msg: 'has no effect' }, { err, msg: 'grpc: no connection' }])('$msg is a warning', (fields) => {
  expect(textLine(line(fields), 12)).toMatch(/^W0304/);
});

test("the store's lines have etcd's fields", () => {
  expect(textLine(line({ component: 'store', err, msg: 'failed' }), 12)).toBe(
    '{"level":"warn","ts":"2026-03-04T05:06:07.089000Z","caller":"store","msg":"failed","error":"no \\"x\\""}',
  );
});

test('a bug keeps its stack trace', () => {
  expect(textLine(line({ err: { ...err, type: 'TypeError' }, msg: '' }), 1)).toContain('stacktrace="at f"');
});

test('a value can neither begin a line nor control the terminal', () => {
  expect(textLine(line({ name: 'a\n\u001b[2J\u009b', msg: 'b\r' }), 1)).not.toMatch(/\p{Cc}/u);
});

test.each(['dns', 'store'])('a value of %s can neither reverse a line nor hide in it', (component) => {
  const text = textLine(line({ component, name: 'é\u202e\u2066\u200b\u2028\u00a0\u{e0041} z', msg: '' }), 1);
  expect(text).toContain('"é\\u202e\\u2066\\u200b\\u2028\\u00a0\\udb40\\udc41 z"');
});

test.each(['', 'panic: x', '{"level":"info"}', line({}).slice(0, -3)])('%j is left as it is', (other) => {
  expect(textLine(other, 1)).toBe(other);
});

test.each([
  ['Get: connect ECONNREFUSED 10.0.0.1:6443', 'Get: dial tcp 10.0.0.1:6443: connect: connection refused'],
  ['desc = "connect ECONNREFUSED 10.0.0.1:2379"', 'desc = "dial tcp 10.0.0.1:2379: connect: connection refused"'],
  ['connect ENOENT /run/a.sock', 'dial unix /run/a.sock: connect: no such file or directory'],
  ["ENOENT: no such file or directory, open '/no'", 'open /no: no such file or directory'],
  ["EROFS: read-only file system, chmod '/a'", 'chmod /a: read-only file system'],
  ['listen EADDRINUSE: address already in use 0.0.0.0:1', 'listen tcp 0.0.0.0:1: bind: address already in use'],
])("%s is logged in Go's words", (text, worded) => expect(inGoWording(text)).toBe(worded));
