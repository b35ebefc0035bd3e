import { EventEmitter } from 'node:events';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { peerFrame, peerFrames } from './peer-frames.ts';
import { PeerLink } from './peer-link.ts';

function connect(logger = silentLogger) {
  const sockets = [];
  const open = () => {
    const socket = Object.assign(new EventEmitter(), { write: () => true, destroy: () => socket.emit('close') });
    sockets.push(socket);
    return socket;
  };
  const link = new PeerLink({
    addresses: () => [{ host: 'peer', port: 2380 }],
    open,
    refuse: () => undefined,
    clock: { setTimer: () => ({ cancel() {} }), monotonicMs: () => 0 },
    logger,
    onChange() {},
  });
  link.start();
  sockets[0].emit('data', peerFrame(peerFrames.welcome));
  return { link, sockets };
}

it('logs that it drops a message for a peer that does not read', () => {
  const warn = vi.fn();
  const { link, sockets } = connect({ ...silentLogger, warn });
  sockets[0].writableLength = 2 ** 30;
  expect(link.send({})).toBe(false);
  expect(warn).toHaveBeenCalledWith({}, expect.stringContaining('sending buffer is full'));
});

it('gives up a snapshot when the main connection breaks, since its own may never notice', async () => {
  const { link, sockets } = connect();
  const sent = link.sendSnapshot({}, []);
  sockets[0].destroy();
  expect(await sent).toBe(false);
}, 5_000);

it.each([
  ['refuses', [0, 100, 200, 300, 400]],
  ['is silent', [0, 3_000, 6_000, 9_000, 12_000]],
])('dials a peer that %s at %j', async (peer, wanted) => {
  const clock = new VirtualClock();
  const dialedAtMs: number[] = [];
  const open = () => {
    const socket = Object.assign(new EventEmitter(), { destroy: () => socket.emit('close') });
    dialedAtMs.push(clock.monotonicMs());
    if (peer === 'refuses') {
      clock.setTimer(0, socket.destroy);
    }
    return socket;
  };
  const addresses = () => [{ host: 'peer', port: 2380 }];
  new PeerLink({ addresses, open, clock, logger: silentLogger, onChange() {}, dialTimeoutMs: 3_000 }).start();
  await clock.advance(13_000);
  expect(dialedAtMs.slice(0, 5)).toEqual(wanted);
});
