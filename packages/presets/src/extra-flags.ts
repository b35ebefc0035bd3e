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
] as const;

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

/**
 * Applies the changes to the recorded flags.
 * @returns undefined when no flags remain
 * @param resolve makes the path of a configuration file absolute
 * @throws Error for a malformed change or a protected flag
 */
export function changeExtraFlags(
  recorded: ExtraFlags | undefined,
  changes: ExtraFlagChanges,
  resolve: (path: string) => string,
): ExtraFlags | undefined {
  const kinds = extraFlagOptions.flatMap(({ option, key, kind }) => {
    const flags = changeFlagsOfKind(recorded?.[kind] ?? {}, changes[key] ?? [], option, resolve);
    return flags.size === 0 ? [] : [[kind, Object.fromEntries(flags)] as const];
  });
  return kinds.length === 0 ? undefined : Object.fromEntries(kinds);
}

/** @param option the option of `up` that gave the changes, for messages */
function changeFlagsOfKind(
  recorded: Readonly<Record<string, string>>,
  changes: readonly string[],
  option: string,
  resolve: (path: string) => string,
): ReadonlyMap<string, string> {
  const flags = new Map(Object.entries(recorded));
  const requiredClaims: string[] = [];
  for (const change of changes) {
    const [, name, value] = changeForm.exec(change) ?? [];
    const invalid = (why: string) => new Error(`Cannot use --${option} "${change}": ${why}`);
    if (name === undefined) throw invalid('write flag=value, or flag- to remove one');
    if (value === undefined) {
      flags.delete(name);
      continue;
    }
    if (protectedFlags.test(name)) throw invalid('"wherry up" manages the identity and data location of daemons');
    if (name === 'oidc-required-claim') {
      // Upstream has this flag repeated. Keeping only the last would admit more tokens than the user meant to.
      requiredClaims.push(value);
      flags.set(name, requiredClaims.join());
    } else {
      const isPath = configFlags.includes(name) && value !== '';
      flags.set(name, isPath ? resolve(value) : value);
    }
  }
  return flags;
}

/** Replaces flags of the same name, because repeating a list flag would append to it. Each is `--name=value`. */
export function replaceFlags(flags: readonly string[], by: readonly string[]): readonly string[] {
  const names = by.map((flag) => flag.split('=')[0]);
  return [...flags.filter((flag) => !names.includes(flag.split('=')[0])), ...by];
}
