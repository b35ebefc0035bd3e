// PodCertificateRequests: their keys, what a signer may answer, and what a node may request.
import { constants, createPublicKey, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import { signerOf } from '@wherry/daemon';
import { createCertificate, createRequest, decodePem, encodePem, rfc3339 } from '@wherry/formats';
import type { ApiAnswer, ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Step, type Suite } from '../cases.ts';

const core = `/api/v1/namespaces/${namespace}`;
const requestsIn = (version: string) =>
  `/apis/certificates.k8s.io/${version}/namespaces/${namespace}/podcertificaterequests`;
const requests = requestsIn('v1');
const MINUTE_MS = 60_000;
const nobody = { commonName: '', organizations: [] };

const post = (path: string, body: object): ApiRequest => ({ method: 'POST', path, body });
const remove = (path: string): ApiRequest => ({ method: 'DELETE', path: `${path}?gracePeriodSeconds=0` });
const newKey = (type, options = {}) =>
  generateKeyPairSync(type, options).privateKey.export({ type: 'pkcs8', format: 'pem' });
const stubOf = (key: string) => decodePem(createRequest(nobody, {}, signerOf(key)))[0].bytes.toBase64();
const publicOf = (key: string) => createPublicKey(key).export({ type: 'spki', format: 'der' }).toBase64();

const subjects = {
  signerName: 'example.com/signer',
  podName: 'p',
  podUID: 'pod-uid',
  serviceAccountName: 'default',
  serviceAccountUID: 'account-uid',
  nodeName: 'n',
  nodeUID: 'node-uid',
};

function* keys(key: string): Iterable<Case> {
  const others = {
    p224: newKey('ec', { namedCurve: 'P-224' }),
    p256: newKey('ec', { namedCurve: 'P-256' }),
    p521: newKey('ec', { namedCurve: 'P-521' }),
    rsa2048: newKey('rsa', { modulusLength: 2048 }),
    rsa3072: newKey('rsa', { modulusLength: 3072 }),
    ed25519: key,
  };
  const stubPKCS10Request = stubOf(key);
  const unsigned = Uint8Array.fromBase64(stubPKCS10Request);
  unsigned[unsigned.length - 1] ^= 1;
  const tried = (name: string, spec: object, version = 'v1'): Case => ({
    name,
    steps: [post(`${requestsIn(version)}?dryRun=All`, { metadata: { name: 'tried' }, spec: { ...subjects, ...spec } })],
  });
  for (const [name, other] of Object.entries(others)) {
    yield tried(`a request of ${name}`, { stubPKCS10Request: stubOf(other) });
    for (const text of [subjects.podUID, 'another']) {
      const padding = name.startsWith('rsa') && { padding: constants.RSA_PKCS1_PSS_PADDING };
      const proof = sign(name === 'ed25519' ? null : 'sha256', Buffer.from(text), { key: other, ...padding });
      const spec = { pkixPublicKey: publicOf(other), proofOfPossession: proof.toBase64() };
      yield tried(`a bare key of ${name} that has signed ${text}`, spec, 'v1beta1');
    }
  }
  yield tried('no key', {});
  yield tried('two keys', { stubPKCS10Request, pkixPublicKey: publicOf(key) }, 'v1beta1');
  yield tried('no request', { stubPKCS10Request: 'AAAA' });
  yield tried('no bare key', { pkixPublicKey: 'AAAA', proofOfPossession: 'AAAA' }, 'v1beta1');
  yield tried('a long request', { stubPKCS10Request: 'AAAA'.repeat(4000) });
  yield tried('a wrong signature', { stubPKCS10Request: unsigned.toBase64() });
  for (const field of Object.keys(subjects)) {
    for (const value of ['', 'Not Valid', 'x'.repeat(129)]) {
      yield tried(`${field} "${value.slice(0, 9)}"`, { stubPKCS10Request, [field]: value });
    }
  }
  for (const signerName of [subjects.signerName, 'kubernetes.io/a', 'a.kubernetes.io/b']) {
    for (const maxExpirationSeconds of [3599, 3600, 86_401, 7_862_401]) {
      const name = `${maxExpirationSeconds} s of ${signerName}`;
      yield tried(name, { stubPKCS10Request, signerName, maxExpirationSeconds });
      const podCertificate = { signerName, maxExpirationSeconds, keyType: 'ED25519', keyPath: 'key' };
      const spec = {
        containers: [{ name: 'c', image: 'i' }],
        volumes: [{ name: 'v', projected: { sources: [{ podCertificate }] } }],
      };
      yield {
        name: `a pod with ${name}`,
        steps: [post(`${core}/pods?dryRun=All`, { metadata: { name: 'tried' }, spec })],
      };
    }
  }
}

function answers(key: string): Case {
  const nowMs = Math.floor(Date.now() / 1000) * 1000;
  const at = (minutes: number) => nowMs + minutes * MINUTE_MS;
  const issued = ({ from = 0, to = 120, of = key, names = {} }) => {
    const template = {
      serialNumber: randomBytes(16),
      subject: nobody,
      names,
      usages: [],
      publicKey: signerOf(of).publicKey,
    };
    return {
      conditions: [{ type: 'Issued', status: 'True', reason: 'Yes', lastTransitionTime: rfc3339(nowMs) }],
      certificateChain: createCertificate({ ...template, notBeforeMs: at(from), notAfterMs: at(to) }, signerOf(key)),
      notBefore: rfc3339(at(from)),
      notAfter: rfc3339(at(to)),
      beginRefreshAt: rfc3339(at(30)),
    };
  };
  const right = issued({});
  const garbage = (type: string) => encodePem(type, new Uint8Array(3));
  const statuses = [
    ...['', garbage('KEY'), garbage('CERTIFICATE'), 'x'.repeat(102_401)].map((certificateChain) => ({
      ...right,
      certificateChain,
    })),
    ...['KEY', 'CERTIFICATE'].map((type) => ({ ...right, certificateChain: right.certificateChain + garbage(type) })),
    issued({ of: newKey('ed25519') }),
    issued({ names: { dnsNames: ['', 'a..b', '.a', 'a.', 'a.b'], emailAddresses: ['a', 'a@b', 'a b@c', 'a@'] } }),
    { ...right, notBefore: null, notAfter: null, beginRefreshAt: null },
    { ...right, notBefore: rfc3339(at(1)) },
    { ...right, notAfter: rfc3339(at(121)) },
    issued({ from: -30 }),
    issued({ to: 59 }),
    issued({ to: 1441 }),
    ...[9, 111].map((minutes) => ({ ...right, beginRefreshAt: rfc3339(at(minutes)) })),
    right,
    issued({ to: 121 }),
  ];
  const path = `${requests}/answered`;
  const headers = { 'content-type': 'application/merge-patch+json' };
  const table = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
  return {
    name: 'the answers of a signer',
    before: [remove(path)],
    steps: [
      post(requests, {
        metadata: { name: 'answered' },
        spec: { ...subjects, podName: 'answered', stubPKCS10Request: stubOf(key) },
      }),
      ...statuses.map((status) => ({ method: 'PATCH', path: `${path}/status`, headers, body: { status } })),
      {
        method: 'GET',
        path: `${requests}?fieldSelector=spec.podName=answered,spec.nodeName=n&includeObject=None`,
        headers: table,
      },
    ],
    after: [remove(path)],
  };
}

function ofNode(key: string): Case {
  const name = 'certified';
  const asNode = (request: ApiRequest): ApiRequest => ({
    ...request,
    headers: { 'impersonate-user': `system:node:${name}`, 'impersonate-group': 'system:nodes' },
  });
  const podCertificate = { signerName: subjects.signerName, keyType: 'ED25519', keyPath: 'key' };
  const volumes = [{ name: 'v', projected: { sources: [{ podCertificate }] } }];
  const spec = { nodeName: name, serviceAccountName: name, containers: [{ name: 'c', image: 'i' }], volumes };
  const request =
    (more: object, query = '?dryRun=All') =>
    (earlier: readonly ApiAnswer[]) => {
      const [nodeUID, serviceAccountUID, podUID] = earlier.map(({ body }) => JSON.parse(String(body)).metadata?.uid);
      const own = { nodeName: name, serviceAccountName: name, podName: name, nodeUID, serviceAccountUID, podUID };
      return asNode(
        post(requests + query, {
          metadata: { name },
          spec: { ...subjects, ...own, stubPKCS10Request: stubOf(key), ...more },
        }),
      );
    };
  const made = [
    `${requests}/${name}`,
    `${core}/pods/${name}`,
    `${core}/serviceaccounts/${name}`,
    `/api/v1/nodes/${name}`,
  ];
  const steps: Step[] = [
    post('/api/v1/nodes', { metadata: { name } }),
    post(`${core}/serviceaccounts`, { metadata: { name } }),
    { ...post(`${core}/pods`, { metadata: { name }, spec }), until: 201 },
    (earlier) => ({ ...request({}, '')(earlier), until: 201 }),
    ...Object.keys(subjects).map((field) =>
      request({ [field]: field === 'signerName' ? 'example.com/other' : 'other' }),
    ),
    { ...asNode({ method: 'GET', path: `${requests}/${name}` }), until: 200 },
    ...['/other', `/${name}/status`, '', `?fieldSelector=spec.nodeName=${name}`].map((rest) =>
      asNode({ method: 'GET', path: requests + rest }),
    ),
    asNode(remove(`${requests}/${name}`)),
  ];
  return { name: 'the requests of a node', before: made.map(remove), steps, after: made.map(remove) };
}

export const podCertificates: Suite = {
  cases() {
    const key = newKey('ed25519');
    return [...keys(key), answers(key), ofNode(key)];
  },
};
