import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonKind, DaemonSpec } from './daemon-spec.ts';

/** The components of `--official`: the kind of daemon that each replaces, and its program. */
export const officialComponents = {
  etcd: { kind: 'store', program: 'etcd' },
  apiserver: { kind: 'apiserver', program: 'kube-apiserver' },
  scheduler: { kind: 'scheduler', program: 'kube-scheduler' },
  'controller-manager': {
    kind: 'controller-manager',
    program: 'kube-controller-manager',
  },
  kubelet: { kind: 'kubelet', program: 'kubelet' },
} as const satisfies Readonly<Record<string, { kind: DaemonKind; program: string }>>;

export type OfficialComponent = keyof typeof officialComponents;
const components = Object.keys(officialComponents) as readonly OfficialComponent[];

/** Upstream's programs that run in the place of Wherry's daemons. */
export type OfficialPrograms = { readonly [Component in OfficialComponent]?: NonNullable<DaemonSpec['official']> };

export interface OfficialFlags {
  /** Components separated by commas, or `none`. `all` is the control plane, without the kubelet. */
  readonly official?: string;
  readonly officialDir?: string;
}

/**
 * The components that the flag names, or without the flag the recorded ones.
 * @throws Failure for an unknown name
 */
export function chosenComponents(
  flag: string | undefined,
  recorded: OfficialPrograms = {},
): readonly OfficialComponent[] {
  if (flag === undefined) {
    return components.filter((component) => component in recorded);
  }
  if (flag === 'none') {
    return [];
  }
  const names = flag.split(',').map((name) => name.trim());
  const unknown = names.find((name) => name !== 'all' && !Object.hasOwn(officialComponents, name));
  if (unknown !== undefined) {
    const advice = didYouMean(unknown, components) ?? `: name some of ${components.join(',')}, or all, or none`;
    throw new Failure(`--official has no "${unknown}"${advice}`);
  }
  return components.filter(
    (component) => names.includes(component) || (names.includes('all') && component !== 'kubelet'),
  );
}

/** The component that replaces this kind of daemon, if it is among these. */
export const componentOfKind = (kind: string, among: readonly OfficialComponent[]): OfficialComponent | undefined =>
  among.find((component) => officialComponents[component].kind === kind);

/** The version of each program, by its name: `{ etcd: '3.4.23' }`. */
export const officialVersions = (official: OfficialPrograms = {}): Readonly<Record<string, string>> =>
  Object.fromEntries(
    components.flatMap((name) => (official[name] ? [[officialComponents[name].program, official[name].version]] : [])),
  );
