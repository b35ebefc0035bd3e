import { Failure } from '@wherry/kubectl/failure';

export const daemonKinds = [
  'store',
  'apiserver',
  'scheduler',
  'controller-manager',
  'dns',
  'metrics-server',
  'local-path',
  'ingress',
  'vertical-pod-autoscaler',
  'kubelet',
  'hollow-nodes',
  'proxy',
  'balancer',
] as const;

/** The kinds that have a program of their own. */
export type ProgramKind = (typeof daemonKinds)[number];

/** The kinds of daemons, as `wherry status -o json` names them. */
export type DaemonKind = ProgramKind | 'cloud-controller-manager' | 'containerd';

/** @throws Failure for containerd, which is no program of Wherry's */
export function programOf(kind: DaemonKind): ProgramKind {
  if (kind === 'containerd') {
    throw new Failure('containerd is not one of the programs of wherry');
  }
  return kind === 'cloud-controller-manager' ? 'controller-manager' : kind;
}

/** Everything needed to start one daemon and to check its health. */
export interface DaemonSpec {
  /** Unique in the cluster, for example `kubelet-node-2`. */
  readonly name: string;
  readonly kind: DaemonKind;
  /** Position in listings and in the start order. */
  readonly order: number;
  /** Upstream's program, if that runs in the place of Wherry's. */
  readonly official?: { readonly path: string; readonly version: string };
  /** A script that prepares the namespace of containerd, and then becomes it. */
  readonly script?: string;
  /** Flags for its program. */
  readonly flags: readonly string[];
  /** Files named in `flags` that the daemon reads only at start; a change to one restarts it. */
  readonly files: readonly string[];
  /** The node that it belongs to. */
  readonly node?: string;
  /** The virtual node whose network namespace it runs in. Absent: the host's. */
  readonly namespace?: string;
  /** The `host:port` addresses that clients dial. */
  readonly addresses: readonly string[];
  readonly probe: Probe;
}

/** Where a daemon serves health checks and metrics. */
export interface Probe {
  readonly scheme: 'http' | 'https';
  readonly host: string;
  readonly port: number;
  /** A Unix socket to dial instead of `host` and `port`, which are in another network namespace. */
  readonly socket?: string;
  /** The path of the health check, if not `/healthz`. */
  readonly path?: string;
  /** A metric that is 1 on the leader; absent for kinds without a leader. */
  readonly leaderMetric?: string;
  /** The files of a client certificate, if anonymous requests for health or metrics may be refused. */
  readonly client?: { readonly cert: string; readonly key: string };
}

/**
 * The value of a flag on a daemon's command line.
 * @throws Failure if it is absent
 */
export function flagValue(spec: DaemonSpec, name: string): string {
  const value = findFlag(spec, name);
  if (value === undefined) {
    throw new Failure(`${spec.name} has no flag --${name}`);
  }
  return value;
}

/** Works like `flagValue`, but returns undefined if the flag is absent. */
export function findFlag({ flags }: DaemonSpec, name: string): string | undefined {
  const prefix = `--${name}=`;
  return flags.find((each) => each.startsWith(prefix))?.slice(prefix.length);
}

/** The name in `--name=value`. */
export const flagName = (flag: string): string => flag.replace(/^--|=.*/gs, '');
