import type { ServerConnection } from '@wherry/client';
import type { Fault } from '@wherry/daemon';
import type { Containers } from './checks/container-observer.ts';
import type { StoreHash } from './checks/store-hashes.ts';

/** A process of the cluster, as the lab sees it. */
export interface Member {
  /** For example `store-2`, `kubelet-node-1`. */
  readonly name: string;
  /** For example `store`, `scheduler`. */
  readonly kind: string;
  /** The node that it serves. */
  readonly node?: string;
  /** `host:port` of its doors. */
  readonly addresses: readonly string[];
  readonly state: 'running' | 'paused' | 'gone';
  /** Among its kind, where there is one. */
  readonly leader: boolean;
}

/** What the lab does to a cluster; the command line brings it, for it starts and finds the processes. */
export interface LabCluster {
  readonly name: string;
  /** Where an experiment may put files: `{{folder}}` in its commands. */
  readonly folder: string;
  members(): Promise<readonly Member[]>;
  /** As a crash would. */
  kill(member: string): Promise<void>;
  /** Gives a member of the store that does not run another address for the others, who are told nothing. */
  readdress(member: string): Promise<void>;
  pause(member: string): Promise<void>;
  resume(member: string): Promise<void>;
  /** Does nothing where it runs. */
  start(member: string): Promise<void>;
  /** Kubelet, proxy and all containers, as a power cut would. */
  killNode(node: string): Promise<void>;
  startNode(node: string): Promise<void>;
  /** Pulls a node's network cable, or puts it back. */
  plug(node: string, connected: boolean): Promise<void>;
  /**
   * Breaks a daemon from inside.
   * @returns the fault's id there @throws Error when the daemon was started without that ability
   */
  inject(member: string, fault: Fault, owner: string, forMs: number): Promise<string>;
  /** Does nothing when the fault, or the daemon, is gone. */
  withdraw(member: string, id: string): Promise<void>;
  /** Runs a command of `wherry` on this cluster. */
  command(words: readonly string[]): Promise<{ readonly code: number; readonly output: string }>;
  /** An administrator's way to the API. */
  connection(): Promise<ServerConnection>;
  /** Of the store's members that answer, all at one revision. */
  readonly storeHashes?: () => Promise<readonly StoreHash[]>;
  /** Those of all pods, where one engine has them. */
  containers?(): Containers | undefined;
  /** Path of the logs of each daemon that ever ran, API servers' audit logs among them. */
  logs(): Promise<readonly { readonly member: string; readonly path: string }[]>;
}
