// The table of suites. To add one, write tests/<name>/vitest.config.ts and a row here; suite.ts explains the columns.
import { containerd2, podmanFolders, registryProgram, tiltFolder } from '../../tests/harness/fetched-programs.ts';
import type { Queue, Sets, Suite } from './suite.ts';

const nodes = ['docker.io', 'nftables', 'iptables', 'iproute2', 'conntrack', 'busybox-static'];

const ownEngine = (name: string): readonly string[] => ['tests/lab/inside.ts', name];

const among = (folder: string, names: readonly string[]): Pick<Suite, 'config' | 'files'> => ({
  config: `tests/${folder}/vitest.config.ts`,
  files: names.map((name) => `tests/${folder}/${name}.test.ts`),
});

// These draw their inputs from the seed, so `test:full` runs them again with a new one.
const unit: Suite = { name: 'unit', config: 'vitest.config.ts' };
const identityOracle: Suite = { name: 'identity-oracle', ...among('identity-oracle', ['identities']) };
const simulations: Queue = [{ name: 'simulation' }, { name: 'control-plane' }];

const test: readonly Queue[] = [
  [unit, { name: 'lab-facts', ...among('lab', ['facts']) }],
  [
    { name: 'types', program: ['node_modules/.bin/tsc', '-p', '.'] },
    { name: 'page-types', program: ['node_modules/.bin/tsc', '-p', 'packages/playground/page'] },
    { name: 'lint', program: ['node_modules/.bin/biome', 'check', '--error-on-warnings'] },
    { name: 'dead-code', program: [process.execPath, 'node_modules/knip/bin/knip.js'] },
    { name: 'processes' },
    ...simulations,
  ],
];

const system: readonly Queue[] = [
  // One queue, because both use the engine's sample images and this machine's routes for pods.
  [
    { name: 'nodes', packages: nodes, needsKubectl: true },
    { name: 'kubelet-oracle', packages: [...nodes, 'containerd', 'openssl'], needsKubectl: true },
  ],
  [
    { name: 'compose-tour', ...among('compose', ['tour']), packages: nodes, needsKubectl: true },
    { name: 'console', packages: ['chromium'] },
    { name: 'playground-tour', ...among('playground', ['tour']), packages: ['chromium'] },
    identityOracle,
  ],
  // These need no package, so they run while those of the others are installed.
  [
    { name: 'package' },
    { name: 'upgrade' },
    { name: 'lab-verdicts', ...among('lab', ['verdicts']) },
    { name: 'oracle', ...among('oracle', ['verdict', 'oracle', 'families']), needsKubectl: true },
    { name: 'controller-oracle', needsKubectl: true },
  ],
];

/** One queue: many of these assert durations, or run clusters with timers of a few seconds. */
const full: Queue = [
  unit,
  ...simulations,
  {
    name: 'scenarios',
    ...among('control-plane', [
      'scenarios/api-server',
      'scenarios/clients',
      'scenarios/dual-stack',
      'scenarios/servers',
      'scenarios/workloads',
    ]),
  },
  { name: 'replay', ...among('control-plane', ['replay']) },
  identityOracle,
  { name: 'oracle-extremes', ...among('oracle', ['extremes']), needsKubectl: true },
  { name: 'x509-oracle', ...among('identity-oracle', ['go']) },
  { name: 'browser', packages: ['chromium'] },
  { name: 'playground', ...among('playground', ['page']), packages: ['chromium'] },
  { name: 'course', ...among('course', ['page', 'commands', 'tutorials']), packages: ['chromium'] },
  {
    name: 'other-browsers',
    ...among('course', ['other-browsers']),
    packages: ['webkit2gtk-driver', 'xvfb', 'firefox-esr'],
  },
  { name: 'exercises' },
  { name: 'integration', needsKubectl: true },
  { name: 'hollow', ...among('integration', ['hollow']), needsKubectl: true },
  { name: 'robustness' },
  { name: 'recovery' },
  { name: 'clients', needsKubectl: true },
  { name: 'kubectl-oracle', needsKubectl: true },
  { name: 'library', ...among('package', ['library', 'with-cluster', 'playground']) },
  { name: 'controller-changes', ...among('controller-oracle', ['changes']) },
  { name: 'lab-faults', ...among('lab', ['faults', 'limits']) },
  { name: 'explore' },
  { name: 'lab-simulated', ...among('lab', ['simulated']) },
  { name: 'lab-agreement', ...among('lab', ['agreement']) },
  { name: 'lab-real-facts', ...among('lab', ['real-facts']), packages: nodes, minutesMax: 150 },
  { name: 'challenges', ...among('lab', ['challenges']) },
  {
    name: 'api-servers',
    ...among('integration', ['official-apiserver', 'api-load', 'encryption']),
    needsKubectl: true,
  },
  { name: 'docker', packages: nodes, needsKubectl: true },
  { name: 'add-ons', packages: nodes, needsKubectl: true },
  { name: 'kubelet', inside: ownEngine('kubelet'), packages: nodes },
  { name: 'engines', packages: nodes },
  {
    name: 'runtimes',
    inside: ownEngine('runtimes'),
    packages: [...nodes, 'containerd', 'containernetworking-plugins'],
    needsKubectl: true,
  },
  {
    name: 'containerd-2',
    ...among('runtimes', ['containerd-2']),
    inside: ownEngine('containerd-2'),
    fetch: containerd2,
    packages: [...nodes, 'containernetworking-plugins'],
    needsKubectl: true,
  },
  {
    name: 'tilt',
    inside: ownEngine('tilt'),
    fetch: () => Promise.all([tiltFolder(), registryProgram()]),
    packages: [...nodes, 'containerd'],
  },
  {
    name: 'kubelet-changes',
    ...among('kubelet-oracle', ['changes']),
    packages: [...nodes, 'containerd', 'openssl'],
    needsKubectl: true,
  },
  {
    name: 'cloud-provider',
    ...among('kubelet-oracle', ['cloud-provider']),
    packages: [...nodes, 'containerd', 'openssl'],
    needsKubectl: true,
  },
  { name: 'netns', packages: ['nftables', 'iptables', 'iproute2', 'conntrack'] },
  { name: 'monitoring', packages: nodes, needsKubectl: true },
  { name: 'firewalls', packages: nodes, needsKubectl: true },
  { name: 'compose', packages: nodes, needsKubectl: true },
  { name: 'containers', packages: nodes },
  {
    name: 'restricted-network',
    ...among('containers', ['restricted-network']),
    inside: ownEngine('restricted-network'),
    fetch: registryProgram,
    packages: [...nodes, 'openssl'],
  },
  {
    name: 'podman',
    ...among('containers', ['podman']),
    inside: ownEngine('podman'),
    fetch: podmanFolders,
    packages: nodes,
  },
  { name: 'hosts', packages: nodes, needsKubectl: true },
  { name: 'vxlan', ...among('hosts', ['vxlan']), packages: nodes, needsKubectl: true },
  { name: 'haproxy', ...among('hosts', ['haproxy']), packages: [...nodes, 'haproxy'], needsKubectl: true },
  { name: 'rolling-upgrade', ...among('hosts', ['rolling-upgrade']), packages: nodes, needsKubectl: true },
  { name: 'faults', inside: ['tests/faults/inside.ts'], packages: nodes, needsKubectl: true },
  { name: 'lab', inside: ownEngine('lab'), packages: nodes },
  { name: 'lab-nodes', ...among('lab', ['node-faults']), packages: nodes },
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
    packages: ['etcd-server', 'etcd-client'],
    needsKubectl: true,
  },
  {
    name: 'official',
    ...among('integration', ['official-programs']),
    packages: ['etcd-server', 'etcd-client'],
    needsKubectl: true,
  },
  { name: 'logind', ...among('integration', ['node-shutdown']), packages: ['dbus', 'systemd', 'python3-dbusmock'] },
  { name: 'with-cluster', packages: ['python3-kubernetes', 'openssl'] },
  {
    name: 'more-clients',
    ...among('clients', ['debian-kubectl', 'other-languages', 'go-programs', 'operator-frameworks']),
    packages: ['python3-kubernetes', 'ruby-kubeclient'],
    needsKubectl: true,
  },
];

export const sets: Sets = {
  test,
  system,
  full: [full],
  long: [[{ name: 'long', minutesMax: Number.POSITIVE_INFINITY }]],
};
