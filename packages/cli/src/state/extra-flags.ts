import { configFlags, type ExtraFlagChanges, type ExtraFlags, extraFlagOptions, replaceFlags } from '@wherry/presets';
import type { UpFlags } from './config.ts';
import type { DaemonKind, DaemonSpec } from './daemon-spec.ts';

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
  if (!own.some((name) => configFlags.includes(name))) return [];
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

export const withExtraFlags = (spec: DaemonSpec, all: ExtraFlags | undefined): DaemonSpec =>
  withFlags(spec, all?.[spec.kind] ?? {});

export const withFlags = (spec: DaemonSpec, flags: Readonly<Record<string, string>>): DaemonSpec => ({
  ...spec,
  flags: replaceFlags(
    spec.flags,
    Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
  ),
});
