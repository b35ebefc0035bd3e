/** What the local provider knows about the machine of a node. Upstream: InstancesV2 of k8s.io/cloud-provider. */
export interface Machine {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly isStopped: boolean;
}

/**
 * Lists all machines of a cluster. The Node of one that is missing is deleted, so this must throw when it cannot tell.
 * @param source the value of --local-machines
 */
export type ListMachines = (source: string, cluster: string, signal: AbortSignal) => Promise<readonly Machine[]>;
