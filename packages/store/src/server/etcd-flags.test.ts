import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { createMetrics, Health, silentLogger, VirtualClock } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { expect, onTestFinished, test } from 'vitest';
import { clientPages } from '../service/pages.ts';
import { Member } from '../testing/member.ts';
import { listen, mutualTlsServer } from '../transport/listen.ts';
import { compactionSchedule, compactOnSchedule } from './auto-compaction.ts';

const propose = (replica, kind, request) =>
  new Promise((resolve) => replica.propose({ kind, request }, undefined, resolve));

async function replicaWith(...values) {
  const member = new Member();
  await member.start();
  onTestFinished(() => member.stop());
  await member.replica.leaderKnown();
  for (const value of values) {
    await propose(member.replica, 'put', { key: 'a', value: Buffer.from(value) });
  }
  return member.replica;
}

test.each([
  [
    '10m',
    [
      [10, 100],
      [20, 110],
      [30, 120],
    ],
    30,
  ],
  [
    '2',
    [
      [120, 100],
      [180, 160],
    ],
    200,
  ],
])('a retention of %s compacts the revision of that long ago', (retention, expected, minutes) => {
  const { everyMs, next } = compactionSchedule('periodic', retention);
  const compacted = [];
  for (let minute = 0; minute <= minutes; minute += everyMs / 60_000) {
    compacted.push([minute, next(100 + minute)]);
  }
  expect(compacted.filter(([, revision]) => revision > 0)).toEqual(expected);
});

test('the leader keeps the given number of revisions', async () => {
  const replica = await replicaWith('2', '3', '4', '5');
  const host = { clock: new VirtualClock(), logger: silentLogger };
  await compactOnSchedule(compactionSchedule('revision', '2'), replica, host, AbortSignal.abort());
  await expect.poll(() => replica.mvcc.compactRevision).toBe(3);
});

test("a full database fails /health, but not etcd's probes", async () => {
  const replica = await replicaWith();
  await propose(replica, 'alarm', { memberId: 1, alarm: 'NOSPACE', on: true });
  const health = new Health();
  health.addReady('space', () => 'NOSPACE alarm');
  const pages = clientPages(replica, health, createMetrics());
  expect(await pages('/health')).toMatchObject({ status: 503, body: '{"health":"false","reason":"ALARM NOSPACE"}' });
  expect(await pages('/health?exclude=NOSPACE&serializable=true')).toMatchObject({ status: 200 });
  expect(await pages('/readyz')).toMatchObject({ status: 200, body: 'ok\n' });
  expect(await pages('/healthz')).toMatchObject({ status: 500, body: expect.stringContaining('NOSPACE alarm') });
  expect(await pages('/livez?verbose')).toMatchObject({ body: '[+]serializable_read ok\nok\n' });
  await propose(replica, 'alarm', { memberId: 1, alarm: 'CORRUPT', on: true });
  expect(await pages('/readyz/data_corruption')).toMatchObject({ status: 503 });
});

test('each connection gets the certificate that is in the files by then', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-key-pair-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const paths = { cert: join(folder, 'cert'), key: join(folder, 'key') };
  const ca = await testAuthority();
  const tls = { ca: ca.cert, ...(await ca.issue('old')), paths };
  const server = mutualTlsServer(
    tls,
    {},
    (socket) => socket.on('error', () => undefined),
    () => undefined,
  );
  const { host, port, close } = await listen(server, { host: '127.0.0.1', port: 0 });
  onTestFinished(close);
  const servedWith = async ({ cert, key }) => {
    writeFileSync(paths.cert, cert);
    writeFileSync(paths.key, key);
    const socket = connect({ ...tls, host, port, rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    const name = socket.getPeerCertificate().subject.CN;
    socket.destroy();
    return name;
  };
  const renewed = await ca.issue('new');
  expect(await servedWith(tls)).toBe('old');
  await expect(servedWith({ cert: renewed.cert, key: tls.key })).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(await servedWith(renewed)).toBe('new');
});
