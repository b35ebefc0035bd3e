// The kubeconfig of a daemon, with the scheduler as the official reader, and that of a webhook.
import { writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { ofApiserver } from '../apiserver-site.ts';
import { startMock } from '../mock.ts';
import { Places } from '../places.ts';
import { runScheduler } from '../scheduler-site.ts';
import type { Outcome, Side, Site, Subject } from '../subject.ts';
import { whoIs } from './authentication.ts';

const CERTIFICATE = 'client-certificate: pki/clients/proxy.crt, client-key: pki/clients/proxy.key';
const TRUSTED = 'server: $MOCK/hook, certificate-authority: pki/ca.crt';

const kubeconfig = (cluster: string, user: string): string => `
apiVersion: v1
kind: Config
current-context: main
contexts: [{ name: main, context: { cluster: main, user: main } }]
clusters: [{ name: main, cluster: { ${cluster} } }]
users: [{ name: main, user: { ${user} } }]
`;

const usual = kubeconfig(TRUSTED, 'token: secret');

const more = {
  'a cluster and a user without names': `clusters: [{ cluster: { ${TRUSTED} } }]\nusers: [{ user: { token: secret } }]`,
  'the CA as data': kubeconfig('server: $MOCK/hook, certificate-authority-data: $CA_DATA', 'token: secret'),
  'the CA as data and as a file': kubeconfig(`${TRUSTED}, certificate-authority-data: $CA_DATA`, 'token: secret'),
  'empty data beside the file': kubeconfig(`${TRUSTED}, certificate-authority-data: ""`, 'token: secret'),
  'data that is not base64': kubeconfig('server: $MOCK/hook, certificate-authority-data: "*"', 'token: secret'),
  'a CA that is not PEM': kubeconfig('server: $MOCK/hook, certificate-authority: token', 'token: secret'),
  'another CA': kubeconfig('server: $MOCK/hook, certificate-authority: pki/etcd/ca.crt', 'token: secret'),
  'a CA and no verification': kubeconfig(`${TRUSTED}, insecure-skip-tls-verify: true`, 'token: secret'),
  'no verification': kubeconfig('server: $MOCK/hook, insecure-skip-tls-verify: true', 'token: secret'),
  'no verification, as text': kubeconfig('server: $MOCK/hook, insecure-skip-tls-verify: "true"', 'token: secret'),
  'another name of the server': kubeconfig(`${TRUSTED}, tls-server-name: other.example.test`, 'token: secret'),
  'the key of another certificate': kubeconfig(TRUSTED, CERTIFICATE.replace('proxy.key', 'dns.key')),
  'a token and a token file': kubeconfig(TRUSTED, 'token: secret, tokenFile: token'),
  'a missing token file': kubeconfig(TRUSTED, 'tokenFile: absent'),
  'a password': kubeconfig(TRUSTED, 'username: a, password: b'),
  'a token and a password': kubeconfig(TRUSTED, 'token: secret, username: a, password: b'),
  'an impersonated user': kubeconfig(TRUSTED, 'token: secret, as: reader, as-groups: [readers]'),
  'an auth-provider': kubeconfig(TRUSTED, 'auth-provider: { name: absent }'),
  'a user twice': usual.replace('users: [', 'users: [{ name: main, user: { token: first } }, '),
  'a cluster twice': usual.replace('clusters: [', `clusters: [{ name: main, cluster: { ${TRUSTED} } }, `),
  'a wrong type in another user': usual.replace('users: [', 'users: [{ name: other, user: { token: 7 } }, '),
};

async function openDaemon(side: Side): Promise<Site> {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-kubeconfigs-'));
  const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
  await ensureTree(join(folder, 'pki'), controlPlaneCertificates(names), Date.now());
  writeFileSync(join(folder, 'token'), 'of-a-file\n');
  async function run(text: string): Promise<Outcome> {
    using mock = await startMock(join(folder, 'pki'), () => 403);
    const places = new Places(folder, mock.url);
    writeFileSync(places.file, places.fill(text));
    return await runScheduler(side, [`--kubeconfig=${places.file}`, '--leader-elect=false'], places, {
      hasStarted: () => mock.calls.length > 0 || mock.wasLeft(),
      probe: () => ({ 'the server sees': mock.calls[0]?.credentials ?? 'no request' }),
    });
  }
  return { run, [Symbol.asyncDispose]: () => rm(folder, { recursive: true }) };
}

const ofDaemon: Subject = {
  name: 'kubeconfig',
  right: kubeconfig(TRUSTED, `${CERTIFICATE}, token: secret, as: reader, as-groups: [readers]`),
  more,
  open: openDaemon,
};

// Both sides read it as they read a daemon's, so only the server and the token are varied.
const ofWebhook = ofApiserver({
  name: 'webhook-kubeconfig',
  flags: ['--authentication-token-webhook-config-file=$FILE'],
  files: { token: 'of-a-file\n' },
  right: `clusters: [{ cluster: { ${TRUSTED} } }]\nusers: [{ user: { token: secret } }]`,
  more: { ...more, 'a cluster and a user with names': usual },
  answer({ path, body }) {
    const status = { authenticated: true, user: { username: 'erin' } };
    return path === '/hook' ? { ...JSON.parse(body), status } : undefined;
  },
  probe: async ({ api, mock }) => ({
    'a token': await whoIs(api, 'of-erin'),
    'the webhook sees': mock.calls[0]?.credentials ?? 'no call',
  }),
});

export const kubeconfigSubjects: readonly Subject[] = [ofDaemon, ofWebhook];
