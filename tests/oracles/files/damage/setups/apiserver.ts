// The API server: once with its keys and a flag for each way to log in, and once with its configuration files.
import { randomUUID } from 'node:crypto';
import { FASTER_START } from '../../apiserver-site.ts';
import type { Answer, Mock } from '../../mock.ts';
import type { Side } from '../../subject.ts';
import {
  authorityFile,
  type File,
  kubeconfigFile,
  kubeconfigWithFiles,
  ofFlag,
  ofProxies,
  pairFiles,
  publicKeyOf,
  rsaKeys,
  twoPairs,
} from '../file.ts';
import { admin, ask, credentialsSeen, proxyHeaderFlags, type Question, throughProxy } from '../probes.ts';
import type { Setup } from '../setup.ts';
import { asRoot, bearer, create, isReady, ROOT_TOKEN, startStore } from './api-place.ts';

const TOKEN_WEBHOOK = 'authentication-token-webhook-config-file';
const DEFAULT = '/api/v1/namespaces/default';

const fasterStart = (side: Side): readonly string[] => (side === 'official' ? FASTER_START : []);

/** No webhook allows anything that RBAC does not, and the token webhook knows one kind of token. */
const answer: Answer = ({ path, body }) => {
  if (path === '/metrics' || path === '/audit-webhook-config-file') {
    return {};
  }
  if (path === '/admit') {
    const { apiVersion, kind, request } = JSON.parse(body);
    return { apiVersion, kind, response: { uid: request.uid, allowed: true } };
  }
  if (body === '') {
    return 404;
  }
  const review = JSON.parse(body);
  const authenticated = review.spec.token?.startsWith('of-erin') === true;
  return { ...review, status: { authenticated, user: { username: 'erin' }, allowed: false } };
};

async function whoIs(port: number, question: Question): Promise<string | number> {
  const { code, text } = await ask(port, '/apis/authentication.k8s.io/v1/selfsubjectreviews', {
    ...question,
    body: {},
  });
  return code === 201 ? JSON.parse(text).status.userInfo.username : code;
}

/** What the mock sees of the call that a request causes. It is on a new connection, as idle ones end by chance. */
async function seenAfter(mock: Mock, path: string, request: () => Promise<unknown>): Promise<string> {
  mock.disconnect();
  mock.forget();
  // The first call may still find the closed connection.
  await request();
  await request();
  return credentialsSeen(mock, path);
}

const keyFiles: readonly File[] = [
  ...pairFiles('tls-cert-file', 'tls-private-key-file', twoPairs('RSA')),
  authorityFile('client-ca-file'),
  authorityFile('etcd-cafile'),
  ...pairFiles('etcd-certfile', 'etcd-keyfile', twoPairs('ECDSA')),
  ofFlag('service-account-key-file', publicKeyOf(rsaKeys[0]), publicKeyOf(rsaKeys[1])),
  ofFlag('service-account-signing-key-file', ...rsaKeys),
  ofFlag('token-auth-file', `${ROOT_TOKEN}of-alice,alice,2,staff\nof-bob,bob,3,staff\n`, ROOT_TOKEN),
];

const POLICY = '{"apiVersion":"abac.authorization.kubernetes.io/v1beta1","kind":"Policy","spec":{"user":"alice"}}\n';

const NAMES_NO_FILE = 'The file is well-formed, and only the handshake fails. Both sides log that, and name no file.';

const withFlags: Setup = {
  name: 'apiserver',
  daemon: 'apiserver',
  answer,
  files: [
    ...keyFiles,
    authorityFile('requestheader-client-ca-file', ofProxies),
    ...pairFiles('proxy-client-cert-file', 'proxy-client-key-file', twoPairs('ECDSA')),
    ...pairFiles('kubelet-client-certificate', 'kubelet-client-key', twoPairs('ECDSA')),
    authorityFile('kubelet-certificate-authority'),
    authorityFile('oidc-ca-file'),
    ...kubeconfigWithFiles(TOKEN_WEBHOOK),
    ofFlag('authorization-policy-file', POLICY, POLICY.replace('alice', 'bob')),
    kubeconfigFile('authorization-webhook-config-file'),
  ],
  accepted: {
    '--etcd-cafile: replaced': NAMES_NO_FILE,
    '--etcd-certfile: changed at its end': NAMES_NO_FILE,
    'while it runs: removed':
      'Upstream opens further connections to the store while it runs, and logs that these fail. Wherry keeps the one that it has.',
  },
  open: async ({ side, mock, ports: [port] }, parts) => ({
    flags: [
      ...(await startStore(port, parts)),
      ...fasterStart(side),
      ...proxyHeaderFlags,
      '--authorization-mode=RBAC,ABAC,Webhook',
      `--oidc-issuer-url=${mock.url}/issuer`,
      '--oidc-client-id=cluster',
      '--kubelet-preferred-address-types=Hostname',
    ],
    hasStarted: () => isReady(port),
    async prepare() {
      await create(port, `${DEFAULT}/serviceaccounts`, { metadata: { name: 'robot' } });
      const addresses = [{ type: 'Hostname', address: 'localhost' }];
      const daemonEndpoints = { kubeletEndpoint: { Port: Number(new URL(mock.url).port) } };
      await create(port, '/api/v1/nodes', { metadata: { name: 'node-1' }, status: { addresses, daemonEndpoints } });
      const spec = { nodeName: 'node-1', containers: [{ name: 'main', image: 'any' }] };
      await create(port, `${DEFAULT}/pods`, { metadata: { name: 'web' }, spec });
    },
    async probe() {
      const issued = await asRoot(port, `${DEFAULT}/serviceaccounts/robot/token`, { spec: {} });
      const token = issued.code === 201 ? JSON.parse(issued.text).status.token : 'none';
      const logIn = () => whoIs(port, bearer(`of-erin-${randomUUID()}`));
      const readLog = () => asRoot(port, `${DEFAULT}/pods/web/log`);
      return {
        'its certificate': issued.server,
        'a client certificate': await whoIs(port, { pair: admin }),
        'a proxy': await whoIs(port, throughProxy),
        'a static token': await whoIs(port, bearer('of-bob')),
        'a new token': await whoIs(port, bearer(token)),
        'the token webhook sees': await seenAfter(mock, `/${TOKEN_WEBHOOK}`, logIn),
        'the kubelet sees': await seenAfter(mock, '/containerLogs', readLog),
      };
    },
  }),
};

const configuration = (kind: string, fields: string): string =>
  `apiVersion: apiserver.config.k8s.io/v1\nkind: ${kind}Configuration\n${fields}\n`;

const authentication = (enabled: boolean): string =>
  configuration('Authentication', `jwt: []\nanonymous: { enabled: ${enabled} }`);

const NODE = '{ type: Node, name: node }';
const RBAC = '{ type: RBAC, name: rbac }';

const authorization = (...authorizers: readonly string[]): string =>
  configuration('Authorization', `authorizers: [${authorizers.join(', ')}]`);

const KEY = 'MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=';

const encryption = (name: string): string =>
  configuration(
    'Encryption',
    `resources: [{ resources: [secrets], providers: [{ aescbc: { keys: [{ name: ${name}, secret: ${KEY} }] } }] }]`,
  );

const ADMISSION = configuration('Admission', 'plugins: [{ name: ValidatingAdmissionWebhook, path: plugin.yaml }]');
const PLUGIN = configuration('WebhookAdmission', 'kubeConfigFile: $FOLDER/users.conf');
const USERS = `apiVersion: v1
kind: Config
users: [{ name: "*", user: { client-certificate: user.crt, client-key: user.key, tokenFile: user.token } }]
`;

const auditPolicy = (level: string): string =>
  `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: ${level}, nonResourceURLs: [/version] }]\n`;

const withConfigurations: Setup = {
  name: 'apiserver-configurations',
  daemon: 'apiserver',
  answer,
  intact: Object.fromEntries(keyFiles.map(({ name, text }) => [name, text])),
  files: [
    ofFlag('authentication-config', authentication(true), authentication(false)),
    ofFlag('authorization-config', authorization(NODE, RBAC), authorization(RBAC, NODE)),
    ofFlag('encryption-provider-config', encryption('first'), encryption('second')),
    ofFlag('audit-policy-file', auditPolicy('Metadata'), auditPolicy('None')),
    kubeconfigFile('audit-webhook-config-file'),
    ofFlag('admission-control-config-file', ADMISSION, configuration('Admission', 'plugins: []')),
    { name: 'plugin.yaml', text: PLUGIN, other: configuration('WebhookAdmission', '') },
    { name: 'users.conf', text: USERS, other: 'users: []\n' },
    ...kubeconfigWithFiles('unused').filter(({ name }) => name.startsWith('user.')),
  ],
  open: async ({ side, folder, mock, ports: [port] }, parts) => ({
    flags: [
      ...(await startStore(port, parts)),
      ...fasterStart(side),
      ...keyFiles.map(({ flag, name }) => `--${flag}=${folder}/${name}`),
      '--encryption-provider-config-automatic-reload',
      '--audit-webhook-mode=blocking',
    ],
    hasStarted: () => isReady(port),
    prepare: () =>
      create(port, '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
        metadata: { name: 'mock' },
        webhooks: [
          {
            name: 'mock.example.test',
            clientConfig: { url: `${mock.url}/admit`, caBundle: btoa(authorityFile('any').text) },
            rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['podtemplates'] }],
            sideEffects: 'None',
            admissionReviewVersions: ['v1'],
          },
        ],
      }),
    async probe() {
      const template = { spec: { containers: [{ name: 'main', image: 'any' }] } };
      const write = () => asRoot(port, `${DEFAULT}/podtemplates?dryRun=All`, { metadata: { name: 'probe' }, template });
      const { text } = await asRoot(port, '/metrics');
      const reloads = text.matchAll(/^apiserver_(\w+)_config_controller_automatic_reloads_total.*status="(\w+)"/gm);
      return {
        reloads: Array.from(reloads, ([, what, status]) => `${what} ${status}`)
          .sort()
          .join(', '),
        'an anonymous request': (await ask(port, '/version')).code,
        'the audit webhook sees': await seenAfter(mock, '/audit', () => asRoot(port, '/version')),
        'the admission webhook sees': await seenAfter(mock, '/admit', write),
      };
    },
  }),
};

export const apiserverSetups = [withFlags, withConfigurations];
