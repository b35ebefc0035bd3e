import { expect, test } from 'vitest';
import { backupName, expiredBackups } from './backups.ts';

const nowMs = Date.parse('2026-03-10T15:04:05.006Z');
const expired = (names, maxBackups, maxAgeDays) =>
  expiredBackups('audit.log', names, { maxBackups, maxAgeDays }, nowMs);

test.each([
  ['audit.log', 'audit-2026-03-10T15-04-05.006.log'],
  ['apiserver-1.audit.log', 'apiserver-1.audit-2026-03-10T15-04-05.006.log'],
  ['audit', 'audit-2026-03-10T15-04-05.006'],
  ['.audit', '-2026-03-10T15-04-05.006.audit'],
])('a backup of %s is named %s', (log, backup) => {
  expect(backupName(log, nowMs)).toBe(backup);
  expect(expiredBackups(log, [log, backup], { maxBackups: 0, maxAgeDays: 1 }, nowMs * 2)).toEqual([backup]);
});

test('other files are neither deleted nor counted', () => {
  const others = [
    'audit.log',
    'audit.log.incident-42',
    'audit.log.1.gz',
    'audit-old.log',
    'audit-2020-01-01.log',
    'audit-2020-02-30T00-00-00.000.log',
    'audit-2020-01-01T00-00-00.000.log.kept',
    'audit.log.2020-01-01T00-00-00.000Z.gz',
    'audit-b-2020-01-01T00-00-00.000.log',
  ];
  expect(expired([...others, 'audit-2026-03-10T00-00-00.000.log'], 1, 1)).toEqual([]);
});

test('the oldest backups expire, also compressed ones', () => {
  const names = [
    'audit-2026-03-10T00-00-00.000.log',
    'audit-2026-03-10T00-00-00.000.log.gz',
    'audit-2026-03-08T00-00-00.000.log',
    'audit-2026-03-06T00-00-00.000.log.gz',
    'audit-2026-03-04T00-00-00.000.log',
  ];
  expect(expired(names, 0, 0)).toEqual([]);
  expect(expired(names, 2, 0)).toEqual(names.slice(3));
  expect(expired(names, 0, 5)).toEqual(names.slice(4));
  expect(expired(names, 3, 1)).toEqual(names.slice(2));
});
