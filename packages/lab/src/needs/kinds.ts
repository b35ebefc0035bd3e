// What each kind of cluster can do. Whether an experiment can run somewhere follows from these rows, and from those of its
// conditions and faults. `lab run`, `lab list` and the manual's table of faults all read them.
import type { Capability } from '../members/capabilities.ts';

export type ClusterKind = 'simulation' | 'processes' | 'compose' | 'machines' | 'hosts' | 'api';

interface KindRow {
  /** Completes "It runs …". */
  readonly place: string;
  /** What an experiment that it refuses does, if not "cannot run" in that place. */
  readonly refusal?: string;
  /** One word for a table. */
  readonly short: string;
  /** True, or why it lacks the capability, as the end of a sentence. */
  readonly has: Readonly<Record<Capability, true | string>>;
  /** Maps the name of each command that this kind of cluster lacks to the reason. */
  readonly lacksCommands: Readonly<Record<string, string>>;
  /** The subcommands of those commands that this kind of cluster has nevertheless. */
  readonly hasSubcommands?: readonly string[];
}

const NO_PORT = 'a simulated cluster cannot listen on a port of this machine';
const NO_MACHINE = 'it works on a real machine';
const FEW_PROGRAMS = 'a simulated container has only a few of the programs that it may run';

/** The commands of `wherry` that cannot be simulated, and why. */
export const unsimulatedCommands: Readonly<Record<string, string>> = {
  cp: 'a simulated container has no tar; use exec with cat',
  debug: 'use exec, or run a pod of busybox',
  'port-forward': `${NO_PORT}; its curl reaches Services and pods without that`,
  proxy: NO_PORT,
  config: 'there is no kubeconfig, so name a namespace with -n and a user with --as',
  pki: 'simulated connections have no TLS, so no certificate can expire',
  image: 'simulated nodes load no images',
  doctor: NO_MACHINE,
  engine: NO_MACHINE,
  'secrets-encrypt': NO_MACHINE,
  addons: NO_MACHINE,
  container: NO_MACHINE,
  console: NO_MACHINE,
  playground: NO_MACHINE,
  course: NO_MACHINE,
  lab: NO_MACHINE,
  token: NO_MACHINE,
  join: NO_MACHINE,
  reset: NO_MACHINE,
  completion: NO_MACHINE,
};

const simulation: KindRow = {
  place: 'in the simulation (--simulate)',
  refusal: 'needs real processes',
  short: 'simulation',
  has: {
    daemons: true,
    logs: true,
    metrics: true,
    nodes: true,
    links: true,
    'add-ons': true,
    hooks: true,
    limits: true,
    'node-limits': true,
    pods: true,
    'pod-cpu': 'the programs of simulated pods take no time',
    engine: 'a simulated node has no Docker engine',
    'engine-link': true,
    addresses: true,
    power: true,
    'hollow-nodes': true,
    topology: true,
    overload: 'it overloads a daemon, whose work takes virtual time only under a fault "limit-cpu" or "limit-memory"',
    programs: 'its traffic needs a program of its own, and simulated pods run only the sample images',
    simulation: true,
  },
  // The terminal has the last three, but an experiment's verdict must not depend on how far they are simulated.
  lacksCommands: {
    ...unsimulatedCommands,
    exec: FEW_PROGRAMS,
    attach: FEW_PROGRAMS,
    edit: 'it starts an editor of this machine',
  },
};

const processes: KindRow = {
  place: 'on a cluster of "wherry up"',
  short: 'up',
  has: {
    ...simulation.has,
    'pod-cpu': true,
    engine: true,
    overload: true,
    programs: true,
    power: 'only a simulated daemon can lose the data that it has not synced',
    topology: "its daemons do not share machines, as they do in kubeadm's topology",
    simulation: 'it does not run on virtual time',
  },
  lacksCommands: {},
};

const compose: KindRow = {
  ...processes,
  place: 'on docker-compose (--compose)',
  short: 'compose',
  has: {
    ...processes.has,
    'node-limits': "Docker limits whole containers, and a node's daemons share one with its pods",
  },
};

const FROM_OUTSIDE = 'the programs that kubeadm installs are only killed, paused and cut off from outside';
const BY_KUBEADM = 'kubeadm manages its programs and their files';

/** These commands leave nothing that would have to be undone. */
const PASSING_COMMANDS = ['store status', 'store hashkv', 'store move-leader', 'pki expiration'];

const machines: KindRow = {
  place: "on kubeadm's machines (--kubeadm)",
  short: 'machines',
  has: {
    ...processes.has,
    topology: true,
    'add-ons': 'of the add-ons, only kube-proxy and DNS count as daemons there',
    hooks: FROM_OUTSIDE,
    limits: FROM_OUTSIDE,
    'node-limits': FROM_OUTSIDE,
    pods: FROM_OUTSIDE,
    'pod-cpu': FROM_OUTSIDE,
    addresses: FROM_OUTSIDE,
  },
  lacksCommands: { store: BY_KUBEADM, pki: BY_KUBEADM, up: BY_KUBEADM, down: BY_KUBEADM },
  hasSubcommands: [
    ...PASSING_COMMANDS,
    ...['store member', 'pki renew'],
    ...['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map((name) => `up --${name}-arg`),
  ],
};

const LASTS = 'what it changes would not end by itself, and a guest must be able to leave at any moment';

const hosts: KindRow = {
  place: 'on VMs and other hosts (--vagrant, --hosts)',
  short: 'hosts',
  has: { ...machines.has, 'hollow-nodes': 'a guest installs no program there' },
  lacksCommands: { store: LASTS, pki: LASTS, up: LASTS, down: LASTS },
  hasSubcommands: PASSING_COMMANDS,
};

const ONLY_API = 'Wherry reaches only the API of that cluster';

const api: KindRow = {
  place: 'on any Kubernetes cluster (--kubeconfig)',
  short: 'any',
  has: {
    daemons: ONLY_API,
    logs: ONLY_API,
    metrics: ONLY_API,
    nodes: ONLY_API,
    links: ONLY_API,
    'add-ons': ONLY_API,
    hooks: ONLY_API,
    limits: ONLY_API,
    'node-limits': ONLY_API,
    pods: ONLY_API,
    'pod-cpu': ONLY_API,
    engine: ONLY_API,
    'engine-link': ONLY_API,
    addresses: ONLY_API,
    power: ONLY_API,
    // A guest uses the nodes that it finds.
    'hollow-nodes': true,
    topology: true,
    overload: true,
    programs: true,
    simulation: 'it does not run on virtual time',
  },
  lacksCommands: Object.fromEntries(
    ['status', 'daemon', 'node', 'fault', 'store', 'pki', 'up', 'down'].map((name) => [name, ONLY_API]),
  ),
};

export const clusterKinds: Readonly<Record<ClusterKind, KindRow>> = {
  simulation,
  processes,
  compose,
  machines,
  hosts,
  api,
};
