// What only a simulated cluster can show. Looking at it sends no request, and so does not change the run.
import type { ApiRequest, ApiResponse, ReflectedCache } from '@wherry/client';
import type { ContainerRun } from '../checks/container-runs.ts';

export interface ClusterInternals {
  /**
   * Reports the present state, and then everything that happens.
   * @returns a function that ends this
   */
  observe(observer: InternalsObserver): () => void;
  /** The daemons that the cluster has now, by name, with the process of each that is neither gone nor paused. */
  running(): ReadonlyMap<string, DaemonProcess | undefined>;
  /** The faults that are in effect. */
  faults(): readonly { readonly kind: string; readonly targets: readonly string[] }[];
  /** The runs of containers, in the order in which they started. */
  readonly containerRuns: readonly ContainerRun[];
  /** The controller-manager's `--node-monitor-grace-period`. */
  nodeGraceMs(): number;
}

export interface InternalsObserver {
  /** Receives the store's whole content, at the start and after each restore from a backup. */
  onState(revision: number, writes: readonly StoreWrite[]): void;
  /** Called once for each write and in order, before any client can learn of it. */
  onWrite(write: StoreWrite): void;
  onCache(process: DaemonProcess, cache: ReflectedCache): void;
  /**
   * A daemon sends a request to the API.
   * @returns a function for the response; it gets none if the request fails without one
   */
  onRequest(process: DaemonProcess, request: ApiRequest): (response?: ApiResponse) => void;
  /** A member of the store has sent a message, which breaks one of Raft's rules if there is a problem. */
  onRaftStep(problem?: string): void;
}

/** A put or a deletion. The writes of one transaction share a revision. */
export interface StoreWrite {
  readonly key: string;
  /** Undefined for a deletion. */
  readonly value: Buffer | undefined;
  readonly revision: number;
}

/** One lifetime of a daemon. The same object stands for it in every call. */
export interface DaemonProcess {
  readonly name: string;
  readonly kind: string;
  /** Whether a fault has ever changed its clock. */
  readonly hadClockFault: boolean;
}
