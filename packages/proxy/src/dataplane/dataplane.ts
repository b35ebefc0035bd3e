import type { RuleChange } from '../plan/difference.ts';
import type { ServiceRule } from '../plan/service-rules.ts';

/** A Service port, or one of its addresses, that this data plane cannot serve. */
export interface Unserved {
  readonly key: string;
  readonly why: string;
}

export type ProxyMode = 'nftables' | 'iptables' | 'ipvs' | 'userspace';

/** Forwards Service traffic. The caller makes one call at a time. */
export interface Dataplane {
  readonly mode: ProxyMode;
  /**
   * Replaces all programmed rules with `rules`. Established connections survive.
   * @throws when the rules were not programmed; the caller retries
   */
  resync(rules: readonly ServiceRule[]): Promise<void>;
  /**
   * Applies the changes, atomically where the data plane can.
   * @throws when they may not have been programmed; the caller then resyncs
   */
  apply(changes: readonly RuleChange[]): Promise<void>;
  /** Whether the programmed rules still exist. Another program may flush the node's rules. */
  isIntact(): Promise<boolean>;
  /** Deletes the endpoints that were kept only for connections which have now ended. Only IPVS keeps any. */
  deleteDrainedEndpoints?(): Promise<void>;
  unserved(): readonly Unserved[];
  /** Stops. Rules in the kernel stay, as kube-proxy's do. */
  close(): Promise<void>;
  /** Removes everything that this data plane, or an earlier run of it, created on the node. */
  cleanUp(): Promise<void>;
}
