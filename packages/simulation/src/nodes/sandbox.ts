import type { SandboxSpec } from '@wherry/kubelet';
import type { ContainerHost } from '../containers/host.ts';

/** The network namespace of a pod. */
export interface Sandbox {
  readonly spec: SandboxSpec;
  readonly ip: string;
  isReady: boolean;
  /** An unplugged sandbox loses all packets. */
  isUnplugged: boolean;
  /** How many requests its programs have got, other than health checks. */
  requests: number;
}

/** The connections that a pod's programs can open. */
export type PodNetwork = Pick<ContainerHost, 'request' | 'connect' | 'lookUp'>;

/** A simulated connection has no addresses, so a request tells its server where it comes from. */
export const CLIENT_HEADER = ':client';

export const NODE_CPU_MILLIS = 4_000;
export const NODE_MEMORY_BYTES = 8 * 2 ** 30;
