import { expect, test } from 'vitest';
import { parseRecordedEvent } from './log-event.ts';
import { meaningOf } from './meanings.ts';

const time = '2026-01-01T00:00:00Z';
const recorded = (daemon, line) => parseRecordedEvent(daemon, JSON.stringify(line));
const refused = {
  apiVersion: 'audit.k8s.io/v1',
  stageTimestamp: time,
  verb: 'create',
  objectRef: { resource: 'secrets', name: 'db' },
  requestObject: { stringData: { key: 'xyz' } },
  responseStatus: { code: 403, message: 'admission webhook "guard" denied the request: xyz is too short' },
};

test.each([
  ['kubelet-node-1', { time, msg: 'PreStop hook failed', pod: 'default/db', err: { message: 'message: "xyz"' } }],
  ['kubelet-node-1', { ts: 1, v: 1, msg: 'Probe failed', pod: { name: 'db' }, output: 'xyz' }],
  ['kubelet-node-1', { ts: 1, msg: 'Start failed', container: { name: 'db', env: ['xyz'] }, err: 'xyz' }],
  ['apiserver-1', { time, msg: 'request failed', path: '/pods/db/exec?command=xyz' }],
  ['apiserver-1', refused],
])('of %s, the line %j keeps the name and loses the value', (daemon, line) => {
  const event = JSON.stringify(recorded(daemon, line));
  expect(event).toContain('db');
  expect(event).not.toContain('xyz');
});

test('the body of a request is not recorded', () => {
  expect(recorded('controller-manager-1', { ts: 1, v: 8, msg: 'Response Body', body: 'xyz' })).toBeUndefined();
});

test.each([
  ['Failed to watch', 'xyz: x509: certificate has expired', { kind: 'certificate-expired' }],
  ['Unhandled Error', 'failed calling webhook "a.b": failed to call webhook: xyz', { refusal: { name: 'a.b' } }],
  ['request failed', 'failed calling webhook "a.b": xyz', { refusal: { name: 'a.b' } }],
])('"%s" with the error %s is still understood', (msg, message, meaning) => {
  expect(meaningOf(recorded('apiserver-1', { time, level: 40, msg, err: { message } }))).toMatchObject(meaning);
});

test('a daemon that handles no Secret keeps its errors', () => {
  const { details } = recorded('store-1', { time, msg: 'cannot write', err: { message: 'disk is gone' } });
  expect(details).toEqual(['disk is gone']);
});
