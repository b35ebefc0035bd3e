// Flags that exercises and hardening guides set. Both servers get the same ones, and then the same requests.
import { createPrivateKey } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SignJWT } from 'jose';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ControlPlane } from '../../harness/control-plane.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { ApiClient } from './api-client.ts';

const program = await officialApiServerProgram();
const policy = (spec: object) => ({ apiVersion: 'abac.authorization.kubernetes.io/v1beta1', kind: 'Policy', spec });
const policies = [
  policy({ user: 'alice', namespace: '*', resource: '*', apiGroup: '*' }),
  policy({ user: 'bob', namespace: 'dev', resource: 'pods', readonly: true }),
  policy({ user: 'bob', group: 'ops', resource: 'nodes' }),
  policy({ user: '*', nonResourcePath: '/open/*', readonly: true }),
  policy({ namespace: '*', resource: '*' }),
  { user: 'carol', namespace: 'dev' },
];
const exists = (key: string) => ({ key, operator: 'Exists' });
const tolerations = {
  apiVersion: 'podtolerationrestriction.admission.k8s.io/v1alpha1',
  kind: 'Configuration',
  default: [{ key: 'a', operator: 'Equal', value: '1', effect: 'NoSchedule' }],
  whitelist: [exists('a'), exists('node.kubernetes.io/memory-pressure')],
};

describe.skipIf(program === undefined)('both servers say the same', () => {
  let folder: string;
  let planes: ControlPlane[] = [];
  let clients: ApiClient[] = [];

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'wherry-flags-'));
    writeFileSync(join(folder, 'abac'), ['# A comment', ...policies.map((each) => JSON.stringify(each))].join('\n'));
    const plugins = [{ name: 'PodTolerationRestriction', configuration: tolerations }];
    const admission = { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AdmissionConfiguration', plugins };
    writeFileSync(join(folder, 'admission'), JSON.stringify(admission));
    const flags = [
      '--advertise-address=192.0.2.1',
      '--kubernetes-service-node-port=31000',
      '--service-account-lookup=false',
      '--authorization-mode=ABAC',
      `--authorization-policy-file=${join(folder, 'abac')}`,
      '--enable-admission-plugins=NamespaceAutoProvision,PodTolerationRestriction',
      '--disable-admission-plugins=ServiceAccount,DefaultTolerationSeconds',
      `--admission-control-config-file=${join(folder, 'admission')}`,
    ];
    // The harness gives the official server these two, and its modes add up.
    const own = ['--service-account-issuer=https://kubernetes.default.svc', '--authorization-mode=RBAC'];
    const plane = await ControlPlane.start(['--stand-in', ...own, ...flags]);
    planes = [plane];
    planes.unshift(await ControlPlane.startOfficial(program, plane.store, ['--etcd-prefix=/official', ...flags]));
    clients = planes.map(({ server }) => new ApiClient(server, plane.credentials()));
  });
  afterAll(async () => {
    for (const client of clients) {
      client.close();
    }
    for (const plane of planes) {
      await plane.close();
    }
    rmSync(folder, { recursive: true });
  });

  /** Posts to both, compares the refusal or a part of the answer, and returns it. */
  async function same(path: string, body: object, part: (answer) => unknown): Promise<unknown> {
    const [official, wherry] = await Promise.all(
      clients.map(async (client) => {
        const answer = await client.send({ method: 'POST', path, body });
        const value = JSON.parse(answer.body.toString());
        return answer.status < 300 ? part(value) : [answer.status, value.message];
      }),
    );
    expect.soft(wherry, JSON.stringify(body)).toEqual(official);
    return wherry;
  }

  test('about ABAC', async () => {
    const users = [
      ...['alice', 'bob', 'carol', 'dave'].map((user) => ({ user, groups: ['system:authenticated'] })),
      { user: 'bob', groups: ['ops'] },
      { user: 'system:anonymous', groups: ['system:unauthenticated'] },
    ];
    const requests = ['get', 'delete'].flatMap((verb) => [
      { resourceAttributes: { verb, resource: 'pods', namespace: 'dev' } },
      { resourceAttributes: { verb, resource: 'pods', namespace: 'dev', subresource: 'log' } },
      { resourceAttributes: { verb, resource: 'pods', namespace: 'dev', group: 'metrics.k8s.io' } },
      { resourceAttributes: { verb, resource: 'pods' } },
      { resourceAttributes: { verb, resource: 'nodes' } },
      { nonResourceAttributes: { verb, path: '/open/a' } },
      { nonResourceAttributes: { verb, path: '/open' } },
    ]);
    const answers = [];
    for (const spec of users.flatMap((user) => requests.map((request) => ({ ...user, ...request })))) {
      answers.push(await same('/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec }, ({ status }) => status));
    }
    expect(answers).toContainEqual({ allowed: true });
  });

  test('about a legacy token without a Secret', async () => {
    const names = { namespace: 'a', 'secret.name': 'b', 'service-account.name': 'c', 'service-account.uid': 'd' };
    const claims = Object.entries(names).map(([name, value]) => [`kubernetes.io/serviceaccount/${name}`, value]);
    const key = createPrivateKey(readFileSync(join(planes[0].home, 'pki', 'sa.key')));
    const token = await new SignJWT(Object.fromEntries(claims))
      .setProtectedHeader({ alg: key.asymmetricKeyType === 'rsa' ? 'RS256' : 'ES256' })
      .setIssuer('kubernetes/serviceaccount')
      .setSubject('system:serviceaccount:a:c')
      .sign(key);
    const user = await same(
      '/apis/authentication.k8s.io/v1/tokenreviews',
      { spec: { token } },
      ({ status }) => status.user,
    );
    expect(user).toMatchObject({ username: 'system:serviceaccount:a:c' });
  });

  test('about the tolerations of pods, also in a namespace that does not exist yet', async () => {
    const annotations = {
      'scheduler.alpha.kubernetes.io/defaultTolerations': JSON.stringify([exists('b')]),
      'scheduler.alpha.kubernetes.io/tolerationsWhitelist': JSON.stringify([exists('b')]),
    };
    await same('/api/v1/namespaces', { metadata: { name: 'annotated', annotations } }, ({ kind }) => kind);
    const answers = [];
    for (const namespace of ['new', 'annotated']) {
      for (const own of [[], [exists('a')], [{ key: 'b', operator: 'Equal', value: '2' }]]) {
        for (const requests of [{}, { cpu: '1' }]) {
          const spec = { containers: [{ name: 'c', image: 'i', resources: { requests } }], tolerations: own };
          const pod = { metadata: { generateName: 'p' }, spec };
          answers.push(await same(`/api/v1/namespaces/${namespace}/pods`, pod, ({ spec }) => spec.tolerations));
        }
      }
    }
    expect(answers[0]).toEqual(tolerations.default);
  });

  test('about the node port of default/kubernetes, and about profiles', async () => {
    for (const client of clients) {
      const get = (path: string) => client.send({ method: 'GET', path });
      await eventually('the Service has its node port', async () => {
        const { spec } = JSON.parse((await get('/api/v1/namespaces/default/services/kubernetes')).body.toString());
        expect(spec).toMatchObject({ type: 'NodePort', ports: [{ port: 443, nodePort: 31000 }] });
      });
      const codes = [];
      for (const path of ['', '/', '/heap', '/profile?seconds=1', '/other']) {
        codes.push((await get(`/debug/pprof${path}`)).status);
      }
      expect(codes).toEqual([302, 200, 200, 200, 404]);
    }
  });
});
