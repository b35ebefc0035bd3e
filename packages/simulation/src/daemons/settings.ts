import {
  changeBugs,
  changeExtraFlags,
  changeFailures,
  type ExtraFlagChanges,
  type ExtraFlags,
  extraFlagOptions,
  type FailureSettings,
  type Profile,
} from '@wherry/presets';

/** What a simulated cluster consists of. The names are those of `wherry up`. */
export interface ClusterSettings extends FailureSettings {
  /** The number of store members, 1 to 7. */
  readonly stores: number;
  readonly apiservers: number;
  readonly schedulers: number;
  readonly controllerManagers: number;
  /** Nodes with a kubelet and a proxy each, on which the sample images answer. */
  readonly nodes: number;
  /** Nodes of the one `hollow-nodes` daemon. */
  readonly hollowNodes: number;
  /** DNS servers, if there are nodes; one if absent. */
  readonly dns?: number;
  /** A store member, an API server, a scheduler and a controller-manager share each machine, and use each other. */
  readonly topology?: 'kubeadm';
  /** When the cluster starts, as `02:59:30` in UTC. By default the seed decides. */
  readonly timeOfDay?: string;
  readonly profile: Profile;
  /** Names from `wherry lab bugs`. */
  readonly bugs: readonly string[];
  /** More flags for each kind of daemon, for example `{ store: ['--pre-vote=false'] }`. */
  readonly args: Readonly<Record<string, readonly string[]>>;
}

export const defaultSettings: ClusterSettings = {
  stores: 1,
  apiservers: 1,
  schedulers: 1,
  controllerManagers: 1,
  nodes: 0,
  hollowNodes: 0,
  profile: 'upstream',
  bugs: [],
  args: {},
};

/** The pod CIDR has this many ranges for nodes. */
const NODES_MAX = 256;

/** @throws Error that names the setting and its limits */
export function checkSettings(settings: ClusterSettings): ClusterSettings {
  const within = (name: string, count: number, min: number, max: number): void => {
    if (!Number.isInteger(count) || count < min || count > max) {
      throw new Error(`A simulated cluster has ${min} to ${max} ${name}, not ${count}`);
    }
  };
  within('store members', settings.stores, 1, 7);
  within('API servers', settings.apiservers, 1, 9);
  within('schedulers', settings.schedulers, 1, 9);
  within('controller-managers', settings.controllerManagers, 1, 9);
  within('DNS servers', settings.dns ?? 1, 1, 3);
  within('nodes', settings.nodes, 0, NODES_MAX);
  within('hollow nodes', settings.hollowNodes, 0, NODES_MAX - settings.nodes);
  const { topology, stores, apiservers, schedulers, controllerManagers } = settings;
  if (topology === 'kubeadm' && new Set([stores, apiservers, schedulers, controllerManagers]).size > 1) {
    throw new Error("In kubeadm's topology, stores, apiservers, schedulers and controllerManagers must be equal");
  }

  const { failures, mitigations } = changeFailures(
    {},
    { failures: settings.failures, mitigation: settings.mitigations },
  );
  return { ...settings, failures, mitigations, bugs: changeBugs([], settings.bugs) };
}

/**
 * Applies the daemons' `--…-arg` of `wherry up`.
 * @throws Error for a malformed change or a protected flag
 */
export function changeArgs(args: ClusterSettings['args'], changes: ExtraFlagChanges): ClusterSettings['args'] {
  if (extraFlagOptions.every(({ key }) => changes[key] === undefined)) {
    return args;
  }
  const recorded: ExtraFlags = mapValues(args, (flags) =>
    Object.fromEntries(flags.map((flag) => (/^--([^=]*)=?(.*)$/s.exec(flag) ?? []).slice(1))),
  );
  const changed = changeExtraFlags(recorded, changes, (path) => path) ?? {};
  return mapValues(changed, (values) => Object.entries(values).map(([name, value]) => `--${name}=${value}`));
}

const mapValues = <A, B>(record: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));

export const SERVICE_CIDR = '10.96.0.0/12';
export const CLUSTER_DNS = '10.96.0.10';
export const CLUSTER_CIDR = '10.244.0.0/16';
const BALANCER_ADDRESS = '10.0.1.100:6443';

/** Returns the numbers from 1 to `count`. */
export const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);

export const apiserverIp = (number: number): string => `10.0.1.${number}`;

/** Where clients reach the API: the one server, or the balancer of several. */
export const apiAddress = ({ apiservers }: ClusterSettings): string =>
  apiservers > 1 ? BALANCER_ADDRESS : `${apiserverIp(1)}:6443`;

/** Where a scheduler or a controller-manager reaches the API. kubeadm gives it the server on its own machine. */
export const localApiAddress = (settings: ClusterSettings, number: number): string =>
  settings.topology === 'kubeadm' ? `${apiserverIp(number)}:6443` : apiAddress(settings);

/** `control-plane-2` for `store-2`. Undefined for a daemon that shares no such machine. */
export function machineOf({ topology }: ClusterSettings, daemon: string): string | undefined {
  const number = /^(?:store|apiserver|scheduler|controller-manager)-(\d+)$/.exec(daemon)?.[1];
  return topology === 'kubeadm' && number !== undefined ? `control-plane-${number}` : undefined;
}
