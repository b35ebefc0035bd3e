/** What an experiment may need of a cluster, beyond the Kubernetes API. `needs/kinds.ts` says which kind has what. */
export type Capability =
  /** The cluster reports its members and leaders, and can kill and pause them. */
  | 'daemons'
  | 'logs'
  | 'metrics'
  /** The cluster can switch nodes off, and disconnect them. */
  | 'nodes'
  /** The cluster can drop the packets between daemons. */
  | 'links'
  /** The cluster has the daemons of metrics-server, the ingress controller and the other add-ons besides DNS. */
  | 'add-ons'
  /** The daemons can break their own disks, clocks, caches and requests. */
  | 'hooks'
  /** The cluster can limit a daemon's CPU and memory. */
  | 'limits'
  /** The cluster can also limit the CPU and memory of a node's daemons. */
  | 'node-limits'
  /** The cluster can pause and disconnect single pods. */
  | 'pods'
  | 'pod-cpu'
  /** The cluster can kill the container engine. */
  | 'engine'
  /** The cluster can cut the connection between a kubelet and its engine. */
  | 'engine-link'
  /** The cluster can give a member of the store another address. */
  | 'addresses'
  /** The daemons can lose the data that they have not synced. */
  | 'power'
  | 'hollow-nodes'
  /** The daemons of its control plane share machines, as kubeadm places them. */
  | 'topology'
  /** The daemons get slow under load. */
  | 'overload'
  /** The pods can run any program. */
  | 'programs'
  /** The cluster runs on virtual time, and shows each write and each process. */
  | 'simulation';

/** A capability, or a command of `wherry` that a step runs. */
export type Need =
  Capability | { readonly command: string; readonly verb?: string | undefined; readonly flags?: readonly string[] };
