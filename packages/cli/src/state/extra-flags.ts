import { omit } from '@wherry/formats';
import { configFlags, type ExtraFlagChanges, type ExtraFlags, extraFlagOptions, replaceFlags } from '@wherry/presets';
import type { UpFlags } from './config.ts';
import { type DaemonKind, type DaemonSpec, flagValue } from './daemon-spec.ts';

/** Flags of a kubelet that `up` and `join` set as defaults. The others connect it to its cluster. */
const kubeletDefaults = [
  'cluster-dns',
  'cluster-domain',
  'eviction-hard',
  'node-lease-duration-seconds',
  'node-status-update-frequency',
  'pod-manifest-path',
];

/**
 * The flag that lets a kubelet's configuration files override these defaults.
 * @param own names of the user's flags
 */
export function configOverrides(own: readonly string[]): readonly string[] {
  if (!own.some((name) => configFlags.includes(name))) {
    return [];
  }
  return [`--config-overrides=${kubeletDefaults.filter((name) => !own.includes(name)).join()}`];
}

/** Turns `--proxy-mode ipvs` into `--kube-proxy-arg proxy-mode=ipvs`, and likewise the other `Shorthands`. */
export function expandShorthands({ podNetwork, proxyMode, ipvsScheduler, ...flags }: UpFlags): UpFlags {
  const change = (name: string, value?: string) => (value === undefined ? [] : [`${name}=${value}`]);
  const kubelet = change('pod-network', podNetwork);
  const proxy = [...change('proxy-mode', proxyMode), ...change('ipvs-scheduler', ipvsScheduler)];
  return {
    ...flags,
    ...(kubelet.length > 0 && { kubeletArg: [...(flags.kubeletArg ?? []), ...kubelet] }),
    ...(proxy.length > 0 && { kubeProxyArg: [...(flags.kubeProxyArg ?? []), ...proxy] }),
  };
}

/** The kinds of daemons whose flags are set or removed. */
export function changedKinds(changes: ExtraFlagChanges): readonly DaemonKind[] {
  return extraFlagOptions.filter(({ key }) => changes[key] !== undefined).map(({ kind }) => kind);
}

export function withExtraFlags(spec: DaemonSpec, all: ExtraFlags | undefined): DaemonSpec {
  const flags = all?.[spec.kind] ?? {};
  if (spec.official === undefined) {
    return withFlags(spec, flags);
  }
  if (spec.kind === 'kubelet') {
    // `officialKubelet` has combined the user's files with its own.
    return withFlags(spec, omit(flags, ...configFlags));
  }
  const { 'enable-admission-plugins': enabled, 'disable-admission-plugins': disabled } = flags;
  if (spec.kind !== 'apiserver' || (enabled === undefined && disabled === undefined)) {
    return withFlags(spec, flags);
  }
  // Wherry's API server has these plugins by default, so with either server they stay on until they are disabled.
  const defaults = flagValue(spec, 'enable-admission-plugins').split(',');
  const kept = defaults.filter((plugin) => !disabled?.split(',').includes(plugin));
  const plugins = new Set([...kept, ...(enabled ? enabled.split(',') : [])]);
  return withFlags(spec, { ...flags, 'enable-admission-plugins': [...plugins].join() });
}

export const withFlags = (spec: DaemonSpec, flags: Readonly<Record<string, string>>): DaemonSpec => ({
  ...spec,
  flags: replaceFlags(
    spec.flags,
    Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
  ),
});
