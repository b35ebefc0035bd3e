/** A daemon of the cluster. */
export interface Member {
  /** For example `store-2`, `kubelet-node-1`. */
  readonly name: string;
  /** Further names by which a target selects it, such as that of its static pod. */
  readonly aliases?: readonly string[];
  /** For example `store`, `scheduler`. */
  readonly kind: string;
  /** The node that it runs on, for kubelets and proxies. */
  readonly node?: string;
  /** The machine that the member shares with other daemons. It is set on kubeadm's machines, real or simulated. */
  readonly machine?: string;
  /** How many hollow nodes it runs, if it is their daemon. */
  readonly hollowNodes?: number;
  /** `host:port` of each listener. */
  readonly addresses: readonly string[];
  readonly state: 'running' | 'paused' | 'gone';
  /** The ID of the member's process on its host. It is absent if the member is gone or simulated. */
  readonly pid?: number;
  /** When the member's latest process began, in the form of RFC 3339. Absent if that is not known. */
  readonly startedAt?: string;
  /** Whether the member is the leader of its kind. False for kinds that elect none. */
  readonly leader: boolean;
  /** How often it was started again after it had exited by itself. Absent if it never exited by itself. */
  readonly restarts?: number;
  /** Whether the member has exited by itself, and waits to be restarted. */
  readonly backingOff?: boolean;
  /** Whether the member runs with --enable-fault-injection. */
  readonly hasHooks?: boolean;
  /** Set for a kubelet whose pods only report that they run. */
  readonly isHollow?: true;
  /** What starts it again after an exit, if not Wherry, such as `systemd on node-1`. */
  readonly restarter?: string;
  /** The group ID that marks the sockets of one of upstream's programs, whose links are broken from outside. */
  readonly group?: number;
  /** The kinds of daemons, or `docker`, to which it has no connection that a link fault applies to, unlike a simulated one. */
  readonly unbreakablePeers?: readonly string[];
  /** The memory that it uses, without cached files. Absent if it is gone, or the system does not tell. */
  readonly memoryBytes?: number;
}

/** What is known of a daemon without asking it. */
export type DaemonState = Omit<Member, 'leader'>;
