// The table of suites. To add one, write tests/<name>/vitest.config.ts and a row here; suite.ts explains the columns.
import type { Suite } from './suite.ts';

const nodes = ['docker.io', 'nftables', 'iptables', 'iproute2', 'conntrack', 'busybox-static'];
// Locks for suites that share the machine's engine. The others with containers start engines of their own.
/** The engine's sample images, and this machine's routes and rules for pods. */
const ENGINE = 'engine';
/** The address ranges that the engine picks for new networks, and the image of this machine's programs. */
const ADDRESS_POOLS = 'address pools';

const ownEngine = (name: string): readonly string[] => ['tests/lab/inside.ts', name];

const among = (folder: string, names: readonly string[]): Pick<Suite, 'config' | 'files'> => ({
  config: `tests/${folder}/vitest.config.ts`,
  files: names.map((name) => `tests/${folder}/${name}.test.ts`),
});

const forEveryUser: readonly Omit<Suite, 'group'>[] = [
  { name: 'types', program: ['node_modules/.bin/tsc', '-p', '.'], seconds: 15, cores: 'spare' },
  { name: 'page-types', program: ['node_modules/.bin/tsc', '-p', 'packages/console/page'], seconds: 2, cores: 'spare' },
  { name: 'lint', program: ['node_modules/.bin/biome', 'check', '--error-on-warnings'], seconds: 15, cores: 'spare' },
  { name: 'dead-code', program: [process.execPath, 'node_modules/knip/bin/knip.js'], seconds: 15, cores: 'spare' },
  { name: 'simulation', seconds: 45, cores: 'spare' },
  { name: 'control-plane', seconds: 20, cores: 'spare' },
  { name: 'unit', config: 'vitest.config.ts', seconds: 340, cores: 0.7 },
  { name: 'integration', seconds: 330, cores: 0.6, needsKubectl: true },
  { name: 'hollow', ...among('integration', ['hollow']), seconds: 150, cores: 0.3, needsKubectl: true },
  { name: 'robustness', seconds: 60, cores: 0.7 },
  { name: 'clients', seconds: 200, cores: 0.6, needsKubectl: true },
  { name: 'upgrade', seconds: 45, cores: 0.7 },
  { name: 'package', seconds: 120, cores: 0.7 },
  { name: 'lab-faults', ...among('lab', ['faults']), seconds: 140, cores: 0.6 },
];

const forRoot: readonly Omit<Suite, 'group'>[] = [
  { name: 'docker', seconds: 660, cores: 0.5, locks: [ENGINE], packages: nodes, needsKubectl: true },
  { name: 'engines', seconds: 35, cores: 0.2, locks: [ENGINE], packages: nodes },
  { name: 'firewalls', seconds: 70, cores: 0.4, locks: [ENGINE], packages: nodes, needsKubectl: true },
  { name: 'kubelet', inside: ownEngine('kubelet'), seconds: 230, cores: 0.3, packages: nodes },
  {
    name: 'kubelet-oracle',
    seconds: 60,
    cores: 0.6,
    locks: [ENGINE],
    packages: [...nodes, 'containerd', 'openssl'],
    needsKubectl: true,
  },
  // Its balancer drops an API server that is silent for 650 ms, so it keeps more cores free than it uses.
  { name: 'compose', seconds: 270, cores: 1.3, locks: [ADDRESS_POOLS], packages: nodes, needsKubectl: true },
  {
    name: 'runtimes',
    inside: ownEngine('runtimes'),
    seconds: 120,
    cores: 0.5,
    packages: [...nodes, 'containerd', 'containernetworking-plugins'],
    needsKubectl: true,
  },
  // Its experiments allow as little as 1 s without a write, so it too keeps more cores free than it uses.
  { name: 'lab', inside: ownEngine('lab'), seconds: 420, cores: 1.3, packages: nodes },
  { name: 'containers', seconds: 150, cores: 0.8, locks: [ADDRESS_POOLS], packages: nodes },
  { name: 'lab-nodes', ...among('lab', ['node-faults']), seconds: 90, cores: 0.5, packages: nodes },
  { name: 'faults', inside: ['tests/faults/inside.ts'], seconds: 310, cores: 1.2, packages: nodes, needsKubectl: true },
  { name: 'hosts', seconds: 180, cores: 0.7, packages: nodes, needsKubectl: true },
  { name: 'console', seconds: 60, cores: 0.7, packages: ['chromium'] },
  { name: 'netns', seconds: 200, cores: 0.3, packages: ['nftables', 'iptables', 'iproute2', 'conntrack'] },
  {
    name: 'etcd',
    ...among('integration', [
      'etcd-answers',
      'etcd-backend',
      'etcd-contract',
      'etcdctl',
      'store-command',
      'store-client-port',
      'store-full-disk',
      'store-members',
    ]),
    seconds: 200,
    cores: 0.6,
    packages: ['etcd-server', 'etcd-client'],
    needsKubectl: true,
  },
  // These need no root. They fetch large programs or put a server under load, which `npm test` has no time for.
  { name: 'oracle', seconds: 90, cores: 0.6, needsKubectl: true },
  { name: 'challenges', ...among('lab', ['challenges']), seconds: 260, cores: 0.4 },
  { name: 'controller-oracle', seconds: 20, cores: 0.6, needsKubectl: true },
  {
    name: 'api-servers',
    ...among('integration', ['official-apiserver', 'api-load', 'encryption']),
    seconds: 90,
    cores: 0.7,
    needsKubectl: true,
  },
  {
    name: 'official',
    ...among('integration', ['official-programs']),
    seconds: 70,
    cores: 0.6,
    packages: ['etcd-server'],
    needsKubectl: true,
  },
  {
    name: 'logind',
    ...among('integration', ['node-shutdown']),
    seconds: 5,
    cores: 0.2,
    packages: ['dbus', 'systemd', 'python3-dbusmock'],
  },
  {
    name: 'more-clients',
    ...among('clients', ['debian-kubectl', 'other-languages', 'go-programs', 'operator-frameworks']),
    seconds: 150,
    cores: 0.6,
    packages: ['python3-kubernetes', 'ruby-kubeclient'],
    needsKubectl: true,
  },
];

export const suites: readonly Suite[] = [
  ...forEveryUser.map((suite): Suite => ({ ...suite, group: 'test' })),
  ...forRoot.map((suite): Suite => ({ ...suite, group: 'system' })),
  { name: 'long', group: 'long', seconds: 3600, cores: 2 },
];
