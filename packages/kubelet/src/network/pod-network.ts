// Addresses and wiring of this node's pods. Which address belongs to whom is read back from the sandboxes' labels.
import { readFile, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import type { Node, Pod } from '@wherry/api';
import type { RuntimePod, RuntimeSandbox } from '../runtime/plan/runtime-state.ts';
import { PeerRouteError, type WiredSandbox, type Wiring } from './network-plugin.ts';
import { kernelFamilyOf } from './plan/ip-family.ts';
import { nextAddresses, type PodRange, podRange } from './plan/ipam.ts';
import { routesToNodes } from './plan/node-routes.ts';
import type { HostPort, NodeRules } from './plan/node-ruleset.ts';

/** A pod cannot have an address now. */
export class NetworkError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'NetworkError';
  }
}

export interface PodNetworkOptions {
  readonly wiring: Wiring;
  readonly nodeName: string;
  /** The cluster's pod networks, as far as known: never masqueraded. */
  readonly clusterCidrs: readonly string[];
  /** Remembers the last address given out; losing it does no harm. */
  readonly stateFile: string | undefined;
}

export class PodNetwork {
  readonly #options: PodNetworkOptions;
  /** One of each family that pods have, the primary first; none before the node has any. */
  #ranges: readonly PodRange[] = [];
  /** Unknown at first: a kubelet that starts again must not take away routes that are in use. */
  #nodes: readonly Node[] | undefined;
  #lastGiven: string | undefined;
  readonly #addresses = new Map<string, readonly string[]>();
  readonly #hostPorts = new Map<string, readonly HostPort[]>();
  #knowsHostPorts = false;
  /** Sandboxes of a former kubelet whose links have not been looked at yet, by id. */
  readonly #found = new Map<string, WiredSandbox>();
  /** The sandbox that has a pod's addresses, by the pod's uid. */
  readonly #wired = new Map<string, WiredSandbox>();
  #isPrepared = false;
  #isCheckDue = false;
  /** Whether the last attempt to program the kernel succeeded. */
  #wasWorking = false;
  #failure: string | undefined;
  /** Rule and route changes one after the other: each writes the whole state of its moment. */
  #applying: Promise<unknown> = Promise.resolve();

  constructor(options: PodNetworkOptions) {
    this.#options = options;
  }

  /** Why pods cannot be given addresses; part of the node's Ready condition. */
  get problem(): string | undefined {
    const noCidr = this.#ranges.length === 0 ? `node "${this.#options.nodeName}" has no pod CIDR yet` : undefined;
    const reason = this.#failure ?? noCidr;
    if (reason === undefined) return undefined;
    const message = `Network plugin returns error: ${reason}`;
    return `container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:${message}`;
  }

  async start(): Promise<void> {
    // A failure shows in `problem`, and the next change tries again.
    await this.#prepare().catch((error: unknown) => this.#failed(error));
    if (this.#options.stateFile === undefined) return;
    try {
      this.#lastGiven = (await readFile(this.#options.stateFile, 'utf8')).trim();
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT')) throw error;
    }
  }

  /** Takes over what runs already. Only pods whose links are gone, with the node's container for one, are wired again. */
  recover(pods: readonly RuntimePod[]): void {
    for (const pod of pods) {
      const sandbox = pod.sandboxes.find(({ ready }) => ready);
      if (sandbox?.ips === undefined) continue;
      const { id, ips, pid } = sandbox;
      this.#addresses.set(pod.uid, ips);
      if (pid === undefined) continue;
      this.#found.set(id, { id, ips, pid });
      this.#wired.set(pod.uid, { id, ips, pid });
    }
  }

  /**
   * Publishes the host ports of pods that ran already. Until then the rules of a former kubelet stay in force, for they
   * hold these ports.
   */
  async recoverPorts(pods: readonly Pod[]): Promise<void> {
    for (const pod of pods) {
      const uid = pod.metadata?.uid ?? '';
      const ports = hostPortsOf(pod, this.#addresses.get(uid) ?? []).filter(hasValidHostIp);
      if (ports.length > 0) this.#hostPorts.set(uid, ports);
    }
    this.#knowsHostPorts = true;
    await this.#apply();
  }

  /** @param cidrs one of each family, the primary first @throws NetworkError if one of them is no network for pods */
  async setPodCidrs(cidrs: readonly string[]): Promise<void> {
    const ranges = cidrs.map((cidr) => {
      const range = podRange(cidr);
      if (range === undefined) throw new NetworkError(`Cannot use pod CIDR "${cidr}": no network with room for a pod`);
      return range;
    });
    if (ranges.map(({ cidr }) => cidr).join() === this.#ranges.map(({ cidr }) => cidr).join()) return;
    this.#ranges = ranges;
    await this.#apply();
  }

  /** @throws when some route or rule is not in force; the caller tries again */
  async setNodes(nodes: readonly Node[]): Promise<void> {
    this.#nodes = nodes;
    const failures = await this.#apply();
    if (failures.length > 0) throw new AggregateError(failures, messageOf(failures[0]));
  }

  /** With the next change the kernel is also asked whether it still has the rules. Routes are always compared. */
  requestCheck(): void {
    this.#isCheckDue = true;
  }

  /** Addresses for the pod, one of each family; those it has, if it has any. @throws NetworkError */
  async reserve(podUid: string): Promise<readonly string[]> {
    const ranges = this.#ranges;
    if (ranges.length === 0) throw new NetworkError(this.problem ?? 'no pod CIDR');
    const own = this.#addresses.get(podUid);
    if (own !== undefined) return own;
    const ips = nextAddresses(ranges, new Set([...this.#addresses.values()].flat()), this.#lastGiven);
    if (ips === undefined) {
      throw new NetworkError(`no addresses available in pod CIDR ${ranges.map(({ cidr }) => cidr).join()}`);
    }
    this.#addresses.set(podUid, ips);
    this.#lastGiven = ips[0];
    if (this.#options.stateFile !== undefined) await writeFile(this.#options.stateFile, `${ips[0]}\n`);
    return ips;
  }

  /** @throws NetworkError when the kernel refuses; the sandbox is of no use then */
  async attach(pod: Pod, sandbox: WiredSandbox): Promise<void> {
    const { wiring } = this.#options;
    const uid = pod.metadata?.uid ?? '';
    const ports = hostPortsOf(pod, sandbox.ips);
    try {
      const invalid = ports.find((port) => !hasValidHostIp(port));
      if (invalid !== undefined) throw new Error(`hostIP ${JSON.stringify(invalid.hostIp)} is not an IP address`);
      const unable = ports.length === 0 ? undefined : wiring.noHostPorts?.();
      if (unable !== undefined) throw new Error(`this node cannot publish host ports: ${unable}`);
      await wiring.attach(sandbox, this.#ranges);
      this.#wired.set(uid, sandbox);
      if (ports.length === 0) return;
      this.#hostPorts.set(uid, ports);
      await this.#apply();
    } catch (error) {
      // Rules that the kernel refuses for one pod must not fail the whole node. If others fail too, `problem` tells.
      if (this.#hostPorts.delete(uid)) await Promise.allSettled([this.#apply()]);
      throw new NetworkError(`failed to set up the network of sandbox "${sandbox.id}": ${messageOf(error)}`, {
        cause: error,
      });
    }
  }

  /** Gives the address back once the sandboxes' links are gone. */
  async release(podUid: string, sandboxes: readonly RuntimeSandbox[]): Promise<void> {
    const wired = sandboxes.filter(({ hostNetwork }) => !hostNetwork);
    for (const { id } of wired) this.#found.delete(id);
    this.#wired.delete(podUid);
    await Promise.all(wired.map(({ id }) => this.#options.wiring.detach(id)));
    this.#addresses.delete(podUid);
    if (this.#hostPorts.delete(podUid)) await this.#apply();
  }

  /**
   * @returns what failed without making the node unfit for pods: routes to other nodes, links of single pods
   * @throws when the node's own routes or rules are not in force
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

  /** A network that worked is given one more attempt: a node that is not Ready loses its endpoints at once. */
  #failed(error: unknown): void {
    if (!this.#wasWorking) this.#failure = messageOf(error);
    this.#wasWorking = false;
  }

  async #prepare(): Promise<void> {
    if (this.#isPrepared) return;
    await this.#options.wiring.prepare();
    this.#isPrepared = true;
  }

  /** The processes in such a pod go on, and it keeps its address. What fails is tried again with the next change. */
  async #reconnect(): Promise<void> {
    if (this.#found.size === 0) return;
    const looked = [...this.#found.values()];
    await this.#options.wiring.reattach(looked, this.#ranges);
    for (const { id } of looked) this.#found.delete(id);
  }

  async #applyNow(): Promise<readonly unknown[]> {
    await this.#prepare();
    const [ranges, nodes] = [this.#ranges, this.#nodes];
    if (ranges.length === 0 || nodes === undefined) return [];
    const { wiring, nodeName } = this.#options;
    const failures: unknown[] = [];
    for (const range of ranges) {
      try {
        await wiring.setRoutes(routesToNodes(nodes, nodeName, range.family), range, [...this.#wired.values()]);
      } catch (error) {
        if (!(error instanceof PeerRouteError)) throw error;
        failures.push(error);
      }
    }
    await this.#reconnect().catch((error: unknown) => failures.push(error));
    const check = this.#isCheckDue;
    this.#isCheckDue = false;
    if (this.#knowsHostPorts)
      await wiring.setRules(
        ranges.map((range) => this.#rulesOf(range, nodes)),
        check,
      );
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

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The API takes any text for these, and they become part of rules. */
const isAddress = (text: string): boolean => isIP(text) !== 0 && !text.includes('%');
const hasValidHostIp = ({ hostIp }: HostPort): boolean => hostIp === '' || isAddress(hostIp);

/** A port on all of the node's addresses leads to the pod's address of the same family, as does one on a certain address. */
function hostPortsOf(pod: Pod, podIps: readonly string[]): readonly HostPort[] {
  if (pod.spec?.hostNetwork === true) return [];
  return (pod.spec?.containers ?? []).flatMap((container) =>
    (container.ports ?? []).flatMap(({ hostPort, hostIP: hostIp = '', containerPort, protocol: name = 'TCP' }) => {
      const protocol = name.toLowerCase();
      if (hostPort === undefined || hostPort === 0) return [];
      if (protocol !== 'tcp' && protocol !== 'udp' && protocol !== 'sctp') return [];
      return podIps
        .filter((podIp) => hostIp === '' || kernelFamilyOf(hostIp) === kernelFamilyOf(podIp))
        .map((podIp) => ({ protocol, hostIp, hostPort, podIp, containerPort }));
    }),
  );
}
