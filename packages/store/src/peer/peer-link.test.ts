import { EventEmitter } from 'node:events';
import { silentLogger } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { peerFrame, peerFrames } from './peer-frames.ts';
import { PeerLink } from './peer-link.ts';

it('gives up a snapshot when the main connection breaks, since its own may never notice', async () => {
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
    clock: { setTimer: () => ({ cancel() {} }) },
    logger: silentLogger,
    onChange() {},
  });
  link.start();
  sockets[0].emit('data', peerFrame(peerFrames.welcome));
  const sent = link.sendSnapshot({}, []);
  sockets[0].destroy();
  expect(await sent).toBe(false);
}, 5_000);
