// The kubelet without pods: with fixed credentials, with rotated ones, and before it has any.
import { dirname } from 'node:path';
import { startRuntime } from '../../cri-mock.ts';
import {
  authorityFile,
  type File,
  issue,
  kubeconfigFile,
  kubeconfigText,
  kubeconfigWithFiles,
  ofFlag,
  type Pair,
  pairFiles,
  trusted,
  twoPairs,
} from '../file.ts';
import { admin, ask, clientProbe, hasTried, listens } from '../probes.ts';
import type { Setup } from '../setup.ts';

const CONFIGURATION = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: static }
spec:
  hostNetwork: true
  containers: [{ name: main, image: first }]
`;

/**
 * @param path of the mock, which the kubelet calls
 * @param hasJoined otherwise it cannot ask the API server what a client may do
 */
function kubelet(path: string, own: (folder: string) => readonly string[], hasJoined = true): Setup['open'] {
  return async ({ side, folder, mock, ports: [port, health] }, parts) => {
    // The run's folder is made anew for each case, so the socket is beside it.
    parts.use(await startRuntime(dirname(folder)));
    const ofRuntime = {
      official: [
        `--container-runtime-endpoint=unix://${dirname(folder)}/cri.sock`,
        '--feature-gates=KubeletInUserNamespace=true',
      ],
      wherry: ['--runtime=hollow'],
    };
    return {
      flags: [
        ...own(folder),
        ...ofRuntime[side],
        `--cert-dir=${folder}/pki`,
        '--fail-swap-on=false',
        '--fail-cgroupv1=false',
        '--hostname-override=node-1',
        '--node-ip=192.0.2.1',
        '--address=127.0.0.1',
        `--port=${port}`,
        `--healthz-port=${health}`,
        '--read-only-port=0',
        '--anonymous-auth=false',
      ],
      hasStarted: async () => hasTried(mock, path) && (await listens(health)) && (await listens(port)),
      async probe(signal) {
        const { code, server } = await ask(port, '/configz', hasJoined ? { pair: admin } : {});
        const ofClient = hasJoined && { 'knows a client': code !== 0 && code !== 401 };
        return { 'its certificate': server, ...ofClient, ...(await clientProbe(mock, path, signal)) };
      },
    };
  };
}

/** The kubelet keeps a certificate and its key in one file. */
function stored(name: string, [first, second]: readonly [Pair, Pair]): File {
  return { name: `pki/${name}-current.pem`, text: first.cert + first.key, other: second.cert + second.key };
}

const fixed: Setup = {
  name: 'kubelet',
  daemon: 'kubelet',
  files: [
    ofFlag('config', CONFIGURATION, `${CONFIGURATION}maxPods: 20\n`),
    ...kubeconfigWithFiles('kubeconfig'),
    ...pairFiles('tls-cert-file', 'tls-private-key-file', twoPairs('RSA')),
    authorityFile('client-ca-file'),
    ofFlag('resolv-conf', 'nameserver 127.0.0.1\n', 'nameserver 127.0.0.2\n'),
    ofFlag('pod-manifest-path', POD, POD.replace('first', 'second')),
  ],
  open: kubelet('/kubeconfig', () => []),
};

const CURRENT = 'pki/kubelet-client-current.pem';
const OF_CURRENT = kubeconfigText('/api', `client-certificate: ${CURRENT}, client-key: ${CURRENT}`);
/** With any other name, the kubelet would request a new certificate at once. */
const ofNode = issue({ name: 'system:node:node-1', group: 'system:nodes' }, trusted);
const [firstServing, secondServing] = twoPairs('RSA');

/** As kubeadm leaves it: the bootstrap kubeconfig has been removed, and its flag is still there. */
const rotating: Setup = {
  name: 'kubelet-rotating',
  daemon: 'kubelet',
  files: [
    ofFlag('kubeconfig', OF_CURRENT, OF_CURRENT.replaceAll('main', 'other')),
    stored('kubelet-client', [ofNode, issue({ name: 'second' }, trusted)]),
    { name: 'pki/kubelet.crt', text: firstServing.cert, other: secondServing.cert },
    { name: 'pki/kubelet.key', text: firstServing.key, other: secondServing.key },
  ],
  open: kubelet('/api', (folder) => [
    '--rotate-certificates',
    `--bootstrap-kubeconfig=${folder}/bootstrap.conf`,
    `--client-ca-file=${folder}/trusted.crt`,
  ]),
};

const joining: Setup = {
  name: 'kubelet-joining',
  daemon: 'kubelet',
  files: [kubeconfigFile('bootstrap-kubeconfig'), stored('kubelet-server', twoPairs('ECDSA'))],
  accepted: {
    'pki/kubelet-server-current.pem: removed':
      'Wherry serves a self-signed certificate until the cluster has signed one. Upstream refuses the handshake.',
  },
  // The requests that wait for the node's certificate are not compared.
  open: kubelet(
    '/bootstrap-kubeconfig/apis/certificates.k8s.io/v1/certificatesigningrequests',
    (folder) => [
      '--rotate-certificates',
      '--rotate-server-certificates',
      `--kubeconfig=${folder}/kubelet.conf`,
      `--client-ca-file=${folder}/trusted.crt`,
    ],
    false,
  ),
};

export const kubeletSetups = [fixed, rotating, joining];
