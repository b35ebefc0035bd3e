// The interface to the kernel's side of pod networking, in the role of a CNI plugin. Hollow nodes implement it with
// no-ops.
import type { PodRange } from './plan/ipam.ts';
import type { NodeRoute } from './plan/node-routes.ts';
import type { NodeRules } from './plan/node-ruleset.ts';

export interface AttachedSandbox {
  readonly id: string;
  /** A process in its network namespace. */
  readonly pid: number;
  /** One for each IP family, the primary first. */
  readonly ips: readonly string[];
}

/** Routes to some other nodes cannot be set. This node's own pods still work, so it stays Ready. */
export class PeerRouteError extends Error {
  override readonly name = 'PeerRouteError';
}

export interface NetworkPlugin {
  /** One-time setup before the first pod. */
  prepare(): Promise<void>;
  /** Resolves when pods may be connected. Called before CNI plugins are. */
  mayAttach?(): Promise<void>;
  attach(sandbox: AttachedSandbox, ranges: readonly PodRange[]): Promise<void>;
  /** Attaches those sandboxes that lost their link because the node's network namespace was recreated. */
  reattach(sandboxes: readonly AttachedSandbox[], ranges: readonly PodRange[]): Promise<void>;
  /** Deletes the sandbox's link now. The kernel would delete it only some time after the namespace. */
  detach(sandboxId: string): Promise<void>;
  /**
   * Syncs one IP family's routes to other nodes' pods, with a tunnel to nodes that share no link, and restores missing
   * routes to this node's pods.
   * @throws PeerRouteError when only routes to other nodes failed
   */
  setRoutes(routes: readonly NodeRoute[], own: PodRange, pods?: readonly AttachedSandbox[]): Promise<void>;
  /** Removes the tunnel and the routes to pod CIDRs, which would be in the way of a network add-on. */
  removeRoutes?(own: PodRange): Promise<void>;
  /**
   * @param rules one entry for each IP family
   * @param check whether to verify that the kernel still has the rules
   */
  setRules(rules: readonly NodeRules[], check?: boolean): Promise<void>;
  /** Why pods cannot have host ports on this node, if so. */
  noHostPorts?(): string | undefined;
}
