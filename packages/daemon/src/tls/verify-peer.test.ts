import { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { readPeerCertificates, verifyPeer } from './verify-peer.ts';

test('a certificate that Node cannot read fails its verification, and not the listener', () => {
  const socket = new TLSSocket(new Socket());
  onTestFinished(() => void socket.destroy());
  socket.getPeerCertificate = () => {
    throw new Error('unreadable');
  };
  expect(() => readPeerCertificates(socket)).not.toThrow();
  expect(() => verifyPeer(socket, '', undefined, 0)).toThrow('unreadable');
});
