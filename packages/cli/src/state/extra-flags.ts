import { resolve } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonKind, DaemonSpec } from './daemon-spec.ts';

/** Flags that the user set for all daemons of a kind: by kind, then by flag name without dashes. */
export type ExtraFlags = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The options of `up` that set them, named as in k3s, which has no balancer. */
export const extraFlagOptions = [
  { option: 'etcd-arg', key: 'etcdArg', kind: 'store' },
  { option: 'kube-apiserver-arg', key: 'kubeApiserverArg', kind: 'apiserver' },
  { option: 'kube-scheduler-arg', key: 'kubeSchedulerArg', kind: 'scheduler' },
  { option: 'kube-controller-manager-arg', key: 'kubeControllerManagerArg', kind: 'controller-manager' },
  { option: 'kubelet-arg', key: 'kubeletArg', kind: 'kubelet' },
  { option: 'kube-proxy-arg', key: 'kubeProxyArg', kind: 'proxy' },
  { option: 'balancer-arg', key: 'balancerArg', kind: 'balancer' },
] as const satisfies readonly { option: string; key: string; kind: DaemonKind }[];

/** Each entry is `name=value`, or `name-` to remove a flag. */
export type ExtraFlagChanges = { readonly [Key in (typeof extraFlagOptions)[number]['key']]?: readonly string[] };

const changeForm = /^(?:--)?([a-z][a-z0-9-]*)(?:=(.*)|-)$/s;
/**
 * Flags that set a daemon's identity or data. With a wrong value it would start normally, so nothing would roll it
 * back.
 */
const protectedFlags = /^(name|data-dir|initial-.*|etcd-servers|etcd-prefix|hostname-override|root-dir|cluster-name)$/;

/** The flags that name configuration files. */
export const configFlags: readonly string[] = ['config', 'config-dir'];

/** Flags of a kubelet that `up` and `join` set as defaults. The others connect it to its cluster. */
const kubeletDefaults = [
  'cluster-dns',
  'cluster-domain',
  'eviction-hard',
  'node-lease-duration-seconds',
  'node-status-update-frequency',
  'pod-manifest-path',
];

/** The flag that lets a kubelet's configuration files override these defaults. @param own names of the user's flags */
export function configOverrides(own: readonly string[]): readonly string[] {
  if (!own.some((name) => configFlags.includes(name))) return [];
  return [`--config-overrides=${kubeletDefaults.filter((name) => !own.includes(name)).join()}`];
}

/**
 * Applies the changes to the recorded flags.
 * @returns undefined when no flags remain
 * @throws Failure for a malformed change or a protected flag
 */
export function changeExtraFlags(recorded: ExtraFlags | undefined, changes: ExtraFlagChanges): ExtraFlags | undefined {
  const kinds = extraFlagOptions.flatMap(({ option, key, kind }) => {
    const flags = new Map(Object.entries(recorded?.[kind] ?? {}));
    const requiredClaims: string[] = [];
    for (const change of changes[key] ?? []) {
      const [, name, value] = changeForm.exec(change) ?? [];
      const invalid = (why: string) => new Failure(`Cannot use --${option} "${change}": ${why}`);
      if (name === undefined) throw invalid('write flag=value, or flag- to remove one');
      if (value === undefined) flags.delete(name);
      else if (protectedFlags.test(name))
        throw invalid('"wherry up" manages the identity and data location of daemons');
      else if (name === 'oidc-required-claim') {
        // Upstream has this flag repeated. Keeping only the last would admit more tokens than the user meant to.
        requiredClaims.push(value);
        flags.set(name, requiredClaims.join());
      } else flags.set(name, configFlags.includes(name) && value !== '' ? resolve(value) : value);
    }
    return flags.size === 0 ? [] : [[kind, Object.fromEntries(flags)] as const];
  });
  return kinds.length === 0 ? undefined : Object.fromEntries(kinds);
}

/** The kinds of daemons whose flags are set or removed. */
export function changedKinds(changes: ExtraFlagChanges): readonly DaemonKind[] {
  return extraFlagOptions.filter(({ key }) => changes[key] !== undefined).map(({ kind }) => kind);
}

export const withExtraFlags = (spec: DaemonSpec, all: ExtraFlags | undefined): DaemonSpec =>
  withFlags(spec, all?.[spec.kind] ?? {});

/** Replaces flags of the same name, because repeating a list flag would append to it. */
export function withFlags(spec: DaemonSpec, flags: Readonly<Record<string, string>>): DaemonSpec {
  const extra = Object.entries(flags);
  const kept = spec.flags.filter((flag) => !extra.some(([name]) => flag.split('=')[0] === `--${name}`));
  return { ...spec, flags: [...kept, ...extra.map(([name, value]) => `--${name}=${value}`)] };
}
