import { once } from 'node:events';
import { connect, createServer } from 'node:tls';
import { testAuthority } from '@wherry/daemon/testing';
import { expect, it, onTestFinished } from 'vitest';
import { GrpcChannel } from './channel.ts';

it('ends its calls when a write meets a reset, which node:http2 does not report', async () => {
  const authority = await testAuthority();
  const server = createServer({ ...(await authority.issue('etcd')), ALPNProtocols: ['h2'], noDelay: true });
  server.listen(0, '127.0.0.1');
  onTestFinished(() => server.close());
  await once(server, 'listening');
  const stream = connect({ host: '127.0.0.1', port: server.address().port, ca: authority.cert, ALPNProtocols: ['h2'] });
  const [[accepted], [secure]] = await Promise.all([
    once(server, 'connection'),
    once(server, 'secureConnection'),
    once(stream, 'session'),
  ]);

  // The preface is written before this SETTINGS frame is read and acknowledged.
  secure.write(Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0]));
  accepted.resetAndDestroy();
  const channel = new GrpcChannel('https://etcd', { stream });
  const failure = await new Promise((ended) => channel.open('KV/Range', { message: () => {}, ended }));

  expect(failure.message).toContain('Cannot reach https://etcd: ');
  expect(channel.closed).toBe(true);
});
