// Turns the cluster.json of an earlier release into today's. It runs whenever the file is read, and `up` stores the result.
import type { ExtraFlags } from '@wherry/presets';
import type { ClusterConfig } from './config.ts';

type Flags = ExtraFlags[string];

/** The gates that were on, each with the gate that switched off its whole stage. */
const formerGates = {
  ClusterTrustBundle: 'AllBeta',
  ContainerStopSignals: 'AllAlpha',
  MutatingAdmissionPolicy: 'AllBeta',
} as const;

const POLICIES = 'admissionregistration.k8s.io/v1';

export function migrateConfig(stored: ClusterConfig, formatVersion: number): ClusterConfig {
  if (formatVersion >= 4) {
    return stored;
  }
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

/** Up to format 3 all addresses were the default, and were not recorded. These settings show that the user relies on it. */
function isMeantForOtherHosts({ tlsSans = [], extraFlags }: ClusterConfig): boolean {
  const flags = extraFlags?.['apiserver'] ?? {};
  const names = [...tlsSans, flags['bind-address'], flags['advertise-address'], flags['external-hostname']];
  return names.some((name) => name !== undefined && !/^(127\.|::1$|(.*\.)?localhost$)/.test(name));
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
