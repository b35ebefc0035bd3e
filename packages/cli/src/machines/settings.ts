import { Failure } from '@wherry/kubectl/failure';
import { DEFAULT_CLUSTER, hintFor, type NamedCluster } from '@wherry/presets';
import { formatOfficial, isOfficialKubernetes, parseOfficial, upstreamPrograms } from '../official/outside-programs.ts';
import { changePublished } from '../specs/published-ports.ts';
import type { UpFlags } from '../state/config.ts';
import type { MachineSettings } from './record.ts';
import type { Tuning } from './tuning.ts';

export interface MachineFlags extends UpFlags {
  readonly kubeadm?: true;
  readonly controlPlanes?: number;
  readonly bare?: true;
  readonly addons?: true;
  readonly upgradable?: true;
  /** Only the lab gives this setting. */
  readonly tuning?: Tuning;
}

const NODES_DEFAULT = 2;
const NODES_MAX = 20;
const CONTROL_PLANES_MAX = 5;

const ownFlags = new Set([
  ...['kubeadm', 'controlPlanes', 'nodes', 'bare', 'addons', 'upgradable', 'cni', 'official', 'officialDir'],
  ...['port', 'publish', 'subnet', 'yes', 'tuning'],
]);

const COUNT_ADVICE = 'each of --control-planes has etcd, an API server, a scheduler and a controller-manager';
const fileAdvice = (cluster: NamedCluster): string =>
  `change the files on a machine (${hintFor(cluster, 'node shell')}), or start with --bare and edit the configuration of kubeadm`;

const adviceByFlag: Readonly<Record<string, string>> = {
  stores: COUNT_ADVICE,
  apiservers: COUNT_ADVICE,
  schedulers: COUNT_ADVICE,
  controllerManagers: COUNT_ADVICE,
  failures: 'machines fail as upstream does',
  mitigation: 'machines fail as upstream does',
  runtime: 'machines have containerd',
  inContainer: 'each machine is a container already',
  bindAddress: 'their ports are published on 127.0.0.1 only',
  mount: 'a machine has only its own files',
  hollowNodes: 'use a cluster without it',
  enableFaultInjection: 'machines can be killed, paused and cut off without it',
};

/**
 * Applies the flags of `up` to the settings of the cluster, if it exists.
 * @throws Failure for a flag that machines do not have, or a change that they do not allow
 */
export function applyFlags(
  flags: MachineFlags,
  before: MachineSettings | undefined,
  cluster = DEFAULT_CLUSTER,
): MachineSettings {
  rejectOtherFlags(flags, cluster);
  if (flags.cni === 'bridge') {
    throw new Failure('With --kubeadm, --cni is ptp, or none for a network add-on of your own');
  }
  const isUpgradable = flags.upgradable ?? before?.upgradable ?? false;
  const official = before?.official ?? (isUpgradable ? upstreamPrograms : []);
  const tuning = flags.tuning ?? before?.tuning;
  const settings: MachineSettings = {
    controlPlanes: flags.controlPlanes ?? before?.controlPlanes ?? 1,
    nodes: flags.nodes ?? before?.nodes ?? NODES_DEFAULT,
    official: flags.official === undefined ? official : parseOfficial(flags.official),
    bare: flags.bare ?? before?.bare ?? false,
    ...(isUpgradable && { upgradable: true }),
    cni: flags.cni ?? before?.cni ?? 'ptp',
    published: changePublished(before?.published ?? [], flags.publish ?? []),
    ...(tuning && { tuning }),
  };
  if (settings.controlPlanes < 1 || settings.controlPlanes > CONTROL_PLANES_MAX) {
    throw new Failure(`--control-planes is ${settings.controlPlanes}, and must be from 1 to ${CONTROL_PLANES_MAX}`);
  }
  if (settings.nodes > NODES_MAX) {
    throw new Failure(`--nodes is ${settings.nodes}, and with --kubeadm must be at most ${NODES_MAX}`);
  }

  const change = before && impossibleChange(before, settings);
  if (change !== undefined) {
    throw new Failure(`Cannot ${change}: use another --name, or start over with ${hintFor(cluster, 'down --delete')}`);
  }
  if (isUpgradable && !isOfficialKubernetes(settings.official)) {
    throw new Failure('With --upgradable the cluster begins on the official programs: --official can omit only etcd');
  }
  return settings;
}

function rejectOtherFlags(flags: MachineFlags, cluster: NamedCluster): void {
  for (const [name, value] of Object.entries(flags)) {
    const isAlwaysSo = (name === 'failures' && value === 'upstream') || (name === 'runtime' && value === 'containerd');
    if (ownFlags.has(name) || isAlwaysSo) {
      continue;
    }
    const flag = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    throw new Failure(`Cannot use --${flag} with --kubeadm: ${adviceByFlag[name] ?? fileAdvice(cluster)}`);
  }
}

function impossibleChange(before: MachineSettings, after: MachineSettings): string | undefined {
  if (after.controlPlanes !== before.controlPlanes) {
    return `change --control-planes, which is ${before.controlPlanes}`;
  }
  if (after.nodes < before.nodes) {
    return `lower --nodes, which is ${before.nodes}`;
  }
  if (after.upgradable !== before.upgradable) {
    return 'make a cluster upgradable that was started without --upgradable';
  }
  if (formatOfficial(after.official) !== formatOfficial(before.official)) {
    return `change --official, which is ${formatOfficial(before.official)}`;
  }
  if (after.cni !== before.cni) {
    return `change --cni, which is ${before.cni}`;
  }
  if (after.bare !== before.bare) {
    return 'make machines bare on which kubeadm has run';
  }
  return undefined;
}
