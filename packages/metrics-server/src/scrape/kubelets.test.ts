import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { stallFreeClock, testAuthority } from '@wherry/daemon/testing';
import { expect, it, onTestFinished } from 'vitest';
import { Kubelets } from './kubelets.ts';

const ours = await testAuthority('ours');

/** Scrapes a kubelet whose certificate names 127.0.0.1. */
async function ask(address: string, authority: string | undefined): Promise<string> {
  const tls = { ...(await ours.issue('node')), ca: ours.cert, requestCert: true };
  const server = createServer(tls, (_, response) => response.end('figures'));
  await once(server.listen(0, address), 'listening');
  onTestFinished(() => void server.close());
  const credentials = { ...(await ours.issue('metrics-server')), token: undefined, authority };
  const kubelets = new Kubelets({ credentials, addressTypes: ['InternalIP'], timeoutMs: 5_000, clock: stallFreeClock });
  const daemonEndpoints = { kubeletEndpoint: { Port: (server.address() as AddressInfo).port } };
  const status = { addresses: [{ type: 'InternalIP', address }], daemonEndpoints };
  return kubelets.resourceMetrics({ status }, new AbortController().signal);
}

it('verifies a kubelet against its CA, unless verification is disabled', async () => {
  expect(await ask('127.0.0.1', ours.cert)).toBe('figures');
  expect(await ask('127.0.0.1', undefined)).toBe('figures');
  await expect(ask('127.0.0.1', (await testAuthority('other')).cert)).rejects.toThrow('certificate');
});

it.runIf(process.platform === 'linux')('rejects a certificate for another address', async () => {
  await expect(ask('127.0.0.10', ours.cert)).rejects.toThrow('is valid for 127.0.0.1, not 127.0.0.10');
});
