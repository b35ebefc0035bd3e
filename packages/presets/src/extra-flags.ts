import { listSeparator, splitRepeated } from './list-flags.ts';

/** Flags that the user set for all daemons of a kind: by kind, then by flag name without dashes. */
export type ExtraFlags = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The options of `up` that set them, named as in k3s, which has no balancer and no hollow nodes. */
export const extraFlagOptions = [
  { option: 'etcd-arg', key: 'etcdArg', kind: 'store' },
  { option: 'kube-apiserver-arg', key: 'kubeApiserverArg', kind: 'apiserver' },
  { option: 'kube-scheduler-arg', key: 'kubeSchedulerArg', kind: 'scheduler' },
  { option: 'kube-controller-manager-arg', key: 'kubeControllerManagerArg', kind: 'controller-manager' },
  { option: 'kubelet-arg', key: 'kubeletArg', kind: 'kubelet' },
  { option: 'kube-proxy-arg', key: 'kubeProxyArg', kind: 'proxy' },
  { option: 'balancer-arg', key: 'balancerArg', kind: 'balancer' },
  { option: 'hollow-nodes-arg', key: 'hollowNodesArg', kind: 'hollow-nodes' },
] as const;

/** Each entry is `name=value`, or `name-` to remove a flag. */
export type ExtraFlagChanges = { readonly [Key in (typeof extraFlagOptions)[number]['key']]?: readonly string[] };

const changeForm = /^(?:--)?([a-z][a-z0-9-]*)(?:=(.*)|-)$/s;
/**
 * Flags that set a daemon's identity or data. With a wrong value it would start normally, so nothing would roll it
 * back. With `config-file`, etcd ignores all other flags.
 */
const protectedFlags =
  /^(name|data-dir|config-file|initial-.*|etcd-servers|etcd-prefix|hostname-override|root-dir|cluster-name)$/;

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
  /** The values of this command line. They replace the recorded one, but not each other. */
  const given = new Map<string, readonly string[]>();
  for (const change of changes) {
    const [, name, value] = changeForm.exec(change) ?? [];
    const invalid = (why: string) => new Error(`Cannot use --${option} "${change}": ${why}`);
    if (name === undefined) {
      throw invalid('write flag=value, or flag- to remove one');
    }
    if (value === undefined) {
      flags.delete(name);
      given.delete(name);
      continue;
    }
    if (protectedFlags.test(name)) {
      throw invalid('"wherry up" manages the identity and data location of daemons');
    }
    const isPath = configFlags.includes(name) && value !== '';
    const values = [...(given.get(name) ?? []), isPath ? resolve(value) : value];
    given.set(name, values);
    flags.set(name, joinValues(option, name, values));
  }
  return flags;
}

/**
 * The value of a flag that one command line may have given several times. As with upstream's programs, lists are joined,
 * and of any other flag the last value holds.
 * @param option the option that gave it, such as `kubelet-arg`
 */
export function joinValues(option: string, name: string, values: readonly string[]): string {
  const separator = listSeparator(option, name);
  if (separator === undefined) {
    return values.at(-1) ?? '';
  }
  return [...new Set(values)].filter((value) => value !== '').join(separator);
}

/** A warning for each value that a later one replaces on the same command line. */
export function replacedValues(changes: ExtraFlagChanges): readonly string[] {
  return extraFlagOptions.flatMap(({ option, key }) => replacedValuesOf(option, changes[key] ?? []));
}

/** Returns the warnings of `replacedValues` for one option. */
export function replacedValuesOf(option: string, changes: readonly string[]): readonly string[] {
  const warnings: string[] = [];
  const given = new Map<string, string | undefined>();
  for (const change of changes) {
    const [, name = '', value] = changeForm.exec(change) ?? [];
    const earlier = given.get(name);
    const isReplaced = earlier !== undefined && value !== undefined && value !== earlier;
    if (isReplaced && listSeparator(option, name) === undefined) {
      warnings.push(`--${option} ${name} is given twice and takes one value, so "${value}" replaces "${earlier}"`);
    }
    given.set(name, value);
  }
  return warnings;
}

/** Replaces flags of the same name, because repeating a list flag would append to it. Each is `--name=value`. */
export function replaceFlags(flags: readonly string[], by: readonly string[]): readonly string[] {
  const names = by.map((flag) => flag.split('=')[0]);
  return [...flags.filter((flag) => !names.includes(flag.split('=')[0])), ...by.flatMap(splitRepeated)];
}
