// Turns what an earlier release stored for a cluster into today's form. It runs whenever that is read and writes
// nothing, so it cannot be interrupted. `up` stores the result.
import type { Node } from '@wherry/api';
import { folderId } from '@wherry/clusters/home';
import type { ExtraFlags } from '@wherry/presets';
import { CLUSTER_CIDR, type ClusterConfig, defaultPorts, nodeNames, type Ports } from './config.ts';
import { SERVICE_CIDR } from './ranges/ranges.ts';
import { podNetwork, type Subnet } from './ranges/subnet.ts';

type LaterPorts = 'metricsServer' | 'localPath' | 'ingress';

/** A cluster.json of any format. Clusters of 0.2 lack `controllerAccounts`, and the first ones three daemons' ports. */
export interface StoredConfig extends Omit<ClusterConfig, 'controllerAccounts' | 'ports'> {
  readonly controllerAccounts?: boolean;
  readonly ports: Omit<Ports, LaterPorts> & Partial<Pick<Ports, LaterPorts>>;
}

type Flags = ExtraFlags[string];

/** The gates that were on, each with the gate that switched off its whole stage. */
const formerGates = {
  ClusterTrustBundle: 'AllBeta',
  ContainerStopSignals: 'AllAlpha',
  MutatingAdmissionPolicy: 'AllBeta',
} as const;

const POLICIES = 'admissionregistration.k8s.io/v1';

export function migrateConfig(stored: StoredConfig, formatVersion: number): ClusterConfig {
  const { metricsServer, localPath, ingress } = defaultPorts;
  const complete = {
    ...stored,
    controllerAccounts: stored.controllerAccounts ?? false,
    ports: { metricsServer, localPath, ingress, ...stored.ports },
  };
  return formatVersion >= 4 ? complete : toFormat4(complete);
}

function toFormat4(stored: ClusterConfig): ClusterConfig {
  const extraFlags = { ...stored.extraFlags };
  if (stored.official?.apiserver === undefined) {
    extraFlags['apiserver'] = withFormerGates(withFormerVersions(extraFlags['apiserver'] ?? {}));
    if (stored.nodes > 0 && stored.official?.kubelet === undefined) {
      extraFlags['kubelet'] = withFormerGates(extraFlags['kubelet'] ?? {});
    }
  }
  return {
    ...stored,
    failures: stored.failures ?? 'mitigated',
    // The data of its hostPath volumes lies at those paths of this computer.
    ...(stored.nodes > 0 && stored.runtime !== 'hollow' && { mounts: [{ folder: '/', path: '/' }] }),
    ...(stored.bindAddress === undefined && isMeantForOtherHosts(stored) && { bindAddress: '0.0.0.0' }),
    ...(Object.keys(extraFlags).length > 0 && { extraFlags }),
  };
}

/**
 * Up to format 3 the default was to listen on all addresses, and it was not recorded. These settings show that the user
 * relies on it.
 */
function isMeantForOtherHosts({ tlsSans = [], extraFlags }: ClusterConfig): boolean {
  const flags = extraFlags?.['apiserver'] ?? {};
  const names = [...tlsSans, flags['bind-address'], flags['advertise-address'], flags['external-hostname']];
  return names.some((name) => name !== undefined && !/^(127\.|::1$|(.*\.)?localhost$)/.test(name));
}

/**
 * The bind address of a cluster whose settings do not tell: it stays on all addresses only if a host has joined it.
 * @param nodes those of its API
 */
export function migrateBindAddress(config: Pick<ClusterConfig, 'nodes'>, nodes: readonly Node[]): string {
  return nodes.some((node) => isOfOtherHost(node, config)) ? '0.0.0.0' : '127.0.0.1';
}

/** Hollow nodes have addresses of loopback, and a Node that a test has made has usually none. */
function isOfOtherHost({ metadata, status }: Node, config: Pick<ClusterConfig, 'nodes'>): boolean {
  const addresses = (status?.addresses ?? []).filter(({ type }) => type.endsWith('IP'));
  const isElsewhere = addresses.some(({ address }) => !/^(127\.|::1$)/.test(address));
  return isElsewhere && !nodeNames(config).includes(metadata?.name ?? '');
}

/** Up to format 3 every version was served, so the cluster may have objects that only an alpha or beta version shows. */
function withFormerVersions(flags: Flags): Flags {
  const own = itemsOf(flags['runtime-config']);
  const servedPolicies = ![POLICIES, 'api/ga', 'api/all'].some((key) => own.includes(`${key}=false`));
  const policies = [`${POLICIES}/mutatingadmissionpolicies`, `${POLICIES}/mutatingadmissionpolicybindings`];
  return withItems(flags, 'runtime-config', ['api/all', ...(servedPolicies ? policies : [])]);
}

function withFormerGates(flags: Flags): Flags {
  const own = itemsOf(flags['feature-gates']);
  const gates = Object.entries(formerGates).filter(([, stage]) => !own.includes(`${stage}=false`));
  return withItems(
    flags,
    'feature-gates',
    gates.map(([gate]) => gate),
  );
}

/** Switches on those keys of a list that the user has not set. */
function withItems(flags: Flags, name: string, keys: readonly string[]): Flags {
  const own = itemsOf(flags[name]);
  const added = keys.filter((key) => !own.some((item) => item.split('=')[0] === key)).map((key) => `${key}=true`);
  return { ...flags, [name]: [...added, ...own].join() };
}

function itemsOf(list = ''): readonly string[] {
  return list.split(',').flatMap((item) => item.trim() || []);
}

/** Where a recorded daemon was started. */
export interface RecordOrigin {
  /** The `folderId` of the cluster's folder; undefined if that could not be reached. */
  readonly folderId: string | undefined;
  /** The daemon belongs to a release whose running daemons `up` does not replace. */
  readonly needsStop?: true;
}

/**
 * Releases up to 0.2.0 recorded no `folderId`. Later ones cannot be told apart by their records.
 * @param started the folder that the daemons' flags name
 */
export function migrateRecord<T extends Partial<RecordOrigin>>(
  stored: T,
  folder: string,
  started: () => string | undefined,
): T & RecordOrigin {
  if (stored.folderId !== undefined) {
    return { ...stored, folderId: stored.folderId };
  }
  // If nothing is at that path any more, the folder was moved here.
  return { ...stored, folderId: folderId(started() ?? folder) ?? folderId(folder), needsStop: true };
}

/** The Docker networks of releases up to 0.6.0 have no labels for the ranges, which follow from the subnet. */
export function migrateRangeLabels(
  labels: { readonly pods: string | undefined; readonly services: string | undefined },
  subnet: Subnet | undefined,
): { readonly pods: string; readonly services: string } {
  return {
    pods: labels.pods ?? (subnet && podNetwork(subnet)) ?? CLUSTER_CIDR,
    services: labels.services ?? SERVICE_CIDR,
  };
}
