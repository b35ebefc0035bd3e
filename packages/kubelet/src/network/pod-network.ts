// Allocates pod IPs and keeps the node's links, routes and rules in sync. After a restart, the allocations are
// recovered from the sandboxes' labels.

import type { BoundPod, Node } from '@wherry/api';
import { messageOf, parseIp } from '@wherry/formats';
import type { StateFile } from '../host/state-file.ts';
import { rpcErrorMessage } from '../plugins/rpc-error.ts';
import type { RuntimePod, RuntimeSandbox } from '../runtime/plan/runtime-state.ts';
import type { Cni } from './cni.ts';
import { type AttachedSandbox, type NetworkPlugin, PeerRouteError } from './network-plugin.ts';
import { type CniNetwork, requestedHostPorts, routesBetweenNodes } from './plan/cni.ts';
import { kernelFamilyOf } from './plan/ip-family.ts';
import { nextAddresses, type PodRange, podRange } from './plan/ipam.ts';
import { routesToNodes } from './plan/node-routes.ts';
import type { HostPort, NodeRules } from './plan/node-ruleset.ts';
import { asksForOverlay } from './plan/overlay.ts';

/** Upstream's kubelet learns of a CNI failure from the runtime, with this gRPC code. */
const UNKNOWN = 2;

/** A pod cannot be connected to the network now. */
export class NetworkError extends Error {
  override readonly name = 'NetworkError';
}

export interface PodNetworkOptions {
  readonly networkPlugin: NetworkPlugin;
  /** Connects pods in place of `networkPlugin` while the node has a CNI configuration. */
  readonly cni?: Cni | undefined;
  readonly nodeName: string;
  /** The cluster's pod CIDRs, if known. Traffic to them is not masqueraded. */
  readonly clusterCidrs: readonly string[];
  /** Whether this node asks for VXLAN among all nodes. */
  readonly asksForOverlay?: boolean | undefined;
  /** Stores the last allocated address. Losing the file is harmless. */
  readonly stateFile: StateFile | undefined;
}

export class PodNetwork {
  readonly #options: PodNetworkOptions;
  /** One for each IP family, the primary first. Empty until the node has a pod CIDR. */
  #ranges: readonly PodRange[] = [];
  /** Undefined until the first node list, so that a restarted kubelet does not delete routes that are in use. */
  #nodes: readonly Node[] | undefined;
  #lastAllocated: string | undefined;
  readonly #addresses = new Map<string, readonly string[]>();
  readonly #hostPorts = new Map<string, readonly HostPort[]>();
  #knowsHostPorts = false;
  /** Sandboxes from before a restart whose links have not been checked yet, by ID. */
  readonly #found = new Map<string, AttachedSandbox>();
  /** The attached sandbox of each pod, by pod UID. */
  readonly #attached = new Map<string, AttachedSandbox>();
  /** UIDs of the pods that CNI plugins connected. Their host ports are the plugins' too. */
  readonly #wiredByOthers = new Set<string>();
  /** Whether a network add-on carries the traffic between nodes. */
  #hasAddOn = false;
  #isPrepared = false;
  #isCheckDue = false;
  /** Whether the last attempt to program the kernel succeeded. */
  #wasWorking = false;
  #failure: string | undefined;
  /** Serializes changes of rules and routes. Each change writes the complete current state. */
  #applying: Promise<unknown> = Promise.resolve();

  constructor(options: PodNetworkOptions) {
    this.#options = options;
  }

  /** Why the network is not ready; shown in the node's Ready condition. */
  get problem(): string | undefined {
    return this.#problem(this.#ranges.length > 0);
  }

  /**
   * The same before the first list of nodes, until which no CIDR is applied. A kubelet that restarts can register
   * seconds earlier, and its node must stay Ready meanwhile.
   */
  problemBeforeList(cidrs: readonly string[]): string | undefined {
    return this.#problem(cidrs.length > 0);
  }

  #problem(hasCidr: boolean): string | undefined {
    const noCidr = hasCidr ? undefined : `node "${this.#options.nodeName}" has no pod CIDR yet`;
    const reason = this.#failure ?? noCidr;
    if (reason === undefined) {
      return undefined;
    }
    const message = `Network plugin returns error: ${reason}`;
    return `container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:${message}`;
  }

  async start(): Promise<void> {
    // A failure shows in `problem`, and the next change tries again.
    await this.#prepare().catch((error: unknown) => this.#failed(error));
    await this.#options.cni?.start();
    if (this.#options.stateFile === undefined) {
      return;
    }
    this.#lastAllocated = (await this.#options.stateFile.read())?.trim();
  }

  /**
   * Adopts running pods. They are attached again only if their links are gone, for example after a restart of the
   * node's container.
   */
  recover(pods: readonly RuntimePod[]): void {
    for (const pod of pods) {
      const sandbox = pod.sandboxes.find(({ ready }) => ready);
      if (sandbox?.ips === undefined) {
        continue;
      }
      const { id, ips, pid } = sandbox;
      this.#addresses.set(pod.uid, ips);
      if (sandbox.isWiredByOthers === true) {
        this.#wiredByOthers.add(pod.uid);
      }
      if (pid === undefined || sandbox.isWiredByOthers === true) {
        continue;
      }
      this.#found.set(id, { id, ips, pid });
      this.#attached.set(pod.uid, { id, ips, pid });
    }
  }

  /**
   * Restores the host ports of running pods. Until this call the previous kubelet's rules stay, because they serve
   * these ports.
   */
  async recoverPorts(pods: readonly BoundPod[]): Promise<void> {
    for (const pod of pods) {
      const { uid } = pod.metadata;
      const ports = hostPortsOf(pod, this.#wiredByOthers.has(uid) ? [] : (this.#addresses.get(uid) ?? [])).filter(
        hasValidHostIp,
      );
      if (ports.length > 0) {
        this.#hostPorts.set(uid, ports);
      }
    }
    this.#knowsHostPorts = true;
    await this.#apply();
  }

  /**
   * @param cidrs one for each IP family, the primary first
   * @throws NetworkError if one cannot hold a pod
   */
  async setPodCidrs(cidrs: readonly string[]): Promise<void> {
    const ranges = cidrs.map((cidr) => {
      const range = podRange(cidr);
      if (range === undefined) {
        throw new NetworkError(`Cannot use pod CIDR "${cidr}": no network with room for a pod`);
      }
      return range;
    });
    if (ranges.map(({ cidr }) => cidr).join() === this.#ranges.map(({ cidr }) => cidr).join()) {
      return;
    }
    this.#ranges = ranges;
    await this.#apply();
  }

  /** @throws when a route or rule could not be applied; the caller retries */
  async setNodes(nodes: readonly Node[]): Promise<void> {
    this.#nodes = nodes;
    const failures = await this.#apply();
    if (failures.length > 0) {
      throw new AggregateError(failures, messageOf(failures[0]));
    }
  }

  /** Makes the next sync verify that the kernel still has the rules. Routes are always compared. */
  requestCheck(): void {
    this.#isCheckDue = true;
  }

  /**
   * Allocates one address for each IP family, or returns those that the pod has.
   * @throws NetworkError
   */
  async reserve(podUid: string): Promise<readonly string[]> {
    const ranges = this.#ranges;
    if (ranges.length === 0) {
      throw new NetworkError(this.problem ?? 'no pod CIDR');
    }
    const own = this.#addresses.get(podUid);
    if (own !== undefined) {
      return own;
    }
    const taken = new Set<string>();
    for (const addresses of this.#addresses.values()) {
      for (const address of addresses) {
        taken.add(address);
      }
    }
    const ips = nextAddresses(ranges, taken, this.#lastAllocated);
    if (ips === undefined) {
      throw new NetworkError(`no addresses available in pod CIDR ${ranges.map(({ cidr }) => cidr).join()}`);
    }
    this.#addresses.set(podUid, ips);
    this.#lastAllocated = ips[0];
    if (this.#options.stateFile !== undefined) {
      await this.#options.stateFile.write(`${ips[0]}\n`);
    }
    return ips;
  }

  /** @throws NetworkError when the kernel rejects the setup; the sandbox is then unusable */
  async attach(pod: BoundPod, sandbox: AttachedSandbox): Promise<void> {
    const { networkPlugin } = this.#options;
    const { uid } = pod.metadata;
    const ports = hostPortsOf(pod, sandbox.ips);
    try {
      const invalid = ports.find((port) => !hasValidHostIp(port));
      if (invalid !== undefined) {
        throw new Error(`hostIP ${JSON.stringify(invalid.hostIp)} is not an IP address`);
      }
      const unsupported = ports.length === 0 ? undefined : networkPlugin.noHostPorts?.();
      if (unsupported !== undefined) {
        throw new Error(`this node cannot publish host ports: ${unsupported}`);
      }
      await networkPlugin.attach(sandbox, this.#ranges);
      this.#attached.set(uid, sandbox);
      if (ports.length === 0) {
        return;
      }
      this.#hostPorts.set(uid, ports);
      await this.#apply();
    } catch (error) {
      // Rules that the kernel rejects for one pod must not fail the whole node. If they still fail without it,
      // `problem` reports that.
      if (this.#hostPorts.delete(uid)) {
        await Promise.allSettled([this.#apply()]);
      }
      throw new NetworkError(`failed to set up the network of sandbox "${sandbox.id}": ${messageOf(error)}`, {
        cause: error,
      });
    }
  }

  /**
   * The CNI configuration for a new pod; undefined if the kubelet connects it itself.
   * @throws when it is invalid
   */
  async cniNetwork(): Promise<CniNetwork | undefined> {
    return this.#options.cni?.network();
  }

  /**
   * @returns the pod's addresses, one for each IP family
   * @throws NetworkError when a plugin fails
   */
  async attachByCni(
    pod: BoundPod,
    sandbox: Omit<AttachedSandbox, 'ips'>,
    network: CniNetwork,
  ): Promise<readonly string[]> {
    const { cni, networkPlugin } = this.#options;
    const { uid } = pod.metadata;
    const accept = (all: readonly string[]): readonly string[] => {
      const families = new Set([...this.#ranges.map(({ family }) => family), ...all.map(kernelFamilyOf)]);
      const ips = [...families].flatMap(
        (family) => all.find((ip) => isAddress(ip) && kernelFamilyOf(ip) === family) ?? [],
      );
      if (ips.length === 0) {
        throw new Error('failed to find network info for sandbox');
      }
      // A plugin does not know the addresses of pods that the kubelet connected before the configuration appeared.
      const taken = [...this.#attached.values()].flatMap((other) => other.ips).find((ip) => ips.includes(ip));
      if (taken !== undefined) {
        throw new Error(`address ${taken} belongs to another pod`);
      }
      return ips;
    };
    try {
      await networkPlugin.mayAttach?.();
      const ips = (await cni?.add(pod, sandbox, { network, ranges: this.#ranges }, accept)) ?? [];
      await this.adopt(uid, ips);
      return ips;
    } catch (cause) {
      const why = `failed to setup network for sandbox "${sandbox.id}": ${messageOf(cause)}`;
      throw new NetworkError(rpcErrorMessage(UNKNOWN, why), { cause });
    }
  }

  /** Notes the addresses of a pod that CNI plugins connected. */
  async adopt(podUid: string, ips: readonly string[]): Promise<void> {
    this.#addresses.set(podUid, ips);
    this.#wiredByOthers.add(podUid);
    // A new bridge changes the route to the pod CIDR. A failure shows in `problem`.
    await Promise.allSettled([this.#apply()]);
  }

  /**
   * Runs CNI's DEL, best while the sandbox still runs. Does nothing for other pods.
   * @throws NetworkError
   */
  async detachByCni(podUid: string): Promise<void> {
    await this.#options.cni?.remove(podUid).catch((cause: unknown) => {
      throw new NetworkError(rpcErrorMessage(UNKNOWN, messageOf(cause)), { cause });
    });
  }

  /** Runs CNI's DEL for pods that are not among these. Never rejects. */
  async removeOrphans(pods: readonly RuntimePod[]): Promise<void> {
    await this.#options.cni?.removeOrphans(pods);
  }

  /** Deletes the sandboxes' links, then frees the pod's addresses. */
  async release(podUid: string, sandboxes: readonly RuntimeSandbox[]): Promise<void> {
    await this.detachByCni(podUid);
    const attached = sandboxes.filter(({ hostNetwork }) => !hostNetwork);
    for (const { id } of attached) {
      this.#found.delete(id);
    }
    this.#attached.delete(podUid);
    await Promise.all(attached.map(({ id }) => this.#options.networkPlugin.detach(id)));
    this.#addresses.delete(podUid);
    this.#wiredByOthers.delete(podUid);
    if (this.#hostPorts.delete(podUid)) {
      await this.#apply();
    }
  }

  /**
   * @returns failures that leave the node usable: routes to other nodes, links of single pods
   * @throws when the node's own routes or rules could not be applied
   */
  #apply(): Promise<readonly unknown[]> {
    const next = this.#applying.then(async () => {
      try {
        return await this.#applyNow();
      } catch (error) {
        this.#failed(error);
        throw error;
      }
    });
    this.#applying = next.catch(() => undefined);
    return next;
  }

  /**
   * A working network is reported as broken only after the second failure, since a NotReady node loses its endpoints at
   * once.
   */
  #failed(error: unknown): void {
    if (!this.#wasWorking) {
      this.#failure = messageOf(error);
    }
    this.#wasWorking = false;
  }

  async #prepare(): Promise<void> {
    if (this.#isPrepared) {
      return;
    }
    await this.#options.networkPlugin.prepare();
    this.#isPrepared = true;
  }

  /**
   * Attaches recovered sandboxes that lost their links. They keep their processes and addresses. The next sync retries
   * a failure.
   */
  async #reconnect(): Promise<void> {
    if (this.#found.size === 0) {
      return;
    }
    const sandboxes = [...this.#found.values()];
    await this.#options.networkPlugin.reattach(sandboxes, this.#ranges);
    for (const { id } of sandboxes) {
      this.#found.delete(id);
    }
  }

  async #findAddOn(): Promise<void> {
    try {
      const network = await this.cniNetwork();
      this.#hasAddOn = network !== undefined && routesBetweenNodes(network);
    } catch {
      // An invalid configuration changes nothing here. The events of new pods report it.
    }
  }

  async #applyNow(): Promise<readonly unknown[]> {
    await this.#prepare();
    const ranges = this.#ranges;
    const nodes = this.#nodes;
    if (ranges.length === 0 || nodes === undefined) {
      return [];
    }
    const { networkPlugin, nodeName } = this.#options;
    const failures: unknown[] = [];
    const isAskedByOthers = nodes.some((node) => node.metadata?.name !== nodeName && asksForOverlay(node));
    const isOverlay = this.#options.asksForOverlay === true || isAskedByOthers;
    if (this.#options.cni !== undefined) {
      await this.#findAddOn();
    }
    for (const range of ranges) {
      if (this.#hasAddOn) {
        await networkPlugin.removeRoutes?.(range);
        continue;
      }
      const direct = routesToNodes(nodes, nodeName, range.family);
      const routes = isOverlay ? direct.map((route) => ({ ...route, far: true })) : direct;
      try {
        await networkPlugin.setRoutes(routes, range, [...this.#attached.values()]);
      } catch (error) {
        if (!(error instanceof PeerRouteError)) {
          throw error;
        }
        failures.push(error);
      }
    }
    await this.#reconnect().catch((error: unknown) => failures.push(error));
    const check = this.#isCheckDue;
    this.#isCheckDue = false;
    if (this.#knowsHostPorts) {
      const rules = ranges.map((range) => this.#rulesOf(range, nodes));
      await networkPlugin.setRules(rules, check);
    }
    this.#wasWorking = true;
    this.#failure = undefined;
    return failures;
  }

  #rulesOf({ cidr, family }: PodRange, nodes: readonly Node[]): NodeRules {
    const { nodeName, clusterCidrs } = this.#options;
    const addresses = nodes.flatMap((node) =>
      (node.status?.addresses ?? []).filter(({ type }) => type === 'InternalIP').map(({ address }) => address),
    );
    return {
      podCidr: cidr,
      cluster: [
        ...routesToNodes(nodes, nodeName, family).map((route) => route.cidr),
        ...[...addresses.filter(isAddress), ...clusterCidrs].filter((text) => kernelFamilyOf(text) === family),
      ],
      hostPorts: [...this.#hostPorts.values()].flat().filter(({ podIp }) => kernelFamilyOf(podIp) === family),
    };
  }
}

/** The API accepts any string in these fields, and they end up in firewall rules, where `010` would be octal. */
const isAddress = (text: string): boolean => parseIp(text) !== undefined && !/(?:^|:)0\d+\.|\.0\d/.test(text);
const hasValidHostIp = ({ hostIp }: HostPort): boolean => hostIp === '' || isAddress(hostIp);

/** Each host port maps to the pod's address of the same IP family. */
function hostPortsOf(pod: BoundPod, podIps: readonly string[]): readonly HostPort[] {
  return requestedHostPorts(pod).flatMap((port) =>
    podIps
      .filter((podIp) => port.hostIp === '' || kernelFamilyOf(port.hostIp) === kernelFamilyOf(podIp))
      .map((podIp) => ({ ...port, podIp })),
  );
}
