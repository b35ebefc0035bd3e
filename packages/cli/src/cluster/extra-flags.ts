import { Failure } from '@wherry/kubectl/failure';
import type { DaemonKind, DaemonSpec } from '../daemons/spec.ts';

/** Flags that the user gave to all daemons of a kind: by kind, then by name without dashes. */
export type ExtraFlags = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The options of `up` that give them, named as k3s'. */
export const extraFlagOptions = [
  { option: 'etcd-arg', key: 'etcdArg', kind: 'store' },
  { option: 'kube-apiserver-arg', key: 'kubeApiserverArg', kind: 'apiserver' },
  { option: 'kube-scheduler-arg', key: 'kubeSchedulerArg', kind: 'scheduler' },
  { option: 'kube-controller-manager-arg', key: 'kubeControllerManagerArg', kind: 'controller-manager' },
  { option: 'kubelet-arg', key: 'kubeletArg', kind: 'kubelet' },
  { option: 'kube-proxy-arg', key: 'kubeProxyArg', kind: 'proxy' },
] as const satisfies readonly { option: string; key: string; kind: DaemonKind }[];

/** Each is `name=value`, or `name-` to take one back. */
export type ExtraFlagChanges = { readonly [Key in (typeof extraFlagOptions)[number]['key']]?: readonly string[] };

const changeForm = /^(?:--)?([a-z][a-z0-9-]*)(?:=(.*)|-)$/s;
/** With another value a daemon starts well, but as somebody else or without its data: no failure would take it back. */
const identity = /^(name|data-dir|initial-.*|etcd-servers|etcd-prefix|hostname-override|root-dir|cluster-name)$/;

/**
 * @returns undefined when none are left
 * @throws Failure for a change that cannot be understood or allowed
 */
export function changeExtraFlags(recorded: ExtraFlags | undefined, changes: ExtraFlagChanges): ExtraFlags | undefined {
  const kinds = extraFlagOptions.flatMap(({ option, key, kind }) => {
    const flags = new Map(Object.entries(recorded?.[kind] ?? {}));
    for (const change of changes[key] ?? []) {
      const [, name, value] = changeForm.exec(change) ?? [];
      const refusal = (why: string) => new Failure(`Cannot use --${option} "${change}": ${why}`);
      if (name === undefined) throw refusal('write flag=value, or flag- to take one back');
      if (value === undefined) flags.delete(name);
      else if (identity.test(name)) throw refusal('"wherry up" decides who a daemon is and where its data are');
      else flags.set(name, value);
    }
    return flags.size === 0 ? [] : [[kind, Object.fromEntries(flags)] as const];
  });
  return kinds.length === 0 ? undefined : Object.fromEntries(kinds);
}

/** Kinds of daemons that are given a flag, or lose one. */
export function changedKinds(changes: ExtraFlagChanges): readonly DaemonKind[] {
  return extraFlagOptions.filter(({ key }) => changes[key] !== undefined).map(({ kind }) => kind);
}

/** Generated flags of the same names are left out, for a repeated list would add up. */
export function withExtraFlags(spec: DaemonSpec, all: ExtraFlags | undefined): DaemonSpec {
  const extra = Object.entries(all?.[spec.kind] ?? {});
  const kept = spec.flags.filter((flag) => !extra.some(([name]) => flag.split('=')[0] === `--${name}`));
  return { ...spec, flags: [...kept, ...extra.map(([name, value]) => `--${name}=${value}`)] };
}
