import { kubeconfigText, kubeconfigWithFiles, ofFlag } from '../file.ts';
import { clientProbe, hasTried } from '../probes.ts';
import type { Place, Setup, Surroundings } from '../setup.ts';

const CONFIGURATION = `apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection:
  kubeconfig: $FOLDER/trusted.conf
`;

/** The official proxy waits for its Node before it does anything else. */
function open({ side, mock, ports: [health, metrics] }: Place): Surroundings {
  return {
    flags: [
      `--healthz-bind-address=127.0.0.1:${health}`,
      `--metrics-bind-address=127.0.0.1:${metrics}`,
      ...(side === 'wherry' ? ['--proxy-mode=userspace'] : []),
    ],
    hasStarted: () => hasTried(mock, '/kubeconfig'),
    probe: (signal) => clientProbe(mock, '/kubeconfig', signal),
  };
}

const withFlags: Setup = { name: 'proxy', daemon: 'proxy', files: kubeconfigWithFiles('kubeconfig'), open };

/** A change of its configuration ends the proxy, which would hide what the other files do. */
const withConfiguration: Setup = {
  name: 'proxy-configuration',
  daemon: 'proxy',
  files: [ofFlag('config', CONFIGURATION, `${CONFIGURATION}configSyncPeriod: 10m\n`)],
  accepted: Object.fromEntries(
    ['emptied', 'cut', 'changed', 'replaced'].map((damage) => [
      `while it runs: ${damage}`,
      'Both exit when the file is written. The official proxy watches it only once it has its Node and has set up its rules.',
    ]),
  ),
  intact: { 'trusted.conf': kubeconfigText('/kubeconfig', 'token: first') },
  open,
};

export const proxySetups = [withFlags, withConfiguration];
