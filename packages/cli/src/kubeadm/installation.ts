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
  /**
   * Whether the host is meant to be a control plane. Any other host counts as one while it has an API server's
   * certificate.
   */
  readonly isControlPlane: boolean;
  readonly shells: ShellPool;
  /** Returns the state without asking the machine itself. A machine of which nothing is known counts as running. */
  state(): Promise<MachineState>;
  /** The port by which its shells reach it, which no fault closes. */
  readonly sshPort?: number;
  /** Without a switch, a fault kills the kubelet and all containers, and disconnects the host. */
  readonly power?: PowerSwitch;
}

export interface PowerSwitch {
  /** Switches the machine off as a power failure would. */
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
  /** Returns the cluster's name, API and commands. */
  api(context: Context): Cluster;
  /** `official` is left out, because the machines are asked which of their programs are upstream's. */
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
