import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readYaml } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { ensureIdentities } from '../specs/certificates.ts';
import { defaultPorts } from '../state/config.ts';
import { clusterLayout } from '../state/layout.ts';
import { initPki } from './init.ts';
import { renewCertificates } from './renew.ts';

const config = { name: 'one', stores: 1, apiservers: 1, nodes: 0, runtime: 'hollow', ports: defaultPorts };

test.each([
  ['up', ({ home, clock }) => ensureIdentities(config, clusterLayout(home, 'one'), clock.now())],
  ['pki init', (context) => initPki(context, { name: 'one', apiserverAddress: [] })],
])('"%s" names the user after the cluster, and the plain name stays valid after a renewal', async (_, write) => {
  const home = mkdtempSync(join(tmpdir(), 'wherry-kubeconfig-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const context = { home, clock: systemClock, terminal: { out() {}, err() {} } };
  await write(context);
  await renewCertificates(context, ['clients/admin'], { name: 'one', validity: 60_000 });

  const { contexts, users } = readYaml(readFileSync(join(home, 'one/kubeconfig'))).value;
  const user = {
    'client-certificate-data': readFileSync(join(home, 'one/pki/clients/admin.crt'), 'base64'),
    'client-key-data': readFileSync(join(home, 'one/pki/clients/admin.key'), 'base64'),
  };
  expect(contexts).toEqual([
    { name: 'wherry-one', context: { cluster: 'wherry-one', user: 'kubernetes-admin@wherry-one' } },
  ]);
  expect(users).toEqual([
    { name: 'kubernetes-admin@wherry-one', user },
    { name: 'kubernetes-admin', user },
  ]);
});
