// The port to the kernel's side of the pod network. Real: veths, routes and rules. Hollow: nothing to wire.
import type { PodRange } from './plan/ipam.ts';
import type { NodeRoute } from './plan/node-routes.ts';
import type { NodeRules } from './plan/node-ruleset.ts';

export interface WiredSandbox {
  readonly id: string;
  /** A process in its network namespace. */
  readonly pid: number;
  /** One of each family, the primary first. */
  readonly ips: readonly string[];
}

/** Routes to some other nodes cannot be set. That is no fault of this node, whose own pods work. */
export class PeerRouteError extends Error {
  override readonly name = 'PeerRouteError';
}

export interface Wiring {
  /** What a node needs before its first pod. */
  prepare(): Promise<void>;
  attach(sandbox: WiredSandbox, ranges: readonly PodRange[]): Promise<void>;
  /** Attaches those of them that have no link to this node any more, because its own network has been made anew. */
  reattach(sandboxes: readonly WiredSandbox[], ranges: readonly PodRange[]): Promise<void>;
  /** Takes the sandbox's link away at once; the kernel itself does it some time after the namespace has gone. */
  detach(sandboxId: string): Promise<void>;
  /**
   * Makes a family's routes to other nodes' pods equal to these, with a tunnel to those that share no link, and restores
   * missing routes to the node's own pods. @throws PeerRouteError when only routes to other nodes failed
   */
  setRoutes(routes: readonly NodeRoute[], own: PodRange, pods?: readonly WiredSandbox[]): Promise<void>;
  /** For each family that pods have. @param check whether to ask the kernel if it still has the rules */
  setRules(rules: readonly NodeRules[], check?: boolean): Promise<void>;
  /** Why pods cannot have host ports on this node, if so. */
  noHostPorts?(): string | undefined;
}
