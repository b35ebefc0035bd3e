// The controller-manager as the leader, which alone uses its keys. Its API server is Wherry's on both sides.
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { newPrivateKey, signerOf } from '@wherry/daemon';
import { createRequest, parseBundle } from '@wherry/formats';
import { killChild, spawnChild } from '../../../../harness/child-process.ts';
import { until } from '../../daemons.ts';
import { authorityFile, type File, issue, ofFlag, pairFiles, rsaKeys, trusted, twoPairs } from '../file.ts';
import { admin, ask } from '../probes.ts';
import { commandOf } from '../programs.ts';
import type { Setup } from '../setup.ts';
import { asRoot, create, isReady, startStore } from './api-place.ts';

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

async function startApiserver(folder: string, port: number, parts: AsyncDisposableStack): Promise<void> {
  const [{ cert, key }] = twoPairs('ECDSA');
  const files = {
    'tls-cert-file': cert,
    'tls-private-key-file': key,
    'client-ca-file': trusted.cert,
    'etcd-cafile': trusted.cert,
    'etcd-certfile': cert,
    'etcd-keyfile': key,
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
  };
  for (const [flag, text] of Object.entries(files)) {
    writeFileSync(join(folder, flag), text);
  }
  const flags = [
    ...(await startStore(port, parts)),
    ...Object.keys(files).map((flag) => `--${flag}=${folder}/${flag}`),
  ];
  parts.adopt(spawnChild([...(await commandOf('apiserver', 'wherry')), ...flags], { stdio: 'ignore' }), killChild);
  await until(() => isReady(port));
}

/** @returns the name of the CA that has signed a new request */
async function signedBy(port: number, signal: AbortSignal): Promise<string> {
  const name = randomUUID();
  const request = createRequest({ commonName: 'alice', organizations: [] }, {}, signerOf(newPrivateKey()));
  const spec = { request: btoa(request), signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
  await create(port, REQUESTS, { metadata: { name }, spec });
  const status = { conditions: [{ type: 'Approved', status: 'True' }] };
  await ask(port, `${REQUESTS}/${name}/approval`, {
    pair: admin,
    method: 'PUT',
    body: { metadata: { name }, spec, status },
  });
  let certificate: string | undefined;
  await until(async () => {
    certificate = JSON.parse((await asRoot(port, `${REQUESTS}/${name}`)).text).status.certificate;
    return signal.aborted || certificate !== undefined;
  });
  if (certificate === undefined) {
    return 'none';
  }
  return Buffer.from(parseBundle(atob(certificate))[0].rawIssuer).includes('first') ? 'first' : 'second';
}

function signingFiles(prefix: string): readonly File[] {
  const [first, second] = [issue({ name: 'first', key: rsaKeys[0] }, undefined), issue({ name: 'second' }, undefined)];
  return pairFiles(`${prefix}-cert-file`, `${prefix}-key-file`, [first, second]);
}

function leader(name: string, files: readonly File[]): Setup {
  return {
    name,
    daemon: 'controller-manager',
    files,
    intact: { 'admin.crt': admin.cert, 'admin.key': admin.key },
    async open({ folder, ports: [port] }, parts) {
      await startApiserver(dirname(folder), port, parts);
      const kubeconfig = join(dirname(folder), 'kubeconfig');
      const cluster = { server: `https://127.0.0.1:${port}`, 'certificate-authority': 'run/trusted.crt' };
      const user = { 'client-certificate': 'run/admin.crt', 'client-key': 'run/admin.key' };
      writeFileSync(kubeconfig, JSON.stringify({ clusters: [{ cluster }], users: [{ user }] }));
      return {
        flags: [
          `--kubeconfig=${kubeconfig}`,
          '--secure-port=0',
          '--leader-elect=false',
          '--controllers=csrsigning,serviceaccount-token,root-ca-cert-publisher',
        ],
        // The probe waits for the controllers.
        hasStarted: () => true,
        probe: async (signal) => ({ 'a request is signed by': await signedBy(port, signal) }),
      };
    },
  };
}

const signerNames = ['kube-apiserver-client', 'kubelet-client', 'kubelet-serving', 'legacy-unknown'];

export const signers = [
  leader('controller-manager-keys', [
    authorityFile('root-ca-file'),
    ofFlag('service-account-private-key-file', ...rsaKeys),
    ...signingFiles('cluster-signing'),
  ]),
  leader(
    'controller-manager-signers',
    signerNames.flatMap((signer) => signingFiles(`cluster-signing-${signer}`)),
  ),
];
