import { once } from 'node:events';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { connect, createSecureServer } from 'node:http2';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../host/system-clock.ts';
import { silentLogger } from '../logging/logger.ts';
import { seededRandom } from '../random/random.ts';
import { testAuthority } from '../testing/certificates.ts';
import { stallFreeClock } from '../testing/stall-free-clock.ts';
import { createFaultInjector } from './fault-injector.ts';
import { FaultRegistry } from './fault-registry.ts';

test('an HTTP/2 session ends when its link heals after the server has reset the connection', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-relay-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const registry = new FaultRegistry(systemClock, seededRandom(1));
  const faults = createFaultInjector(join(folder, 'relay'), {
    registry,
    clock: systemClock,
    random: seededRandom(1),
    logger: silentLogger,
  });
  const authority = await testAuthority();
  const server = createSecureServer(await authority.issue('server')).listen(0, '127.0.0.1');
  onTestFinished(() => server.close());
  await once(server, 'listening');
  const target = { host: '127.0.0.1', port: server.address().port };
  const tls = connectTls({ ...target, socket: faults.connect(target), ca: authority.cert, ALPNProtocols: ['h2'] });
  onTestFinished(() => tls.destroy());
  const client = connect('https://127.0.0.1', { createConnection: () => tls }).on('error', () => {});
  const [[accepted], [session]] = await Promise.all([once(server, 'connection'), once(server, 'session')]);
  await new Promise((answered) => session.ping(answered));

  const peers = [`127.0.0.1:${target.port}`];
  const cut = registry.add({ kind: 'link', peers, directions: ['in'], effect: 'cut' }, 'a test', 60_000);
  session.ping(() => {});
  await stallFreeClock.sleep(50);
  accepted.resetAndDestroy();
  await stallFreeClock.sleep(50);
  // After an I/O callback the client writes its request before it reads the PING.
  await stat('.');
  registry.clear(cut);
  const request = client.request().on('error', () => {});
  await new Promise((closed) => client.on('close', closed));

  expect(request.destroyed).toBe(true);
});

test('a connection that the peer refuses is refused for each caller', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-relay-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const registry = new FaultRegistry(systemClock, seededRandom(1));
  const faults = createFaultInjector(join(folder, 'relay'), {
    registry,
    clock: systemClock,
    random: seededRandom(1),
    logger: silentLogger,
  });
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const target = { host: '127.0.0.1', port: server.address().port };
  await new Promise((closed) => server.close(closed));

  const failures = [1, 2].map(() => once(connectTls({ ...target, socket: faults.connect(target) }), 'error'));

  expect((await Promise.all(failures)).map(([error]) => error.code)).toEqual(['ECONNREFUSED', 'ECONNREFUSED']);
});
