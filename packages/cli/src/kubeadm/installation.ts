// All in which the machines of `wherry up --kubeadm` differ from hosts that are reached by ssh.

import type { Context } from '@wherry/clusters/home';
import type { Cluster, ClusterSetup, ClusterStatus, LogLines } from '@wherry/lab';
import type { ShellPool } from '../container/shell-pool.ts';

export type MachineState = 'running' | 'paused' | 'stopped' | 'missing';

/** A machine on which kubeadm has installed a node. */
export interface Host {
  /** The name of its Node. */
  readonly name: string;
  /** Where the other nodes reach it. */
  readonly address: string;
  /** It is meant to be one. Any other counts as one while it has an API server's certificate. */
  readonly isControlPlane: boolean;
  readonly shells: ShellPool;
  /** Without asking the machine itself. One of which nothing is known counts as running. */
  state(): Promise<MachineState>;
  /** The port by which its shells reach it, which no fault closes. */
  readonly sshPort?: number;
  /** Without a switch, a fault kills the kubelet and all containers, and disconnects the host. */
  readonly power?: PowerSwitch;
}

export interface PowerSwitch {
  /** Like a power failure. */
  off(): Promise<void>;
  /** Waits for the boot. */
  on(): Promise<void>;
}

/** Gives the lines that a log has got since the last call. */
export type LogSource = () => Promise<Pick<LogLines, 'lines' | 'isCut'>>;

/** The HAProxy in front of machines, which is no node and has no shell. */
export interface Balancer {
  readonly address: string;
  readonly log: LogSource;
  state(): Promise<MachineState>;
  kill(): Promise<void>;
  start(): Promise<void>;
  pause(): Promise<void>;
  resume(): Promise<void>;
}

export interface Installation {
  /** The control planes come first. */
  readonly hosts: readonly Host[];
  readonly balancer?: Balancer;
  /** The address at which workers reach several control planes, if it is none of theirs. */
  readonly endpoint?: string | undefined;
  /** How many the daemon `hollow-nodes` runs. */
  readonly hollowNodes?: number | undefined;
  /** Its name, its API and its commands. */
  api(context: Context): Cluster;
  /** Which programs are upstream's is found out on the machines. */
  readonly setup: Omit<ClusterSetup, 'official'>;
  /** What `wherry status` says besides the daemons. */
  describe(seen: Seen): Promise<Description>;
}

export interface Seen {
  readonly machines: readonly { name: string; address: string; state: MachineState; bare: boolean }[];
  /** The programs of which an official one runs. */
  readonly official: readonly string[];
}

export type Description = Pick<ClusterStatus, 'isIntact' | 'hosts' | 'fields' | 'resumeWith' | 'notes'>;
