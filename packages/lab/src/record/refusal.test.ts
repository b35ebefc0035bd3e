import { expect, test } from 'vitest';
import { parseAuditEvent } from './audit-event.ts';

const answered = (resource, message) =>
  parseAuditEvent('apiserver-1', {
    apiVersion: 'audit.k8s.io/v1',
    verb: 'create',
    stageTimestamp: '2026-01-01T00:00:00Z',
    objectRef: { resource, namespace: 'default' },
    responseStatus: { code: 403, message },
  }).request;

test.each([
  ['admission webhook "a.example" denied the request: no', ['webhook', 'a.example', 'no']],
  [
    'admission webhook "a.example" denied the request without explanation',
    ['webhook', 'a.example', 'without explanation'],
  ],
  ['Internal error occurred: failed calling webhook "a.example": late', ['failed-webhook', 'a.example', 'late']],
  ['pods "p" is forbidden: exceeded quota: q, requested: pods=1', ['quota', 'q', 'requested: pods=1']],
  ['pods "p" is forbidden: failed quota: q: must specify cpu', ['quota', 'q', 'must specify cpu']],
  ["ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no", ['policy', 'p', 'no']],
  ['violates PodSecurity "baseline:latest": hostPID', ['pod-security', 'baseline:latest', 'hostPID']],
  ['etcdserver: mvcc: database space exceeded', ['full-store', '', 'database space exceeded']],
])('the answer %j names who has refused', (message, [by, name, why]) => {
  expect(answered('pods', message)).toMatchObject({ code: 403, refusal: { by, name, why } });
});

test('any other answer is recorded only for the creation of a pod', () => {
  expect(answered('pods', 'serviceaccount "a" not found').message).toBe('serviceaccount "a" not found');
  expect(JSON.stringify(answered('secrets', 'Invalid value: "hunter2"'))).not.toContain('hunter2');
});
