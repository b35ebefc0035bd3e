// The table of suites; suite.ts explains its columns. `npm run reference` writes tests/SUITES.md from it.

import assert from 'node:assert/strict';
import { containerd2, podmanFolders, registryProgram, tiltFolder } from '../../tests/harness/fetched-programs.ts';
import { largeUnitTests } from './large-unit-tests.ts';
import type { Queue, Sets, Suite } from './suite.ts';

const nodes = ['docker.io', 'nftables', 'iptables', 'iproute2', 'conntrack', 'busybox-static'];

const machines = [...nodes, 'debian-archive-keyring'];

const ownEngine = (name: string): readonly string[] => ['tests/lab/inside.ts', name];

// These draw their inputs from the seed, so `test:full` runs them again with a new one.
const unit: Suite = {
  name: 'unit',
  what: 'the tests beside the code, and the rules of tests/structure',
  config: 'vitest.config.ts',
};
const largeUnit: Suite = {
  name: 'large-unit',
  what: 'the unit tests that take longest',
  config: 'vitest.config.ts',
  files: largeUnitTests,
};
const identityOracle: Suite = {
  name: 'oracles/identity',
  what: "who a client is and what it may do, against the official programs' recorded answers",
};
const simulations: Queue = [
  {
    name: 'simulation/store',
    what: 'the store under random faults, and planted mistakes that must be found',
  },
  {
    name: 'simulation/control-plane',
    what: "scenarios with upstream's timings, and random load and faults",
  },
];

const test: readonly Queue[] = [
  [unit],
  [
    { name: 'types', what: 'tsc on the source', program: ['node_modules/.bin/tsc', '-p', '.'] },
    {
      name: 'page-types',
      what: 'tsc on the pages',
      program: ['node_modules/.bin/tsc', '-p', 'packages/playground/page'],
    },
    { name: 'lint', what: 'Biome on all code', program: ['node_modules/.bin/biome', 'check', '--error-on-warnings'] },
    {
      name: 'dead-code',
      what: 'knip, for unused files and exports',
      program: [process.execPath, 'node_modules/knip/bin/knip.js'],
    },
    {
      name: 'processes/cluster',
      what: 'one cluster with a hollow node, whose daemons are killed, paused and started',
    },
  ],
];

// The queues take about equally long.
const system: readonly Queue[] = [
  // The first two are in one queue, because they use the engine's images and this machine's routes for pods.
  [
    {
      name: 'containers/nodes',
      what: 'a Deployment on three Docker nodes is updated, and outlives each daemon and a node',
      packages: nodes,
      needsKubectl: true,
    },
    {
      name: 'oracles/kubelet',
      what: "eight pods on Wherry's kubelet, against the official one's recorded statuses",
      packages: [...nodes, 'containerd', 'openssl'],
      needsKubectl: true,
    },
    { name: 'upgrade', what: 'the folders, backups and links of each stored format open whole' },
    {
      name: 'lab/verdicts',
      what: 'one experiment holds, and a bug makes another one fail',
    },
  ],
  [
    // Chromium aborts its requests when an address of its machine changes, and the first queue's nodes change them.
    {
      name: 'lab/console',
      what: 'the console, a report and `lab watch` in Chromium',
      inside: ownEngine('console'),
      packages: [...nodes, 'chromium'],
    },
    {
      name: 'lab/playground/tour',
      what: 'a first visit to the playground',
      inside: ownEngine('playground-tour'),
      packages: [...nodes, 'chromium'],
    },
    identityOracle,
    {
      name: 'oracles/apiserver',
      what: "a sample of requests, against the official API server's recorded answers",
      needsKubectl: true,
    },
    {
      name: 'oracles/controllers',
      what: "six scenarios, against the official controllers' and scheduler's recorded results",
      needsKubectl: true,
    },
    { name: 'oracles/times', what: "a sample of simulated waits, against the official programs' recorded times" },
    { name: 'oracles/tcp', what: "the model of TCP under cuts and losses, against the kernel's recorded times" },
  ],
  // All but the last need no package, so they run while those of the others are installed.
  [
    largeUnit,
    ...simulations,
    {
      name: 'oracles/files',
      what: "a sample of mistaken configuration files, against the official programs' recorded answers",
    },
    {
      name: 'host',
      what: 'every `*.host.test.ts`: the tests beside the code that need root or a program of the host',
      config: 'tests/host.config.ts',
      packages: ['busybox-static', 'curl', 'fish', 'git', 'procps'],
    },
  ],
];

const drillSuite = (part: string, what: string): Suite => ({
  name: `lab/drills/${part}`,
  what,
  load: 'waits',
  packages: machines,
});

/** They run one after another, except in `test:release`. */
const full: Queue = [
  unit,
  largeUnit,
  {
    name: 'slow',
    what: 'every `*.slow.test.ts`: the tests beside the code whose file takes 15 s or more',
    config: 'tests/slow.config.ts',
  },
  {
    name: 'lab/facts',
    what: 'simulated experiments show the facts that the official programs showed',
  },
  ...simulations,
  {
    name: 'simulation/control-plane/more-scenarios',
    what: 'workloads, dual stack, and failures of servers',
  },
  {
    name: 'simulation/control-plane/replay',
    what: '25 seeds have the same traces in a second process',
  },
  identityOracle,
  {
    name: 'oracles/apiserver/extremes',
    what: 'the largest and deepest requests, and random blanks, to both API servers',
    needsKubectl: true,
  },
  { name: 'oracles/apiserver/families', what: 'Services of two IP families on both API servers', needsKubectl: true },
  {
    name: 'oracles/apiserver/stored-bytes',
    what: 'both API servers on one store write the same bytes',
    needsKubectl: true,
  },
  { name: 'oracles/apiserver/flags', what: 'the flags of exercises on both API servers', needsKubectl: true },
  { name: 'oracles/apiserver/gates', what: 'both API servers with feature gates off and on', needsKubectl: true },
  { name: 'oracles/times/all', what: "every simulated wait takes as long as the official programs' recorded one" },
  { name: 'oracles/files/flags', what: 'the daemons know each flag of the official programs' },
  { name: 'oracles/files/all', what: 'every mistaken configuration file' },
  {
    name: 'oracles/files/damage',
    what: 'every file of every daemon is damaged, before its start and while it runs; needs root',
  },
  { name: 'upgrade/other-releases', what: 'what the releases without a new format stored opens whole' },
  { name: 'oracles/identity/go', what: '10,000 odd certificates, read by Wherry and by Go' },
  {
    name: 'lab/browser',
    what: "the simulation gives the same traces in Chromium and in Node.js; the manual's site",
    packages: ['chromium'],
  },
  {
    name: 'lab/playground',
    what: "the playground's links, editor, terminal and replay",
    packages: ['chromium'],
  },
  {
    name: 'lab/course',
    what: 'every lesson, challenge and tutorial in the playground',
    packages: ['chromium'],
  },
  {
    name: 'lab/course/other-browsers',
    what: 'a lesson, a challenge and the trace of a link in WebKit and Firefox',
    packages: ['webkit2gtk-driver', 'xvfb', 'firefox-esr'],
  },
  { name: 'lab/exercises', what: "the book's exercises, and the output of its commands" },
  {
    name: 'processes/integration',
    what: 'daemons as processes, without containers',
    needsKubectl: true,
  },
  { name: 'processes/integration/hollow', what: 'fifty hollow nodes', needsKubectl: true },
  {
    name: 'processes/robustness',
    what: 'store members are killed, paused and cut off under load',
  },
  {
    name: 'processes/recovery',
    what: 'damaged files and copied folders',
  },
  {
    name: 'processes/recovery/interrupted',
    what: 'commands are killed at each write, or find the disk full; the seed chooses which',
    minutesMax: 60,
  },
  { name: 'processes/mac', what: "the README's tour through the branches for macOS", packages: ['procps'] },
  {
    name: 'processes/clients',
    what: 'kubectl, Helm and the JavaScript client, unmodified',
    needsKubectl: true,
  },
  {
    name: 'oracles/kubectl',
    what: 'the same command lines with `wherry` and with kubectl',
    needsKubectl: true,
  },
  { name: 'processes/package', what: 'the packed and installed package' },
  {
    name: 'processes/package/library',
    what: '`startCluster`, `with-cluster` and `playground` of the installed package',
  },
  {
    name: 'oracles/controllers/changes',
    what: 'random changes to settled objects, under both sets of controllers',
    load: 'waits',
  },
  {
    name: 'oracles/evidence',
    what: "the logs, metrics and events of failures, against the official programs' recorded ones",
  },
  {
    name: 'oracles/evidence/clusters',
    what: 'the same for five experiments on whole clusters',
    load: 'alone',
    packages: nodes,
  },
  {
    name: 'oracles/evidence/oracles',
    what: 'the same for cases of the other oracles',
    packages: [...nodes, 'containerd', 'openssl'],
    needsKubectl: true,
  },
  {
    name: 'lab/faults',
    what: 'each fault of a daemon takes effect, outlasts its restarts, and ends',
    load: 'waits',
  },
  {
    name: 'lab/guest',
    what: 'however a run ends, it leaves a cluster as it found it, or removes its own',
    load: 'waits',
  },
  { name: 'lab/limits', what: 'limits of CPU and memory take effect and end', load: 'alone' },
  {
    name: 'lab/explore',
    what: 'the search finds each `--bug` and each planted bug, and nothing without one',
    minutesMax: 90,
  },
  {
    name: 'lab/simulated',
    what: 'every `--bug` and `--mitigation` changes its experiment',
  },
  { name: 'lab/counterfactual', what: 'the parts of drawn experiments hold when a fault or a setting is changed' },
  { name: 'lab/studies', what: 'studies: their traces, crashes, Ctrl-C, a search, and one on real processes' },
  {
    name: 'lab/agreement',
    what: 'three of ten experiments have the same events in the simulation and on processes',
    load: 'alone',
  },
  {
    name: 'lab/real-facts',
    what: 'six experiments on processes show the facts that the official programs showed',
    load: 'alone',
    packages: nodes,
  },
  {
    name: 'lab/unsimulated-facts',
    what: 'the same for the experiments that cannot be simulated, without the floods',
    load: 'alone',
    packages: nodes,
  },
  {
    name: 'lab/floods',
    what: 'the experiments that flood a real API server; they need all cores',
    load: 'alone',
    packages: nodes,
  },
  {
    name: 'lab/challenges',
    what: "each challenge's check fails, and passes after its solution",
    load: 'waits',
  },
  drillSuite('commands', 'the commands around a drill'),
  drillSuite('single', 'five drills with one control plane show their signs, and are repaired by their solutions'),
  drillSuite('replicated', 'two drills with three control planes'),
  drillSuite('upgrades', 'one drill of an upgrade'),
  drillSuite('official', "two drills on upstream's programs"),
  {
    name: 'processes/api-servers',
    what: "the official API server on Wherry's store, encryption at rest, load, and upstream's TLS and list flags",
    needsKubectl: true,
  },
  {
    name: 'containers/docker',
    what: 'a dual-stack cluster of three nodes, driven by kubectl',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/add-ons',
    what: "Traefik and CoreDNS in the place of Wherry's add-ons",
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/kubelet',
    what: 'every `*.docker.test.ts`: the kubelet on a real engine, and the `docker` command',
    inside: ownEngine('kubelet'),
    packages: nodes,
  },
  {
    name: 'containers/engines',
    what: 'pulling images from a registry on loopback, and loading them',
    packages: nodes,
  },
  {
    name: 'containers/runtimes',
    what: 'the kubelet on containerd, and CNI plugins',
    inside: ownEngine('runtimes'),
    packages: [...nodes, 'containerd', 'containernetworking-plugins'],
    needsKubectl: true,
  },
  {
    name: 'containers/runtimes/containerd-2',
    what: 'the same on containerd 2',
    inside: ownEngine('containerd-2'),
    fetch: containerd2,
    packages: [...nodes, 'containernetworking-plugins'],
    needsKubectl: true,
  },
  {
    name: 'containers/tilt',
    what: 'Tilt builds, deploys and updates examples/tilt',
    inside: ownEngine('tilt'),
    fetch: () => Promise.all([tiltFolder(), registryProgram()]),
    packages: [...nodes, 'containerd'],
  },
  {
    name: 'oracles/kubelet/changes',
    what: 'random changes to running pods, on both kubelets',
    load: 'waits',
    packages: [...nodes, 'containerd', 'openssl'],
    needsKubectl: true,
  },
  {
    name: 'oracles/kubelet/takeover',
    what: "a node changes between Wherry's kubelet, the official one and that of the latest release, and its pods live on",
    load: 'waits',
    packages: [...nodes, 'containerd', 'openssl'],
    minutesMax: 60,
  },
  {
    name: 'oracles/volumes',
    what: 'CSI calls that fail and hang, with restarts, on both kubelets and both managers',
    load: 'waits',
    packages: [...nodes, 'containerd', 'containernetworking-plugins'],
  },
  {
    name: 'oracles/kubelet/cloud-provider',
    what: 'both kubelets with `--cloud-provider=external`',
    load: 'waits',
    packages: [...nodes, 'containerd', 'openssl'],
    needsKubectl: true,
  },
  {
    name: 'containers/netns',
    what: 'every `*.netns.test.ts`: Service rules and policies in a real kernel',
    load: 'waits',
    packages: ['nftables', 'iptables', 'iproute2', 'conntrack', 'haproxy'],
  },
  {
    name: 'containers/monitoring',
    what: 'Prometheus in a pod scrapes every component',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/firewalls',
    what: 'different versions of nft, and flushed rules',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/own-host',
    what: "a host's limits, the routes of a VPN, and Docker's restart and prune, with an engine of the test's own",
    load: 'waits',
    packages: nodes,
  },
  {
    name: 'containers/readme',
    what: "the README's tour, typed as it is written",
    inside: ownEngine('readme'),
    packages: [...nodes, 'curl'],
  },
  {
    name: 'containers/compose/tour',
    what: 'docker-compose.yml starts and serves a Deployment',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/compose',
    what: 'the cluster of docker-compose.yml under faults, and lab run --compose',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/machines/tour',
    what: 'kubeadm installs one machine, whose scheduler is taken away and put back',
    packages: machines,
  },
  {
    name: 'containers/machines',
    what: 'machines of kubeadm: commands without root, bare ones, a cut-off one, compose',
    load: 'waits',
    packages: [...machines, 'chromium'],
  },
  { name: 'containers/machines/control-planes', what: 'three control planes', packages: [...machines, 'chromium'] },
  {
    name: 'containers/machines/released',
    what: 'a machine of the latest release is resumed',
    load: 'waits',
    packages: machines,
  },
  {
    name: 'containers/machines/pull',
    what: '`kubeadm config images pull` beside a mock registry: before init, on a running cluster and before an upgrade',
    load: 'waits',
    packages: machines,
  },
  {
    name: 'containers/machines/official',
    what: "machines with upstream's programs",
    load: 'waits',
    packages: machines,
  },
  { name: 'containers/machines/lab-run', what: 'experiments on machines that they make', packages: machines },
  {
    name: 'containers/machines/hosts',
    what: 'the contract on machines, and on the same machines as hosts that ssh reaches',
    packages: [...machines, 'openssh-client'],
  },
  {
    name: 'containers/machines/vagrant',
    what: 'Vagrant gets its box, and makes three control planes and a bare machine with containers as its guests',
    packages: [...machines, 'vagrant', 'vagrant-libvirt', 'qemu-utils', 'openssh-client'],
  },
  {
    name: 'containers/machines/upgrade',
    what: 'kubeadm upgrades three control planes and a worker from the official programs to Wherry, under load',
    packages: machines,
    minutesMax: 60,
  },
  {
    name: 'containers/in-container',
    what: 'clusters inside a container, also on remote engines',
    packages: nodes,
  },
  {
    name: 'containers/in-container/restricted-network',
    what: 'a proxy, a mirror, a private CA and a small MTU',
    inside: ownEngine('restricted-network'),
    fetch: registryProgram,
    packages: [...nodes, 'openssl'],
  },
  {
    name: 'containers/in-container/podman',
    what: 'a cluster on Podman',
    inside: ownEngine('podman'),
    fetch: podmanFolders,
    packages: nodes,
  },
  {
    name: 'containers/hosts',
    what: 'three hosts as network namespaces',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/hosts/vxlan',
    what: 'the pod network of hosts in two subnets',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/hosts/haproxy',
    what: 'three API servers behind HAProxy',
    load: 'waits',
    packages: [...nodes, 'haproxy'],
    needsKubectl: true,
  },
  {
    name: 'containers/hosts/rolling-upgrade',
    what: 'three hosts are upgraded in turn, under traffic',
    load: 'waits',
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'containers/rounds',
    what: "objects, kinds and nodes are made and deleted in rounds, and each daemon's heap and series are compared",
    packages: nodes,
    minutesMax: 60,
  },
  {
    name: 'containers/faults',
    what: 'the daemons of a cluster in use are killed and paused',
    load: 'alone',
    inside: ['tests/containers/faults/inside.ts'],
    packages: nodes,
    needsKubectl: true,
  },
  {
    name: 'lab/experiments',
    what: 'the main experiments with their times, and each invariant violated by a bug',
    load: 'alone',
    inside: ownEngine('lab'),
    packages: nodes,
  },
  {
    name: 'lab/node-faults',
    what: 'each fault of a node or its engine takes effect and ends',
    load: 'waits',
    packages: nodes,
  },
  {
    name: 'processes/etcd',
    what: 'the store beside etcd and under etcdctl, and the API server on etcd',
    packages: ['etcd-server', 'etcd-client'],
    needsKubectl: true,
  },
  {
    name: 'oracles/store-files',
    what: 'members of the store and of etcd start with damaged logs and snapshots',
  },
  {
    name: 'processes/integration/official-programs',
    what: 'a cluster of `--official all`',
    packages: ['etcd-server', 'etcd-client'],
    needsKubectl: true,
  },
  {
    name: 'processes/integration/node-shutdown',
    what: 'node shutdown, with a mock of systemd-logind',
    packages: ['dbus', 'systemd', 'python3-dbusmock'],
  },
  {
    name: 'processes/with-cluster',
    what: '`wherry envtest`, and controllers in three languages under `with-cluster`',
    packages: ['python3-kubernetes', 'openssl'],
  },
  {
    name: 'processes/clients/more',
    what: 'older kubectl, and clients in Go, Python and Ruby',
    packages: ['python3-kubernetes', 'ruby-kubeclient'],
    needsKubectl: true,
  },
];

const longSuite = (name: string, what: string): Suite => ({
  name,
  what,
  config: 'tests/long.config.ts',
  minutesMax: Number.POSITIVE_INFINITY,
});

/** The part of `test:full` that `test:long` runs. */
const long: Queue = [
  longSuite('other-long', 'every other `*.long.test.ts`: 200,000 inputs to the parsers, and 2,000 seeds of the store'),
  longSuite('containers/engines/arm64.long', "the sandbox's program on arm64"),
  longSuite('containers/engines/newer-docker.long', 'a newer Docker with both image stores; needs root'),
  longSuite('containers/runtimes/container-suites.long', 'three suites again on containerd; needs root'),
  longSuite('lab/bugs.long', 'two of the `--bug`s on real processes'),
  longSuite('lab/challenges.long', "shortcuts fail each challenge's check"),
  longSuite('lab/incidents.long', 'two incidents under the fast profile; needs root'),
  { ...longSuite('lab/official.long', 'experiments on both control planes; needs root'), load: 'alone' },
  longSuite('processes/integration/store-large-state.long', 'a store whose values are in files'),
  longSuite('processes/package/installers.long', 'other ways to install the package'),
  longSuite('simulation/control-plane/control-plane.long', 'the checkers find each planted bug'),
];

/** What a release needs besides the gate. The longest come first, so that none is left to run alone at the end. */
const releaseSuites: readonly string[] = [
  // It measures times, and so runs alone.
  'lab/real-facts',
  // The upgrade from the latest release.
  'containers/machines/released',
  'upgrade/other-releases',
  'containers/hosts/rolling-upgrade',
  // One path through each kind of cluster.
  'containers/in-container',
  'processes/with-cluster',
  'processes/package/library',
  'containers/readme',
  'containers/hosts',
  'containers/compose/tour',
  'processes/package',
  'containers/machines/tour',
  'processes/integration/official-programs',
  // More samples of the oracles than the gate has.
  'oracles/evidence',
  'lab/facts',
  'oracles/apiserver/stored-bytes',
];

function fullSuite(name: string): Suite {
  const suite = full.find((each) => each.name === name);
  assert(suite !== undefined, `There is no suite ${name}`);
  return suite;
}

const release: Queue = [...releaseSuites.map(fullSuite), ...test.flat(), ...system.flat()];

export const sets: Sets = { test, system, full: [[...full, ...long]], long: [long], release: [release] };
