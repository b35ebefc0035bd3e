// The scheduler and the controller-manager, while they ask the mock for their Lease.
import {
  authorityFile,
  foreign,
  kubeconfigFile,
  kubeconfigWithFiles,
  ofFlag,
  ofProxies,
  pairFiles,
  trusted,
  twoPairs,
} from '../file.ts';
import { admin, ask, clientProbe, hasTried, proxyHeaderFlags, throughProxy } from '../probes.ts';
import type { Place, Setup, Surroundings } from '../setup.ts';

const common = [
  ...kubeconfigWithFiles('kubeconfig'),
  ...pairFiles('tls-cert-file', 'tls-private-key-file', twoPairs('RSA')),
  authorityFile('client-ca-file'),
  authorityFile('requestheader-client-ca-file', ofProxies),
  kubeconfigFile('authentication-kubeconfig'),
  kubeconfigFile('authorization-kubeconfig'),
];

function open({ mock, ports: [port] }: Place): Surroundings {
  return {
    flags: [
      '--bind-address=127.0.0.1',
      `--secure-port=${port}`,
      '--leader-elect-retry-period=200ms',
      ...proxyHeaderFlags,
    ],
    hasStarted: async () => hasTried(mock, '/kubeconfig') && (await ask(port, '/healthz')).code !== 0,
    async probe(signal) {
      const { code, server } = await ask(port, '/metrics', { pair: admin });
      return {
        'its certificate': server,
        'a client certificate gets': code,
        'a proxy gets': (await ask(port, '/metrics', throughProxy)).code,
        ...(await clientProbe(mock, '/kubeconfig', signal)),
      };
    },
  };
}

const CONFIGURATION = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection:
  kubeconfig: $FOLDER/given-kubeconfig.txt
extenders:
- urlPrefix: $MOCK/extender
  filterVerb: filter
  enableHTTPS: true
  tlsConfig: { caFile: extender-ca.crt, certFile: extender.crt, keyFile: extender.key }
`;

const [first, second] = twoPairs('ECDSA');

const scheduler: Setup = {
  name: 'scheduler',
  daemon: 'scheduler',
  files: [
    ofFlag('config', CONFIGURATION, `${CONFIGURATION}parallelism: 4\n`),
    ...common,
    { name: 'extender-ca.crt', text: trusted.cert, other: foreign.cert },
    { name: 'extender.crt', text: first.cert, other: second.cert },
    { name: 'extender.key', text: first.key, other: second.key },
  ],
  open,
};

const manager: Setup = { name: 'controller-manager', daemon: 'controller-manager', files: common, open };

export const leaderSetups = [scheduler, manager];
