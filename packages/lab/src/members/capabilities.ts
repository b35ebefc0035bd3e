/** What an experiment may need of a cluster, beyond the Kubernetes API. `needs/kinds.ts` says which kind has what. */
export type Capability =
  /** It tells its members and leaders, and can kill and pause them. */
  | 'daemons'
  | 'logs'
  | 'metrics'
  /** It can switch nodes off, and disconnect them. */
  | 'nodes'
  /** It can drop the packets between daemons. */
  | 'links'
  /** It has the daemons of metrics-server, the ingress controller and the other add-ons beside DNS. */
  | 'add-ons'
  /** Its daemons can break their own disks, clocks, caches and requests. */
  | 'hooks'
  /** It can limit a daemon's CPU and memory. */
  | 'limits'
  /** Also those of a node's daemons. */
  | 'node-limits'
  /** It can pause and disconnect single pods. */
  | 'pods'
  | 'pod-cpu'
  /** It can kill the container engine. */
  | 'engine'
  /** It can cut the connection between a kubelet and its engine. */
  | 'engine-link'
  /** It can give a member of the store another address. */
  | 'addresses'
  /** Its daemons can lose the data that they have not synced. */
  | 'power'
  | 'hollow-nodes'
  /** The daemons of its control plane share machines, as kubeadm places them. */
  | 'topology'
  /** Its daemons get slow under load. */
  | 'overload'
  /** Its pods run any program. */
  | 'programs'
  /** It runs on virtual time, and shows each write and each process. */
  | 'simulation';

/** A capability, or a command of `wherry` that a step runs. */
export type Need =
  Capability | { readonly command: string; readonly verb?: string | undefined; readonly flags?: readonly string[] };
