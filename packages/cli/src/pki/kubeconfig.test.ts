import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readYaml } from '@wherry/client';
import { clusterLayout } from '@wherry/clusters/home';
import { systemClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { ensureIdentities } from '../specs/certificates.ts';
import { defaultPorts } from '../state/config.ts';
import { initPki } from './init.ts';
import { writeKubeconfig } from './kubeconfig.ts';
import { renewCertificates } from './renew.ts';

const config = { name: 'one', stores: 1, apiservers: 1, nodes: 0, runtime: 'hollow', ports: defaultPorts };

test.each([
  ['up', ({ home, clock }) => ensureIdentities(config, clusterLayout(home, 'one'), clock.now(), () => {})],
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

function newHome() {
  const home = mkdtempSync(join(tmpdir(), 'wherry-kubeconfig-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const said = [];
  const say = (text) => said.push(text);
  const context = { home, clock: systemClock, terminal: { out() {}, err: say } };
  const layout = clusterLayout(home, 'one');
  const up = (changes = {}) => ensureIdentities({ ...config, ...changes }, layout, systemClock.now(), say);
  const read = () => readYaml(readFileSync(layout.kubeconfig)).value;
  return { context, layout, said, up, read };
}

test('"up" renews its own entries, also under a new name, and keeps what the user has added', async () => {
  const { layout, up, read } = newHome();
  await up();
  const file = read();
  file.contexts[0].context.namespace = 'blue';
  file.clusters[0].cluster['proxy-url'] = 'http://proxy';
  file.clusters.push({ name: 'work', cluster: { server: 'https://work' } });
  file.users.push({ name: 'student', user: { token: 't' } });
  file.contexts.push({ name: 'as-student', context: { cluster: 'wherry-one', user: 'student' } });
  file['current-context'] = 'as-student';
  const text = `# Mine.\n${JSON.stringify(file)}`;
  writeFileSync(layout.kubeconfig, text);
  await up();
  expect(readFileSync(layout.kubeconfig, 'utf8')).toBe(text);

  await up({ name: 'two', ports: { ...defaultPorts, apiserver: 7443 } });
  const expected = JSON.stringify(file).replaceAll('wherry-one', 'wherry-two').replace(':6443', ':7443');
  expect(read()).toEqual(JSON.parse(expected));
});

test('"up" keeps copies of a kubeconfig that it cannot read, and of a certificate of another authority', async () => {
  const { layout, said, up, read } = newHome();
  await up();
  writeFileSync(layout.kubeconfig, 'users: [mine');
  for (const end of ['crt', 'key']) {
    copyFileSync(join(layout.pki, `front-proxy-client.${end}`), join(layout.pki, `apiserver.${end}`));
  }
  await up();
  const [cert, key] = ['crt', 'key'].map((end) => readFileSync(join(layout.pki, `front-proxy-client.${end}`), 'utf8'));
  expect(said.map((text) => readFileSync(text.split(' ').at(-1), 'utf8'))).toEqual([cert, key, 'users: [mine']);
  expect(read()['current-context']).toBe('wherry-one');
});

test('"pki kubeconfig" replaces only what it has written, and never mixes two identities', async () => {
  const { context, layout, up, read } = newHome();
  await up();
  const write = (identity) =>
    writeKubeconfig(context, identity, { name: 'one', server: 'https://a', file: layout.kubeconfig });
  await write('scheduler');
  expect(readFileSync(layout.kubeconfig, 'utf8')).not.toContain('admin');
  const file = read();
  file.contexts[0].context.namespace = 'blue';
  writeFileSync(layout.kubeconfig, JSON.stringify(file));
  await write('scheduler');
  await expect(write('admin')).rejects.toThrow('holds more than wherry has written');
  expect(read()).toEqual(file);
});
