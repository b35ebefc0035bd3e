import { expect, it, vi } from 'vitest';
import { Admission } from './admission.ts';
import { writeUntilFailure } from './disk-rules.ts';

it("logs a write that NOSPACE refuses, in etcd's words", () => {
  const warn = vi.fn();
  const cluster = { hasAlarm: (alarm) => alarm === 'NOSPACE' };
  const admission = new Admission({
    warn,
    fullDisk: writeUntilFailure,
    database: { checkQuota: () => undefined },
    state: () => ({ cluster }),
  });
  expect(admission.check({ kind: 'leaseRevoke' })).toBeUndefined();
  expect(admission.check({ kind: 'put' })).toBe('noSpace');
  expect(warn.mock.calls).toMatchObject([[{ err: { message: 'etcdserver: no space' } }, 'failed to apply request']]);
});
