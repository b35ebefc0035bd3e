import { readFileSync } from 'node:fs';
import { readDocuments } from '@wherry/client';
import { expect, test } from 'vitest';
import { endedWithItsNode } from './container-runs.ts';
import { whyNotForGuest } from './guest.ts';
import { parseLog } from './logs.ts';
import { controlPlanePrivileges, flagsOf, plannedDaemons, serverUrl, workerPrivileges } from './made/plan.ts';
import { daemonsOf, readReport } from './roles.ts';

const record = {
  profile: 'fast',
  apiPort: 1,
  apiserverPorts: [1],
  storePorts: [2],
  schedulers: 1,
  controllerManagers: 0,
  dns: 2,
  nodes: 1,
  hollowNodes: 0,
};

test('the projects of the lab have the privileges of docker-compose.yml', () => {
  const [file] = readDocuments(readFileSync(new URL('../../../../docker-compose.yml', import.meta.url), 'utf8'));
  expect(file['x-control-plane']).toMatchObject(controlPlanePrivileges);
  expect(file['x-worker']).toMatchObject(workerPrivileges);
});

test('daemons are named as on "wherry up", and only several API servers have a balancer', () => {
  expect(plannedDaemons(record).map(({ name }) => name)).toEqual([
    ...['store-1', 'apiserver-1', 'scheduler-1', 'dns', 'dns-2', 'metrics-server'],
    ...['kubelet-node-1', 'proxy-node-1', 'local-path-node-1'],
  ]);
  expect(serverUrl(record)).toBe('https://apiserver-1:6443');
  expect(serverUrl({ ...record, apiserverPorts: [3, 4] })).toBe('https://balancer:6443');
});

test("the user's flag replaces that of the profile", () => {
  const extraFlags = { scheduler: { 'leader-elect-lease-duration': '9s' } };
  const flags = flagsOf({ ...record, extraFlags }, { name: 'scheduler-1', kind: 'scheduler' });
  expect(flags.filter((flag) => flag.includes('lease-duration'))).toEqual(['--leader-elect-lease-duration=9s']);
});

test.each([
  ['dns 7 no 0 T0 S 2', { state: 'running', pid: 7, startedAt: 'T0', memoryBytes: 2048 }],
  ['dns 7 no 1 T0 T 2', { state: 'paused', restarts: 1, backingOff: false }],
  ['dns 0 yes 0 T0 X 0', { state: 'gone', backingOff: true }],
  ['dns 7 no 0 T0 Z 0', { state: 'gone' }],
])('the report "%s"', (report, expected) => {
  expect(readReport(daemonsOf('dns', 'dns')[0], report, 0)).toMatchObject(expected);
});

test('a log joins the parts of a long line, and its cursor stops before an unfinished one', async () => {
  const entry = (micros, text) => {
    const body = Buffer.from(`1970-01-01T00:00:01.${micros}000Z ${text}`);
    return Buffer.concat([Buffer.from([1, 0, 0, 0, 0, 0, 0, body.length]), body]);
  };
  const body = Buffer.concat([entry('000001', 'a'), entry('002003', 'b\n'), entry('009000', 'c')]);
  expect(await parseLog(body)).toEqual({ lines: ['ab'], entries: 3, next: 1_002_004 });
});

test.each([
  [undefined, [5, 20], 20],
  [30, [20], 20],
  [15, [20], 15],
  [undefined, [5, Number.NaN], undefined],
])('a container that ended at %s on a node that stopped at %j', (endedMs, stopsMs, expected) => {
  expect(endedWithItsNode({ startedMs: 10, endedMs }, stopsMs).endedMs).toBe(expected);
});

test.each([
  [{ command: 'store', verb: 'compact' }, 'would change'],
  [{ command: 'daemon', verb: 'kill', flags: ['--lose-data'] }, '--lose-data'],
  ['hooks', 'needs fault hooks'],
])('a guest that needs %j is refused', (need, reason) => {
  expect(whyNotForGuest(need, false)).toContain(reason);
});
